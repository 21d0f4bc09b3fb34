/** Adds a pasted Compose file to a scenario, with placeholders for the files and external objects that it refers to. */
import { t } from '@lingui/core/macro';
import { readYaml } from '../../cli/compose/read-yaml.ts';
import { isMapping, type Mapping, type Value } from '../../cli/compose/value.ts';
import { placeholders } from '../../content/import/imported-objects.ts';
import type { Start } from '../../protocol/start.ts';

const FILE = 'pasted.yml';

/** Runs on the first manager once the swarm is up. */
export const DEPLOY_COMMAND = `docker stack deploy -c ${FILE} pasted`;

export function withComposeFile(swarm: Start, file: string, notes: string[]): Start {
  // An invalid file needs nothing. The trial deployment reports it in Docker's words.
  const yaml = readYaml(file);
  const stack = yaml.ok && isMapping(yaml.value) ? yaml.value : new Map();
  const created = new Set(swarm.requests?.map(({ body }) => (body as { Name?: string }).Name));
  const external = (section: string): string[] =>
    externalNames(stack, section).filter((name) => !created.has(name) && !['host', 'bridge', 'none'].includes(name));
  const needed = { networks: external('networks'), secrets: external('secrets'), configs: external('configs') };
  const requests = [...(swarm.requests ?? []), ...placeholders(needed, notes)];
  const files = referencedFiles(stack);
  const names = Object.keys(files).join(', ');
  if (names) notes.push(t`These files were not pasted, so they get placeholder contents: ${names}.`);
  return { ...swarm, ...(requests.length > 0 && { requests }), files: { ...files, [FILE]: file } };
}

function entriesOf(stack: Mapping, section: string): [string, Mapping][] {
  const entries = stack.get(section);
  return isMapping(entries) ? [...entries].filter((entry): entry is [string, Mapping] => isMapping(entry[1])) : [];
}

/** Resolves `${NAME:-default}` as an empty environment does. */
const withDefaults = (text: string): string => text.replace(/\$\{\w+(?::?-([^}]*))?\}/g, '$1');

function externalNames(stack: Mapping, section: string): string[] {
  return entriesOf(stack, section).flatMap(([key, entry]) => {
    const external = entry.get('external');
    const name = (isMapping(external) ? external : entry).get('name');
    return external ? [typeof name === 'string' ? withDefaults(name) : key] : [];
  });
}

/** Returns placeholder contents for the files below the home directory that the stack reads. */
function referencedFiles(stack: Mapping): Record<string, string> {
  const paths = (values: (Value | undefined)[]): string[] =>
    values
      .filter((value) => typeof value === 'string')
      .map((path) => withDefaults(path).replace(/^\.\//, ''))
      .filter((path) => /^[\w.-]+(\/[\w.-]+)*$/.test(path) && !path.split('/').includes('..'));
  const contents = [...entriesOf(stack, 'secrets'), ...entriesOf(stack, 'configs')].map(([, entry]) =>
    entry.get('file'),
  );
  const environments = entriesOf(stack, 'services').flatMap(([, service]) => service.get('env_file'));
  return Object.fromEntries([...paths(contents), ...paths(environments)].map((path) => [path, '# placeholder\n']));
}
