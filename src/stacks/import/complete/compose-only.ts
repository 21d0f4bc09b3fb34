/**
 * Rewrites what only `docker compose` accepts, so that `docker stack deploy` takes the files. The two schemas decide
 * what that is. A key that neither knows is a mistake, and stays for Docker to refuse.
 */
import { projectRules } from '../../../cli/compose/project/schema.ts';
import { readYaml } from '../../../cli/compose/read-yaml.ts';
import { newestVersion, rulesFor } from '../../../cli/compose/schema.ts';
import { fits, type Rule, typeOf, validate } from '../../../cli/compose/validate.ts';
import { goText, isMapping, type Mapping, mappingAt, type Value, valueAt } from '../../../cli/compose/value.ts';
import { rewriteYaml } from '../../edit/rewrite-yaml.ts';
import type { Files } from '../project-files.ts';
import { withoutReferences } from './compose-references.ts';

export interface Conversion {
  file: string;
  text: string;
  /** The keys that have got the form of a stack file. */
  rewritten: string[];
  /** The keys for which a stack file has nothing. */
  removed: string[];
}

interface Report {
  rewritten: Set<string>;
  removed: Set<string>;
}

/** Where a stack file has these keys of a service, below `deploy`. */
const UNDER_DEPLOY: Readonly<Record<string, readonly string[]>> = {
  mem_limit: ['resources', 'limits', 'memory'],
  mem_reservation: ['resources', 'reservations', 'memory'],
  cpus: ['resources', 'limits', 'cpus'],
  pids_limit: ['resources', 'limits', 'pids'],
  scale: ['replicas'],
};

/** Returns the files that have to change. One that cannot be parsed or rewritten is left as it is. */
export function convertComposeFiles(files: Files, stackFiles: readonly string[]): Conversion[] {
  const stackRules = rulesFor(newestVersion)!;
  const converted = stackFiles.flatMap((file) => {
    const yaml = readYaml(files.get(file)!);
    if (!yaml.ok || !isMapping(yaml.value)) return [];
    const report: Report = { rewritten: new Set(), removed: new Set() };
    const root = withoutReferences(yaml.value, file, files, report.rewritten);
    for (const service of mappingAt(root, 'services').values()) if (isMapping(service)) translate(service, report);
    for (const kind of ['secrets', 'configs']) makeExternal(mappingAt(root, kind), report);
    return { file, report, root: conform(root, stackRules, projectRules, '', report) as Mapping };
  });
  // All files of a stack must have one version, and without any they have the newest.
  const versions = new Set(converted.map(({ root }) => root.get('version')));
  const dropsVersion = versions.size > 1 || converted.some(({ root }) => isVersionInTheWay(root, stackRules));
  return converted.flatMap(({ file, report: { rewritten, removed }, root }) => {
    if (dropsVersion && root.delete('version')) removed.add('version');
    const text = rewritten.size + removed.size > 0 && rewriteYaml(files.get(file)!, root);
    return text ? { file, text, rewritten: [...rewritten], removed: [...removed] } : [];
  });
}

function isVersionInTheWay(root: Mapping, newest: Rule): boolean {
  const version = root.get('version');
  if (version === undefined || version === '3') return false;
  const own = typeof version === 'string' && rulesFor(version);
  if (!own) return true;
  // Each service is checked alone, because a variable that is not yet filled in would hide the errors after it.
  const services = [...mappingAt(root, 'services')].map((service) => new Map([service]));
  return [new Map(), ...services].some((some) => {
    const part = new Map(root).set('services', some);
    return validate(own, part) !== validate(newest, part);
  });
}

/** Gives a service's keys the form that means the same in a stack file. */
function translate(service: Mapping, { rewritten }: Report): void {
  const rewrite = (key: string, value: Value): void => {
    service.set(key, value);
    rewritten.add(key);
  };
  const dependencies = service.get('depends_on');
  if (isMapping(dependencies)) rewrite('depends_on', [...dependencies.keys()]);
  const envFiles = service.get('env_file');
  if (Array.isArray(envFiles) && envFiles.some(isMapping))
    rewrite(
      'env_file',
      envFiles.map((entry) => valueAt(entry, 'path') ?? entry),
    );
  for (const [key, path] of Object.entries(UNDER_DEPLOY)) {
    const value = service.get(key);
    if (value === undefined) continue;
    service.set('deploy', withDefault(service.get('deploy'), path, value));
    service.delete(key);
    rewritten.add(key);
  }
}

function withDefault(parent: Value | undefined, [key, ...rest]: readonly string[], value: Value): Value {
  if (key === undefined) return parent ?? value;
  const mapping = new Map(isMapping(parent) ? parent : []);
  return mapping.set(key, withDefault(mapping.get(key), rest, value));
}

/** A stack cannot take a secret or config from a variable. The import supplies an external one, which can be changed. */
function makeExternal(objects: Mapping, { rewritten }: Report): void {
  for (const [name, object] of objects) {
    const source = ['environment', 'content'].find((key) => valueAt(object, key) !== undefined);
    if (!source) continue;
    objects.set(name, new Map([['external', true]]));
    rewritten.add(`${name}.${source}`);
  }
}

/** Returns the alternative of a rule that takes a value of this type. */
function ruleFor(rule: Rule | undefined, value: Value): Rule | undefined {
  if (rule?.oneOf) return rule.oneOf.map((one) => ruleFor(one, value)).find(Boolean);
  return !rule?.types || fits(rule.types, typeOf(value)) ? rule : undefined;
}

function ruleOfKey({ properties = {}, patterns = [] }: Rule, key: string): Rule | undefined {
  return Object.hasOwn(properties, key) ? properties[key] : patterns.find(({ pattern }) => pattern.test(key))?.rule;
}

/** Drops the keys that only Compose allows, and quotes the numbers and booleans that only it takes for strings. */
function conform(
  value: Value,
  ofStack: Rule | undefined,
  ofCompose: Rule | undefined,
  key: string,
  report: Report,
): Value {
  const [stack, compose] = [ruleFor(ofStack, value), ruleFor(ofCompose, value)];
  if (!compose) return value;
  if (!stack) {
    if (!['boolean', 'number', 'bigint'].includes(typeof value) || !ruleFor(ofStack, '')) return value;
    report.rewritten.add(key);
    return goText(value);
  }
  if (Array.isArray(value)) return value.map((item) => conform(item, stack.items, compose.items, key, report));
  if (!isMapping(value)) return value;
  const kept: Mapping = new Map();
  for (const [name, item] of value) {
    const [inStack, inCompose] = [ruleOfKey(stack, name), ruleOfKey(compose, name)];
    if (stack.closed && !inStack && inCompose) report.removed.add(name);
    else kept.set(name, conform(item, inStack, inCompose, name, report));
  }
  return kept;
}
