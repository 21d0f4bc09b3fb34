/** Writes out Compose's `include` and `extends`, which a stack file cannot have. */
import { readYaml } from '../../../cli/compose/read-yaml.ts';
import { isMapping, type Mapping, mappingAt, type Value, valueAt } from '../../../cli/compose/value.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import { type Files, folderOf, keyOf, relativePath } from '../project-files.ts';

const SECTIONS = ['services', 'networks', 'volumes', 'secrets', 'configs'];
/** Ends files and services that refer to each other. */
const MOST_NESTED = 3;
const MOST_FILES = 50;

interface Reading {
  files: Files;
  /** Collects the keys that were written out. */
  resolved: Set<string>;
  filesRead: number;
}

/** Changes and returns `root`. A reference that leads nowhere stays, so that Docker refuses it. */
export const withoutReferences = (root: Mapping, file: string, files: Files, resolved: Set<string>): Mapping =>
  resolve(root, file, { files, resolved, filesRead: 0 }, 0);

function resolve(root: Mapping, file: string, reading: Reading, depth: number): Mapping {
  const read = (path: Value | undefined): Mapping | null => {
    if (typeof path !== 'string' || depth >= MOST_NESTED || ++reading.filesRead > MOST_FILES) return null;
    const key = keyOf(resolvePath(folderOf(file), path));
    const yaml = readYaml(reading.files.get(key) ?? '');
    if (!yaml.ok || !isMapping(yaml.value)) return null;
    return movePaths(resolve(yaml.value, key, reading, depth + 1), folderOf(key), folderOf(file));
  };
  const services = mappingAt(root, 'services');
  const extended = (service: Value | undefined, nesting: number): Value | undefined => {
    const reference = valueAt(service, 'extends');
    if (!isMapping(service) || reference === undefined || nesting > MOST_NESTED) return service;
    const [name, path] = [String(valueAt(reference, 'service') ?? reference), valueAt(reference, 'file')];
    const base = path ? valueAt(read(path), 'services', name) : extended(services.get(name), nesting + 1);
    if (!isMapping(base)) return service;
    reading.resolved.add('extends');
    return merged(base, new Map([...service].filter(([key]) => key !== 'extends')), '');
  };
  for (const [name, service] of services) services.set(name, extended(service, 0)!);

  const include = root.get('include');
  if (!Array.isArray(include)) return root;
  const included = include.flatMap((entry) => valueAt(entry, 'path') ?? entry).map(read);
  if (included.includes(null)) return root;
  for (const section of SECTIONS) {
    const entries = [root, ...included].flatMap((one) => [...mappingAt(one, section)]);
    if (entries.length > 0) root.set(section, new Map([...entries, ...mappingAt(root, section)]));
  }
  root.delete('include');
  reading.resolved.add('include');
  return root;
}

/** `NAME=value` in a list means the same as an entry of a mapping. */
function asMapping(value: Value): Value {
  if (!Array.isArray(value)) return value;
  return new Map(value.map((entry) => String(entry).split(/=(.*)/s)).map(([name, text]) => [name!, text ?? null]));
}

/** Merges as Compose does: mappings by key, lists by joining them, and a command as a whole. */
function merged(base: Value | undefined, own: Value, key: string): Value {
  if (/^(environment|labels|args)$/.test(key) && base) [base, own] = [asMapping(base), asMapping(own)];
  if (isMapping(base) && isMapping(own)) {
    const all = new Map(base);
    for (const [name, value] of own) all.set(name, merged(base.get(name), value, name));
    return all;
  }
  const isJoined = Array.isArray(base) && Array.isArray(own) && !/^(command|entrypoint|test)$/.test(key);
  return isJoined ? [...new Set([...(base as Value[]), ...(own as Value[])])] : own;
}

/** Makes a file's relative paths start from another folder. */
function movePaths(root: Mapping, from: string, to: string): Mapping {
  if (from === to) return root;
  const moved = (path: Value): Value =>
    typeof path === 'string' && !/^[/~$]/.test(path) ? relativePath(to, resolvePath(from, path)) : path;
  const change = (parent: Value | undefined, key: string, how: (value: Value) => Value): void => {
    if (isMapping(parent) && parent.has(key)) parent.set(key, how(parent.get(key)!));
  };
  const inEntry = (key: string) => (entry: Value) => {
    change(entry, key, moved);
    return moved(entry);
  };
  const each = (how: (value: Value) => Value) => (value: Value) => (Array.isArray(value) ? value.map(how) : how(value));
  const movedMount = (mount: Value): Value => {
    if (typeof mount === 'string') return mount.replace(/^\.[^:]*/, (source) => String(moved(source)));
    return valueAt(mount, 'type') === 'bind' ? inEntry('source')(mount) : mount;
  };
  for (const service of mappingAt(root, 'services').values()) {
    change(service, 'build', (build) => inEntry('context')(merged(new Map([['context', '.']]), build, '')));
    change(service, 'env_file', each(inEntry('path')));
    change(service, 'volumes', each(movedMount));
  }
  for (const kind of ['secrets', 'configs'])
    for (const object of mappingAt(root, kind).values()) change(object, 'file', moved);
  return root;
}
