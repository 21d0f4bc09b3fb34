/** What the inspector says of the selected thing before any tab: its name, its state in words, the place of its JSON. */
import type { Micros, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type {
  ClusterView,
  MachineView,
  NodeView,
  QuorumView,
  ServiceView,
  Snapshot,
  TaskView,
  VolumeView,
} from '../../../protocol/snapshot.ts';
import { commandHost } from '../../actions/actions.ts';
import { settingWords } from '../../narration/cluster-settings.ts';
import { spanText, timeText } from '../../narration/time-text.ts';
import { eventWithId } from '../../state/event-log.ts';
import {
  containerOfTask,
  containerWithId,
  machineNamed,
  nodeOfMachine,
  nodeWithId,
  serviceWithId,
  splitRef,
  taskName,
  taskWithId,
} from '../../state/rows.ts';
import { countWords } from '../../state/service-count.ts';

/** The selected thing, by kind. */
export type Inspected =
  | { kind: 'machine'; machine: MachineView; node?: NodeView }
  | { kind: 'task'; task: TaskView; service?: ServiceView }
  | { kind: 'service'; service: ServiceView }
  | { kind: 'container'; machine: MachineView; container: MachineView['containers'][number] }
  | { kind: 'event'; event: TraceEvent }
  /** The swarm as a whole: who leads, and whether anything can change. */
  | { kind: 'swarm'; quorum: QuorumView; cluster: ClusterView | null }
  | { kind: 'gone'; what: string };

export function inspect(snapshot: Snapshot, events: readonly TraceEvent[], ref: ObjectRef): Inspected {
  const { kind, id } = splitRef(ref);
  const gone: Inspected = { kind: 'gone', what: `${kind} ${id.slice(0, 12)}` };
  switch (kind) {
    case 'machine': {
      const machine = machineNamed(snapshot, id);
      return machine ? { kind, machine, node: nodeOfMachine(snapshot, id) } : gone;
    }
    case 'node': {
      const node = nodeWithId(snapshot, id);
      const machine = node && machineNamed(snapshot, node.machine);
      return machine ? { kind: 'machine', machine, node } : gone;
    }
    case 'task': {
      const task = taskWithId(snapshot, id);
      return task ? { kind, task, service: serviceWithId(snapshot, task.serviceId) } : gone;
    }
    case 'service': {
      const service = serviceWithId(snapshot, id);
      return service ? { kind, service } : gone;
    }
    case 'container': {
      const found = containerWithId(snapshot, id);
      return found ? { kind, ...found } : gone;
    }
    case 'swarm':
      return snapshot.quorum ? { kind, quorum: snapshot.quorum, cluster: snapshot.cluster ?? null } : gone;
    case 'event': {
      const event = eventWithId(events, Number(id));
      return event ? { kind, event } : { kind: 'gone', what: `event ${id}` };
    }
    default:
      return gone;
  }
}

/** `Running`, as Docker's tables spell states. */
export const stateWord = (state: string) => (state === '' ? '' : `${state[0]?.toUpperCase()}${state.slice(1)}`);

/** The state of a task in words; where it is and what is wanted differ, both. */
export function taskStateText(task: TaskView): string {
  const actual = stateWord(task.state);
  if (task.desiredState === task.state) return actual;
  return `${actual} → wants ${stateWord(task.desiredState)}`;
}

/** The state of a machine in words, the most important first. */
export function machineStateText(machine: MachineView, node: NodeView | undefined): string {
  const words: string[] = [];
  if (!machine.power) words.push('no power');
  else if (machine.daemon !== 'running') words.push(`daemon ${machine.daemon}`);
  if (!machine.cable) words.push('cable cut');
  if (machine.swarm === 'locked') words.push('locked');
  if (machine.swarm === 'error') words.push('swarm error');
  if (!node) words.push('in no swarm');
  else {
    words.push(machine.isLeader ? 'Leader' : node.role, stateWord(node.state));
    if (node.availability !== 'active') words.push(stateWord(node.availability));
  }
  return words.join(' · ');
}

/** The Engine API request whose answer is this thing's JSON, and the host to ask; null when nobody can answer. */
export function jsonRequest(
  snapshot: Snapshot,
  inspected: Inspected,
): { host: string; path: string } | { none: string } {
  const manager = commandHost(snapshot, snapshot.quorum?.leader ?? null);
  const fromManager = (path: string) =>
    manager ? { host: manager, path } : { none: 'No manager runs: nobody can answer.' };
  switch (inspected.kind) {
    case 'machine':
      if (inspected.node) return fromManager(`/nodes/${inspected.node.id}`);
      return inspected.machine.power
        ? { host: inspected.machine.name, path: '/info' }
        : { none: `${inspected.machine.name} has no power.` };
    case 'task':
      return fromManager(`/tasks/${inspected.task.id}`);
    case 'service':
      return fromManager(`/services/${inspected.service.id}`);
    case 'container':
      return { host: inspected.machine.name, path: `/containers/${inspected.container.id}/json` };
    case 'swarm':
      return fromManager('/swarm');
    default:
      return { none: 'This has no JSON of its own.' };
  }
}

/** The objects whose events are this thing's events. */
export function objectsOf(inspected: Inspected): ObjectRef[] {
  switch (inspected.kind) {
    case 'machine':
      return [`machine:${inspected.machine.name}`, ...(inspected.node ? [`node:${inspected.node.id}` as const] : [])];
    case 'task':
      return [`task:${inspected.task.id}`];
    case 'service':
      return [`service:${inspected.service.id}`];
    case 'container':
      return [`container:${inspected.container.id}`];
    case 'swarm':
      return inspected.cluster ? [`cluster:${inspected.cluster.id}`] : [];
    case 'event':
      return inspected.event.objects;
    default:
      return [];
  }
}

/** Facts as pairs of words, in the order of their weight. Ids and addresses are set in mono. */
export interface Fact {
  name: string;
  value: string;
  mono?: boolean;
  /** The value names a thing that can be selected. */
  ref?: ObjectRef;
}

export function factsOf(snapshot: Snapshot, inspected: Inspected): Fact[] {
  switch (inspected.kind) {
    case 'machine':
      return machineFacts(snapshot, inspected.machine, inspected.node);
    case 'task':
      return taskFacts(snapshot, inspected.task);
    case 'service':
      return serviceFacts(inspected.service);
    case 'swarm':
      return [...quorumFacts(inspected.quorum), ...clusterFacts(inspected.cluster)];
    case 'container':
      return containerFacts(inspected.machine, inspected.container);
    case 'event':
      return eventFacts(inspected.event);
    default:
      return [];
  }
}

function quorumFacts({ members, needed, leader, term, leaderlessSince }: QuorumView): Fact[] {
  return [
    leader ? { name: 'Leader', value: leader, ref: `machine:${leader}` as const } : fact('Leader', 'none'),
    ...(leaderlessSince === null ? [] : [fact('Without one since', timeText(leaderlessSince))]),
    fact('Term', String(term)),
    fact('Needed', `${needed} of ${members.length} managers`),
    ...members.map(
      ({ machine, reachable }): Fact => ({
        name: machine,
        value: reachable ? 'can be reached' : 'cannot be reached',
        ref: `machine:${machine}`,
      }),
    ),
  ];
}

/** What `docker swarm update` and `docker swarm ca` act on. */
function clusterFacts(cluster: ClusterView | null): Fact[] {
  if (!cluster) return [];
  const { settings, rootDigest, rootRotation, addressPools, subnetSize } = cluster;
  return [
    ...settingWords(settings),
    mono('Root certificate', rootDigest),
    ...(rootRotation
      ? [
          fact(
            'New root certificate',
            `${rootRotation.nodes - rootRotation.left} of ${rootRotation.nodes} nodes have one by it`,
          ),
        ]
      : []),
    mono('Address pools', `${addressPools.join(', ')} in /${subnetSize}`),
  ];
}

const mono = (name: string, value: string): Fact => ({ name, value, mono: true });
const fact = (name: string, value: string): Fact => ({ name, value });

function machineFacts({ now }: Snapshot, machine: MachineView, node: NodeView | undefined): Fact[] {
  const { raft } = machine;
  const facts = [
    mono('Address', machine.address),
    ...(machine.known === 'node' ? [] : hostFacts(machine)),
    fact('Size', `${machine.cpus} CPUs, ${Math.round(machine.memoryBytes / 2 ** 20)} MiB`),
  ];
  if (node) {
    facts.push(
      mono('Node', node.id),
      fact('State', stateWord(node.state) + (node.message ? `: ${node.message}` : '')),
      fact('Availability', stateWord(node.availability)),
      fact('Role', node.becomes ? `${node.role}, is to be a ${node.becomes}` : node.role),
    );
    if (node.certificate) facts.push(fact('Certificate', certificateWords(node.certificate, now)));
    if (node.manager)
      facts.push(fact('Manager status', node.manager.leader ? 'Leader' : stateWord(node.manager.reachability)));
    const { labels, engineLabels = {}, genericResources = [] } = node;
    const pairs = (named: Readonly<Record<string, string>>) =>
      Object.entries(named).map(([key, value]) => `${key}=${value}`);
    for (const [name, words] of [
      ['Labels', pairs(labels)],
      ['Engine labels', pairs(engineLabels)],
      ['Generic resources', genericResources.map(({ kind, value }) => `${kind}=${value}`)],
    ] as const)
      if (words.length > 0) facts.push(mono(name, words.join(', ')));
  }
  if (machine.sessionWith)
    facts.push({ name: 'Agent reports to', value: machine.sessionWith, ref: `machine:${machine.sessionWith}` });
  if (raft) {
    facts.push(
      fact('Raft role', raft.role),
      fact('Term', String(raft.term)),
      fact('Committed, applied', `${raft.commitIndex}, ${raft.lastApplied}`),
      fact('Log', `${raft.firstIndex} to ${raft.lastIndex}`),
      fact('Members', raft.members.join(', ')),
    );
  }
  if (machine.known !== 'node') facts.push(fact('Containers', String(machine.containers.length)));
  for (const volume of machine.volumes ?? []) {
    if (!volume.anonymous) facts.push(fact(`Volume ${volume.name}`, volumeWords(machine, volume)));
  }
  if (machine.secrets?.length) facts.push(fact('Secrets here', machine.secrets.join(', ')));
  if (machine.configs?.length) facts.push(fact('Configs here', machine.configs.join(', ')));
  return facts;
}

/** `good for another 89 days 23 h`. */
function certificateWords({ expiresAt, renewing }: NonNullable<NodeView['certificate']>, now: Micros): string {
  const left = expiresAt - now;
  const words = left > 0 ? `good for another ${spanText(left)}` : `ran out ${spanText(-left)} ago`;
  return renewing ? `${words}; a new one is asked for` : words;
}

/** What nobody can ask a manager for. */
function hostFacts(machine: MachineView): Fact[] {
  return [
    fact('Power', machine.power ? 'on' : `off since ${timeText(machine.downSince ?? 0)}`),
    fact('Daemon', machine.daemon),
    fact('Cable', machine.cable ? 'plugged in' : 'cut'),
    fact('Swarm', `${machine.swarm}, says the daemon`),
  ];
}

/** `holds data, used by db.1.x; stays on this machine`. */
function volumeWords(machine: MachineView, volume: VolumeView): string {
  const users = machine.containers.filter(({ id, state }) => state === 'running' && volume.containers.includes(id));
  const use =
    users.length > 0 ? `used by ${users.map(({ name }) => shortContainerName(name)).join(', ')}` : 'not in use';
  return `${volume.empty ? 'empty' : 'holds data'}, ${use}; stays on this machine`;
}

/** `web.1` for a task's container `web.1.<id>`; another name stays. */
const shortContainerName = (name: string): string => name.replace(/^(.+\.[^.]+)\.[a-z0-9]{25}$/, '$1');

function taskFacts(snapshot: Snapshot, task: TaskView): Fact[] {
  const container = containerOfTask(snapshot, task);
  const facts = [
    mono('Task', task.id),
    fact('State', stateWord(task.state)),
    fact('Wanted', stateWord(task.desiredState)),
    fact('Since', timeText(task.since)),
    fact('Message', task.message),
    fact('Error', task.err),
    {
      name: 'Service',
      value: task.serviceName,
      ref: task.serviceId ? (`service:${task.serviceId}` as const) : undefined,
    },
    fact('Slot', task.slot > 0 ? String(task.slot) : 'none, one per node'),
    { name: 'Node', value: task.machine ?? '', ref: task.machine ? (`machine:${task.machine}` as const) : undefined },
    mono('Image', task.image),
    mono('Container', (task.containerId ?? '').slice(0, 12)),
    fact('Container is', container ? container.state : ''),
    fact('Health check', container?.health ?? ''),
    fact('Exit code', task.exitCode === null || container?.state === 'running' ? '' : String(task.exitCode)),
    fact('Created', timeText(task.createdAt)),
  ];
  if (task.successor) {
    const successor = taskWithId(snapshot, task.successor);
    facts.push({
      name: 'In its place',
      value: successor
        ? `${taskName(successor)} on ${successor.machine ?? 'no node yet'}`
        : task.successor.slice(0, 12),
      ref: `task:${task.successor}`,
    });
  }
  return facts.filter((row) => row.value !== '');
}

function serviceFacts(service: ServiceView): Fact[] {
  const facts = [
    mono('Service', service.id),
    fact('Mode', service.mode),
    fact('Tasks', countWords(service)),
    fact('Not restarted', service.left ? `${service.left}, the restart policy allows no more` : ''),
    mono('Image', service.image),
    mono(
      'Ports',
      service.ports.map((port) => `*:${port.published}->${port.target}/${port.protocol} (${port.mode})`).join(', '),
    ),
  ];
  if (service.updateStatus) {
    facts.push(fact('Update', `${service.updateStatus.state}: ${service.updateStatus.message}`));
  }
  return facts.filter((row) => row.value !== '');
}

function containerFacts(machine: MachineView, container: MachineView['containers'][number]): Fact[] {
  const facts: Fact[] = [
    mono('Container', container.id),
    mono('Image', container.image),
    fact('State', container.state),
    { name: 'Machine', value: machine.name, ref: `machine:${machine.name}` },
    fact('Started', container.startedAt === null ? '' : timeText(container.startedAt)),
    fact('Ended', container.finishedAt === null ? '' : timeText(container.finishedAt)),
    fact('Exit code', container.state === 'exited' ? String(container.exitCode) : ''),
  ];
  if (container.taskId)
    facts.push({ name: 'Task', value: container.taskId, mono: true, ref: `task:${container.taskId}` });
  return facts.filter((row) => row.value !== '');
}

function eventFacts(event: TraceEvent): Fact[] {
  const facts: Fact[] = [
    mono('Event', String(event.id)),
    mono('Kind', event.kind),
    mono('Time', timeText(event.at, 6)),
  ];
  if (event.cause > 0) facts.push({ name: 'Cause', value: `event ${event.cause}`, ref: `event:${event.cause}` });
  if (event.machine) facts.push({ name: 'Machine', value: event.machine, ref: `machine:${event.machine}` });
  for (const ref of event.objects) facts.push({ name: 'About', value: ref, mono: true, ref });
  for (const [key, value] of Object.entries(event.data ?? {})) {
    facts.push(mono(key, typeof value === 'string' ? value : JSON.stringify(value)));
  }
  return facts;
}
