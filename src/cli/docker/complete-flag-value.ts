/**
 * Completes flag values: enumerations, object names, filters and files. Completers are keyed by flag name, because a
 * name means the same in every command. Only `--filter` depends on the command.
 */

import type { Node, Service } from '../../docker/engine-api.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import type { Flag } from '../flags/flag.ts';
import type { CompleteWord, CompletionContext } from './command.ts';
import {
  completeAllContainers,
  completeConfigs,
  completeContainers,
  completeImages,
  completeJoinableNetworks,
  completeNetworks,
  completeNodes,
  completeSecrets,
  completeServices,
  completeVolumes,
  quietly,
} from './completion.ts';

export async function completeFlagValue(flag: Flag<unknown>, context: CompletionContext): Promise<string[]> {
  if (flag.values) return [...flag.values];
  if (flag.name === 'filter') return completeFilter(context);
  const complete = byName.get(flag.name);
  return complete ? complete(context) : [];
}

const words =
  (...candidates: string[]): CompleteWord =>
  async () =>
    candidates;

const files: CompleteWord = async ({ files: named, current }) => named(current);

const byName: ReadonlyMap<string, CompleteWord> = new Map<string, CompleteWord>([
  ...entries(['network', 'network-add', 'network-rm', 'net'], completeJoinableNetworks),
  ...entries(['secret', 'secret-add', 'secret-rm'], completeSecrets),
  ...entries(['config', 'config-add', 'config-rm'], completeConfigs),
  ...entries(['constraint', 'constraint-add'], completeConstraint),
  ...entries(
    ['constraint-rm'],
    ofService((spec) => spec.TaskTemplate?.Placement?.Constraints ?? []),
  ),
  ...entries(['placement-pref', 'placement-pref-add', 'placement-pref-rm'], completePreference),
  ...entries(
    ['env-rm'],
    ofService((spec) => (spec.TaskTemplate?.ContainerSpec?.Env ?? []).map(beforeEquals)),
  ),
  ...entries(
    ['publish-rm'],
    ofService((spec) => (spec.EndpointSpec?.Ports ?? []).map((port) => `${port.TargetPort}`)),
  ),
  ...entries(
    ['mount-rm'],
    ofService((spec) => (spec.TaskTemplate?.ContainerSpec?.Mounts ?? []).map(targetOf)),
  ),
  ['label-rm', completeLabelOf],
  ['image', completeImages],
  ['volumes-from', completeAllContainers],
  ['volume', async (context) => (await completeVolumes(context)).map((name) => `${name}:`)],
  ...entries(['mount', 'mount-add'], completeMount),
  ['format', completeFormat],
  ['signal', words('SIGHUP', 'SIGINT', 'SIGKILL', 'SIGQUIT', 'SIGTERM', 'SIGUSR1', 'SIGUSR2')],
  ['stop-signal', words('SIGHUP', 'SIGINT', 'SIGKILL', 'SIGQUIT', 'SIGTERM', 'SIGUSR1', 'SIGUSR2')],
  ...entries(
    ['cap-add', 'cap-drop'],
    words(
      'ALL',
      'CAP_CHOWN',
      'CAP_KILL',
      'CAP_NET_ADMIN',
      'CAP_NET_BIND_SERVICE',
      'CAP_NET_RAW',
      'CAP_SYS_ADMIN',
      'CAP_SYS_PTRACE',
      'CAP_SYS_TIME',
    ),
  ),
  ['log-driver', words('awslogs', 'fluentd', 'gelf', 'json-file', 'journald', 'local', 'none', 'splunk', 'syslog')],
  ['isolation', words('default', 'hyperv', 'process')],
  ['platform', words('linux', 'linux/amd64', 'linux/arm/v7', 'linux/arm64')],
  [
    'driver',
    async ({ path }) =>
      path.startsWith('network')
        ? ['bridge', 'host', 'ipvlan', 'macvlan', 'none', 'null', 'overlay']
        : path.startsWith('volume')
          ? ['local']
          : [],
  ],
  ['scope', words('local', 'swarm')],
  ...entries(['attach'], words('STDIN', 'STDOUT', 'STDERR')),
  ['pid', async (context) => ['host', ...(await containerPrefix(context))]],
  ['ipc', async (context) => ['host', 'none', 'private', 'shareable', ...(await containerPrefix(context))]],
  ['uts', words('host')],
  ['cgroupns', words('host', 'private')],
  ['advertise-addr', addresses],
  ['listen-addr', addresses],
  ['data-path-addr', addresses],
  ['user', words('root')],
  ['compose-file', async ({ current, files: named }) => ['-', ...named(current)].filter(isStackOrFolder)],
  ...entries(['env-file', 'label-file', 'input', 'output', 'file', 'cidfile', 'iidfile', 'ca-cert', 'ca-key'], files),
]);

