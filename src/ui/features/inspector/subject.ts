/** What the inspector says of the selected thing before any tab: its name, its state in words, the place of its JSON. */
import { t } from '@lingui/core/macro';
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
      return event ? { kind, event } : { kind: 'gone', what: t`event ${id}` };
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
  return t`${actual} → wants ${stateWord(task.desiredState)}`;
}

/** The state of a machine in words, the most important first. */
export function machineStateText(machine: MachineView, node: NodeView | undefined): string {
  const words: string[] = [];
  if (!machine.power) words.push(t`no power`);
  else if (machine.daemon !== 'running') words.push(t`daemon ${machine.daemon}`);
  if (!machine.cable) words.push(t`cable cut`);
  if (machine.swarm === 'locked') words.push(t`locked`);
  if (machine.swarm === 'error') words.push(t`swarm error`);
  if (!node) words.push(t`in no swarm`);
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
    manager ? { host: manager, path } : { none: t`No manager runs: nobody can answer.` };
  switch (inspected.kind) {
    case 'machine':
      if (inspected.node) return fromManager(`/nodes/${inspected.node.id}`);
      return inspected.machine.power
        ? { host: inspected.machine.name, path: '/info' }
        : { none: t`${inspected.machine.name} has no power.` };
    case 'task':
      return fromManager(`/tasks/${inspected.task.id}`);
    case 'service':
      return fromManager(`/services/${inspected.service.id}`);
    case 'container':
      return { host: inspected.machine.name, path: `/containers/${inspected.container.id}/json` };
    case 'swarm':
      return fromManager('/swarm');
    default:
      return { none: t`This has no JSON of its own.` };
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
    leader ? { name: 'Leader', value: leader, ref: `machine:${leader}` as const } : fact('Leader', t`none`),
    ...(leaderlessSince === null ? [] : [fact(t`Without one since`, timeText(leaderlessSince))]),
    fact(t`Term`, String(term)),
    fact(t`Needed`, t`${needed} of ${members.length} managers`),
    ...members.map(
      ({ machine, reachable }): Fact => ({
        name: machine,
        value: reachable ? t`can be reached` : t`cannot be reached`,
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
    mono(t`Root certificate`, rootDigest),
    ...(rootRotation
      ? [
          fact(
            t`New root certificate`,
            t`${rootRotation.nodes - rootRotation.left} of ${rootRotation.nodes} nodes have one by it`,
          ),
        ]
      : []),
    mono(t`Address pools`, t`${addressPools.join(', ')} in /${subnetSize}`),
  ];
}

const mono = (name: string, value: string): Fact => ({ name, value, mono: true });
const fact = (name: string, value: string): Fact => ({ name, value });

function machineFacts({ now }: Snapshot, machine: MachineView, node: NodeView | undefined): Fact[] {
  const { raft } = machine;
  const facts = [
    mono(t`Address`, machine.address),
    ...(machine.known === 'node' ? [] : hostFacts(machine)),
    fact(t`Size`, `${machine.cpus} CPUs, ${Math.round(machine.memoryBytes / 2 ** 20)} MiB`),
  ];
  if (node) {
    facts.push(
      mono(t`Node`, node.id),
      fact(t`State`, stateWord(node.state) + (node.message ? `: ${node.message}` : '')),
      fact(t`Availability`, stateWord(node.availability)),
      fact(t`Role`, node.becomes ? t`${node.role}, is to be a ${node.becomes}` : node.role),
    );
    if (node.certificate) facts.push(fact(t`Certificate`, certificateWords(node.certificate, now)));
    if (node.manager)
      facts.push(fact(t`Manager status`, node.manager.leader ? 'Leader' : stateWord(node.manager.reachability)));
    const { labels, engineLabels = {}, genericResources = [] } = node;
    const pairs = (named: Readonly<Record<string, string>>) =>
      Object.entries(named).map(([key, value]) => `${key}=${value}`);
    for (const [name, words] of [
      [t`Labels`, pairs(labels)],
      [t`Engine labels`, pairs(engineLabels)],
      [t`Generic resources`, genericResources.map(({ kind, value }) => `${kind}=${value}`)],
    ] as const)
      if (words.length > 0) facts.push(mono(name, words.join(', ')));
  }
  if (machine.sessionWith)
    facts.push({ name: t`Agent reports to`, value: machine.sessionWith, ref: `machine:${machine.sessionWith}` });
  if (raft) {
    facts.push(
      fact(t`Raft role`, raft.role),
      fact(t`Term`, String(raft.term)),
      fact(t`Committed, applied`, `${raft.commitIndex}, ${raft.lastApplied}`),
      fact(t`Log`, t`${raft.firstIndex} to ${raft.lastIndex}`),
      fact(t`Members`, raft.members.join(', ')),
    );
  }
  if (machine.known !== 'node') facts.push(fact(t`Containers`, String(machine.containers.length)));
  for (const volume of machine.volumes ?? []) {
    if (!volume.anonymous) facts.push(fact(t`Volume ${volume.name}`, volumeWords(machine, volume)));
  }
  if (machine.secrets?.length) facts.push(fact(t`Secrets here`, machine.secrets.join(', ')));
  if (machine.configs?.length) facts.push(fact(t`Configs here`, machine.configs.join(', ')));
  return facts;
}

/** `good for another 89 days 23 h`. */
function certificateWords({ expiresAt, renewing }: NonNullable<NodeView['certificate']>, now: Micros): string {
  const left = expiresAt - now;
  const words = left > 0 ? t`good for another ${spanText(left)}` : t`ran out ${spanText(-left)} ago`;
  return renewing ? t`${words}; a new one is asked for` : words;
}

/** What nobody can ask a manager for. */
function hostFacts(machine: MachineView): Fact[] {
  return [
    fact(t`Power`, machine.power ? t`on` : t`off since ${timeText(machine.downSince ?? 0)}`),
    fact(t`Daemon`, machine.daemon),
    fact(t`Cable`, machine.cable ? t`plugged in` : t`cut`),
    fact(t`Swarm`, t`${machine.swarm}, says the daemon`),
  ];
}

/** `holds data, used by db.1.x; stays on this machine`. */
function volumeWords(machine: MachineView, volume: VolumeView): string {
  const users = machine.containers.filter(({ id, state }) => state === 'running' && volume.containers.includes(id));
  const use =
    users.length > 0 ? t`used by ${users.map(({ name }) => shortContainerName(name)).join(', ')}` : t`not in use`;
  return t`${volume.empty ? t`empty` : t`holds data`}, ${use}; stays on this machine`;
}

/** `web.1` for a task's container `web.1.<id>`; another name stays. */
const shortContainerName = (name: string): string => name.replace(/^(.+\.[^.]+)\.[a-z0-9]{25}$/, '$1');

function taskFacts(snapshot: Snapshot, task: TaskView): Fact[] {
  const container = containerOfTask(snapshot, task);
  const facts = [
    mono(t`Task`, task.id),
    fact(t`State`, stateWord(task.state)),
    fact(t`Wanted`, stateWord(task.desiredState)),
    fact(t`Since`, timeText(task.since)),
    fact(t`Message`, task.message),
    fact(t`Error`, task.err),
    {
      name: t`Service`,
      value: task.serviceName,
      ref: task.serviceId ? (`service:${task.serviceId}` as const) : undefined,
    },
    fact(t`Slot`, task.slot > 0 ? String(task.slot) : t`none, one per node`),
    { name: t`Node`, value: task.machine ?? '', ref: task.machine ? (`machine:${task.machine}` as const) : undefined },
    mono(t`Image`, task.image),
    mono(t`Container`, (task.containerId ?? '').slice(0, 12)),
    fact(t`Container is`, container ? container.state : ''),
    fact(t`Health check`, container?.health ?? ''),
    fact(t`Exit code`, task.exitCode === null || container?.state === 'running' ? '' : String(task.exitCode)),
    fact(t`Created`, timeText(task.createdAt)),
  ];
  if (task.successor) {
    const successor = taskWithId(snapshot, task.successor);
    facts.push({
      name: t`In its place`,
      value: successor
        ? t`${taskName(successor)} on ${successor.machine ?? t`no node yet`}`
        : task.successor.slice(0, 12),
      ref: `task:${task.successor}`,
    });
  }
  return facts.filter((row) => row.value !== '');
}

function serviceFacts(service: ServiceView): Fact[] {
  const facts = [
    mono(t`Service`, service.id),
    fact(t`Mode`, service.mode),
    fact(t`Tasks`, countWords(service)),
    fact(t`Not restarted`, service.left ? t`${service.left}, the restart policy allows no more` : ''),
    mono(t`Image`, service.image),
    mono(
      t`Ports`,
      service.ports.map((port) => `*:${port.published}->${port.target}/${port.protocol} (${port.mode})`).join(', '),
    ),
  ];
  if (service.updateStatus) {
    facts.push(fact(t`Update`, `${service.updateStatus.state}: ${service.updateStatus.message}`));
  }
  return facts.filter((row) => row.value !== '');
}

function containerFacts(machine: MachineView, container: MachineView['containers'][number]): Fact[] {
  const facts: Fact[] = [
    mono(t`Container`, container.id),
    mono(t`Image`, container.image),
    fact(t`State`, container.state),
    { name: t`Machine`, value: machine.name, ref: `machine:${machine.name}` },
    fact(t`Started`, container.startedAt === null ? '' : timeText(container.startedAt)),
    fact(t`Ended`, container.finishedAt === null ? '' : timeText(container.finishedAt)),
    fact(t`Exit code`, container.state === 'exited' ? String(container.exitCode) : ''),
  ];
  if (container.taskId)
    facts.push({ name: t`Task`, value: container.taskId, mono: true, ref: `task:${container.taskId}` });
  return facts.filter((row) => row.value !== '');
}

function eventFacts(event: TraceEvent): Fact[] {
  const facts: Fact[] = [
    mono(t`Event`, String(event.id)),
    mono(t`Kind`, event.kind),
    mono(t`Time`, timeText(event.at, 6)),
  ];
  if (event.cause > 0) facts.push({ name: t`Cause`, value: t`event ${event.cause}`, ref: `event:${event.cause}` });
  if (event.machine) facts.push({ name: t`Machine`, value: event.machine, ref: `machine:${event.machine}` });
  for (const ref of event.objects) facts.push({ name: t`About`, value: ref, mono: true, ref });
  for (const [key, value] of Object.entries(event.data ?? {})) {
    facts.push(mono(key, typeof value === 'string' ? value : JSON.stringify(value)));
  }
  return facts;
}
