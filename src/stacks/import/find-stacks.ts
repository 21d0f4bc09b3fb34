/** Finds the stacks among a folder's files, by name and content. */
import { isYaml } from '../../cli/compose/check-text.ts';
import { outlineOf } from '../../cli/compose/stack-references.ts';
import { isMapping, type Mapping } from '../../cli/compose/value.ts';
import { isOverrideName } from '../../protocol/import.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { type Files, folderOf } from './project-files.ts';

interface ComposeFile {
  key: string;
  /** Empty if the file cannot be parsed. */
  services: Mapping;
}

/** Matches a top-level `services:` in YAML, or `"services": {` in JSON. Either may follow a byte order mark. */
const HAS_SERVICES = /^\ufeff?(["']?)services\1\s*:|^\ufeff?\s*\{[\s\S]*"services"\s*:\s*\{/m;

/** Returns each stack as its files in the order of `-c`, the likeliest stack first. */
export function findStacks(files: Files): string[][] {
  const found = [...files]
    .filter(([key, text]) => (isYaml(key) || /(compose|stack)[^/]*\.json$/i.test(key)) && HAS_SERVICES.test(text))
    .map(([key, text]): ComposeFile => ({ key, services: servicesOf(text) }))
    .filter(({ key, services }) => services.size > 0 || /compose|stack/i.test(nameOf(key)))
    .sort((a, b) => rank(a) - rank(b) || b.services.size - a.services.size || (a.key < b.key ? -1 : 1));
  const bases = found.filter((file) => !isOverride(file));
  const stacks = bases.flatMap((base) => {
    const overrides = found.filter((file) => isOverride(file) && baseOf(file, bases) === base).map(({ key }) => key);
    // Several overrides are alternatives, such as one for production and one for development.
    return overrides.length === 0 ? [[base.key]] : overrides.map((key) => [base.key, key]);
  });
  const standalone = found.filter(({ key }) => !stacks.some((stack) => stack.includes(key)));
  return [...stacks, ...standalone.map(({ key }) => [key])];
}

function servicesOf(text: string): Mapping {
  const services = outlineOf(text).get('services');
  return isMapping(services) ? services : new Map();
}

const has = (file: ComposeFile, service: string, key: string): boolean => {
  const definition = file.services.get(service);
  return isMapping(definition) && definition.has(key);
};

/** The services that the file changes but does not define. */
const overriddenServices = (file: ComposeFile): string[] =>
  [...file.services.keys()].filter((name) => !has(file, name, 'image') && !has(file, name, 'build'));

const isOverride = (file: ComposeFile): boolean => isOverrideName(file.key) || overriddenServices(file).length > 0;

/** Prefers the file whose name the override's name continues, and then one in the same folder. */
function baseOf(override: ComposeFile, bases: readonly ComposeFile[]): ComposeFile | undefined {
  const fitting = bases.filter((base) => overriddenServices(override).every((name) => base.services.has(name)));
  const inSameFolder = fitting.filter(({ key }) => folderOf(key) === folderOf(override.key));
  const namesake = inSameFolder.find(({ key }) => override.key.startsWith(key.replace(/\.\w+$/, '')));
  return namesake ?? inSameFolder[0] ?? (overriddenServices(override).length > 0 ? fitting[0] : undefined);
}

/** Lower is likelier: written for a swarm, not for development, and near the top. */
function rank(file: ComposeFile): number {
  const name = nameOf(file.key).toLowerCase();
  const services = [...file.services.keys()];
  const depth = file.key.split('/').length;
  const isForDevelopment = /(^|[/._-])(dev|development|tests?|ci|local|debug|examples?|samples?)[/._-]/i.test(file.key);
  const needsBuild = services.some((service) => has(file, service, 'build') && !has(file, service, 'image'));
  const hasSwarmName = /stack|swarm|prod/.test(name);
  const hasDeployKey = services.some((service) => has(file, service, 'deploy'));
  const hasDefaultName = /^(docker-)?(compose|stack)\.\w+$/.test(name);
  const penalty = depth * 2 + (isForDevelopment ? 8 : 0) + (needsBuild ? 8 : 0);
  return penalty - (hasSwarmName ? 3 : 0) - (hasDeployKey ? 3 : 0) - (hasDefaultName ? 1 : 0);
}