function entries(names: readonly string[], complete: CompleteWord): [string, CompleteWord][] {
  return names.map((name) => [name, complete]);
}

const isStackOrFolder = (name: string): boolean => name === '-' || /\.(ya?ml|json)$|\/$/.test(name);
const beforeEquals = (text: string): string => text.split('=')[0]!;
const targetOf = (mount: { Target?: string }): string => mount.Target ?? '';

async function containerPrefix(context: CompletionContext): Promise<string[]> {
  return (await completeContainers(context)).map((name) => `container:${name}`);
}

async function addresses({ host }: CompletionContext): Promise<string[]> {
  return [host.address, ...host.network.facts().interfaces.map(({ name }) => name)].filter((name) => name !== 'lo');
}

/** Completes from the current spec of the service being updated. */
function ofService(read: (spec: Service['Spec']) => string[]): CompleteWord {
  return ({ api, words: typed }) =>
    quietly(async () => {
      const services = await api.get<Service[]>('/services');
      const named = services.filter(({ Spec, ID }) => typed.includes(Spec.Name ?? '') || typed.includes(ID));
      return (named.length > 0 ? named : services).flatMap(({ Spec }) => read(Spec));
    });
}

const completeServiceLabels = ofService((spec) => Object.keys(spec.Labels ?? {}));

async function completeLabelOf(context: CompletionContext): Promise<string[]> {
  return context.path.startsWith('node') ? labelKeys(await nodes(context)) : completeServiceLabels(context);
}

async function completeFormat({ path }: CompletionContext): Promise<string[]> {
  return /inspect$/.test(path) ? ['json', '{{json .}}'] : ['json', 'table', '{{json .}}'];
}

async function completeMount(context: CompletionContext): Promise<string[]> {
  const { current } = context;
  const done = current.slice(0, current.lastIndexOf(',') + 1);
  const part = current.slice(done.length);
  if (part.startsWith('type=')) return ['bind', 'tmpfs', 'volume'].map((type) => `${done}type=${type},`);
  if (/^(source|src)=/.test(part) && !/type=bind/.test(done))
    return (await completeVolumes(context)).map((name) => `${done}${part.split('=')[0]}=${name},`);
  return ['type=', 'source=', 'target=', 'readonly'].map((key) => done + key).filter((key) => !current.includes(key));
}

// --- conditions on nodes ----------------------------------------------------------------------------------------------------------

async function nodes({ api }: CompletionContext): Promise<Node[]> {
  let found: Node[] = [];
  await quietly(async () => {
    found = await api.get<Node[]>('/nodes');
    return [];
  });
  return found;
}

const labelKeys = (all: readonly Node[]): string[] => [
  ...new Set(all.flatMap(({ Spec }) => Object.keys(Spec.Labels ?? {}))),
];

async function completeConstraint(context: CompletionContext): Promise<string[]> {
  const all = await nodes(context);
  const [, key, operator] = /^(.*?)(==|!=)/.exec(context.current) ?? [];
  if (key === undefined) {
    const keys = ['node.hostname', 'node.id', 'node.platform.arch', 'node.platform.os', 'node.role'];
    return [...keys, ...labelKeys(all).map((label) => `node.labels.${label}`)].map((name) => `${name}==`);
  }
  return [...new Set(constraintValues(key, all))].map((value) => `${key}${operator}${value}`);
}

function constraintValues(key: string, all: readonly Node[]): string[] {
  switch (key) {
    case 'node.role':
      return ['manager', 'worker'];
    case 'node.hostname':
      return all.map(({ Description }) => Description.Hostname ?? '');
    case 'node.id':
      return all.map(({ ID }) => ID);
    case 'node.platform.os':
      return all.map(({ Description }) => Description.Platform?.OS ?? '');
    case 'node.platform.arch':
      return all.map(({ Description }) => Description.Platform?.Architecture ?? '');
    default: {
      const label = /^node\.labels\.(.+)$/.exec(key)?.[1];
      return label === undefined ? [] : all.flatMap(({ Spec }) => ownValue(Spec.Labels, label) ?? []);
    }
  }
}

