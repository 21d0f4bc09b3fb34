/** Says what a subcommand, a flag or a key of a stack file means: its help, and the glossary's term behind it. */
import { t } from '@lingui/core/macro';
import type { StackKey, WordHelp } from '../../protocol/word-help.ts';
import { glossary, type TermId } from './glossary.ts';

/** By the names of docker's groups of commands, and of the flags of `docker service`. */
const TERMS = new Map<string, TermId>([
  ...(['swarm', 'node', 'service', 'stack', 'container', 'image', 'volume', 'secret', 'config'] as const).map(
    (name): [string, TermId] => [name, name],
  ),
  ['--config', 'config'],
  ['--constraint', 'constraint'],
  ['--health-cmd', 'health-check'],
  ['--limit-cpu', 'limit'],
  ['--limit-memory', 'limit'],
  ['--placement-pref', 'placement-preference'],
  ['--publish', 'published-port'],
  ['--replicas', 'replica'],
  ['--reserve-cpu', 'reservation'],
  ['--reserve-memory', 'reservation'],
  ['--restart-condition', 'restart-policy'],
  ['--rollback', 'rollback'],
  ['--secret', 'secret'],
]);

const termText = (id: TermId): string => `${glossary[id].name}: ${glossary[id].definition}`;

export function meaningOfWord({ name, command, description }: WordHelp): string {
  const word = name.replace(/^-\w, |-add$/g, '');
  const term = (word.startsWith('-') ? command.startsWith('docker service') : command === 'docker') && TERMS.get(word);
  const help = `${name}: ${description.replace(/\.?$/, '.')}`;
  if (!term) return help;
  return `${help}\n${term === word ? glossary[term].definition : termText(term)}`;
}

const external = t`It exists already, so the stack uses it under this name and does not create it.`;
const sourceFile = t`The file that has its content, on the host where you deploy the stack.`;

/** The keys that no flag describes, or not well enough. A path without a section is inside a service. */
const KEYS: Readonly<Record<string, string>> = {
  version: t`The version of the file format. Without it, the newest one applies.`,
  services: termText('service'),
  'services.*': termText('service'),
  networks: termText('overlay-network'),
  'networks.*': termText('overlay-network'),
  'networks.*.external': external,
  volumes: termText('volume'),
  'volumes.*': termText('volume'),
  'volumes.*.external': external,
  secrets: termText('secret'),
  'secrets.*': termText('secret'),
  'secrets.*.external': external,
  'secrets.*.file': sourceFile,
  configs: termText('config'),
  'configs.*': termText('config'),
  'configs.*.external': external,
  'configs.*.file': sourceFile,
};

const SERVICE_KEYS: Readonly<Record<string, string>> = {
  image: termText('image'),
  command: t`The command that the containers run in place of the image's own.`,
  deploy: t`How the swarm runs the service: its replicas, placement, resources, updates and restarts.`,
  'deploy.placement': t`Which nodes may run the tasks, and how the tasks are spread over them.`,
  'deploy.resources': t`The CPU and memory that each task reserves, and may use at most.`,
  'deploy.resources.limits': termText('limit'),
  'deploy.resources.reservations': termText('reservation'),
  'deploy.restart_policy': termText('restart-policy'),
  'deploy.rollback_config': termText('rollback'),
  'deploy.update_config': termText('rolling-update'),
  'deploy.placement.preferences.-.spread': termText('placement-preference'),
  healthcheck: termText('health-check'),
  'ports.-.published': termText('published-port'),
  'ports.-.mode': termText('published-port'),
  'ports.-.target': t`The port on which the program listens inside its container.`,
  volumes: t`Storage for the containers, as SOURCE:PATH. The source is a volume's name, or a path on the task's node.`,
};

/** Returns null if there is nothing to say beyond the key's name. */
export function meaningOfKey({ path, help, isIgnored }: StackKey): string | null {
  if (path === 'services.*.depends_on')
    return t`docker compose starts these services first. A stack starts all in no order, so a program has to retry its calls.`;
  if (isIgnored) return t`A stack ignores this key. It has an effect only with docker compose.`;
  const own = KEYS[path] ?? SERVICE_KEYS[path.replace('services.*.', '')];
  return own ?? (help && meaningOfWord(help));
}