async function completePreference(context: CompletionContext): Promise<string[]> {
  const labels = labelKeys(await nodes(context));
  return labels.length === 0 ? ['spread=node.labels.'] : labels.map((label) => `spread=node.labels.${label}`);
}

// --- filters ----------------------------------------------------------------------------------------------------------------------------

/** Keys by command, as the daemon takes them. */
const filterKeys: readonly (readonly [command: RegExp, keys: string])[] = [
  [/^service ls/, 'id label mode name'],
  [/^service ps|^stack ps/, 'desired-state id name node'],
  [/^node ps/, 'desired-state id label name'],
  [/^node ls/, 'id label membership name node.label role'],
  [/^stack services/, 'id label mode name'],
  [
    /^(container ls|ps)/,
    'ancestor before exited expose health id is-task isolation label name network publish since status volume',
  ],
  [/^(image ls|images)/, 'before dangling label reference since until'],
  [/^network ls/, 'dangling driver id label name scope type'],
  [/^volume ls/, 'dangling driver label name'],
  [/^(secret|config) ls/, 'id label name'],
  [
    /^(system )?events/,
    'config container daemon event image label network node plugin scope secret service type volume',
  ],
  [/^search/, 'is-automated is-official stars'],
  [/^plugin ls/, 'capability enabled'],
  [/^volume prune/, 'all label label!'],
  [/^image prune/, 'dangling label label! until'],
  [/^builder prune/, 'id inuse parent private shared type unused-for until'],
  [/prune/, 'label label! until'],
];

async function completeFilter(context: CompletionContext): Promise<string[]> {
  const { path, current } = context;
  const keys = filterKeys.find(([command]) => command.test(path))?.[1].split(' ') ?? [];
  const key = /^([^=]+)=/.exec(current)?.[1];
  if (key === undefined || !keys.includes(key)) return keys.map((name) => `${name}=`);
  const values = await filterValues(key, context);
  return values.map((value) => `${key}=${value}`);
}

const taskStates = ['running', 'shutdown', 'accepted'];

async function filterValues(key: string, context: CompletionContext): Promise<string[]> {
  const { path } = context;
  switch (key) {
    case 'name':
      return namesFor(path)(context);
    case 'node':
      return completeNodes(context);
    case 'desired-state':
      return taskStates;
    case 'role':
      return ['manager', 'worker'];
    case 'membership':
      return ['accepted', 'pending'];
    case 'mode':
      return ['global', 'global-job', 'replicated', 'replicated-job'];
    case 'status':
      return ['created', 'dead', 'exited', 'paused', 'removing', 'restarting', 'running'];
    case 'health':
      return ['healthy', 'none', 'starting', 'unhealthy'];
    case 'dangling':
    case 'is-task':
    case 'is-official':
    case 'is-automated':
    case 'enabled':
      return ['false', 'true'];
    case 'scope':
      return ['global', 'local', 'swarm'];
    case 'type':
      return path.startsWith('network')
        ? ['builtin', 'custom']
        : 'config container daemon image network node plugin secret service volume'.split(' ');
    case 'event':
      return 'attach commit connect copy create destroy detach die disconnect exec_create exec_die exec_start export health_status import kill load mount oom pause prune pull push reload remove rename resize restart save start stop tag top unmount unpause untag update'.split(
        ' ',
      );
    case 'network':
      return completeNetworks(context);
    case 'volume':
      return completeVolumes(context);
    case 'service':
      return completeServices(context);
    case 'secret':
      return completeSecrets(context);
    case 'config':
      return completeConfigs(context);
    case 'container':
    case 'before':
    case 'since':
      return path.startsWith('image') ? completeImages(context) : completeAllContainers(context);
    case 'ancestor':
    case 'image':
    case 'reference':
      return completeImages(context);
    case 'driver':
      return path.startsWith('network') ? ['bridge', 'host', 'null', 'overlay'] : ['local'];
    case 'node.label':
      return labelKeys(await nodes(context));
    default:
      return [];
  }
}

function namesFor(path: string): CompleteWord {
  if (path.startsWith('node ls')) return completeNodes;
  if (path.startsWith('network')) return completeNetworks;
  if (path.startsWith('volume')) return completeVolumes;
  if (path.startsWith('secret')) return completeSecrets;
  if (path.startsWith('config')) return completeConfigs;
  return path.startsWith('container') || path === 'ps' ? completeAllContainers : completeServices;
}
