/** The inspector's heading: what kind of object is selected, its name, and its state in one line. */

import { t } from '@lingui/core/macro';
import {
  hasLeft,
  isUnreachable,
  liveContainer,
  type StopCause,
  stopCause,
} from '../../../diagnosis/facts/actual-state.ts';
import { hasNoRunningManager, type WorkingQuorum, workingQuorum } from '../../../diagnosis/facts/working-quorum.ts';
import type { Inspected } from '../../../diagnosis/why/inspected.ts';
import { nodeStateText, shortContainerName, shortId, taskStateText } from '../../../diagnosis/words/docker-terms.ts';
import type { ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { MachineView, NodeView, ServiceView, Snapshot, StaleView, TaskView } from '../../../protocol/snapshot.ts';
import { namesOf } from '../../narration/event-subjects.ts';
import { sentenceOf } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { machineNamed, nodeWithId, splitRef, taskName } from '../../state/rows.ts';
import { taskCounts } from '../../state/running-count.ts';
import { dockerRemark, missingTasks, statusIn } from '../../state/service-status.ts';

interface Status {
  status: string;
  remark?: string;
  isFailing: boolean;
}

export interface Summary extends Status {
  type: string;
  title: string;
}

const fine = (status: string): Status => ({ status, isFailing: false });
const failing = (status: string): Status => ({ status, isFailing: true });

export function summaryOf(snapshot: Snapshot, inspected: Inspected, log: readonly TraceEvent[] = []): Summary {
  switch (inspected.kind) {
    case 'machine':
      return {
        type: t`Node`,
        title: inspected.machine.name,
        ...nodeStatus(inspected.machine, inspected.node, standingOf(snapshot, inspected.machine)),
      };
    case 'task':
      return {
        type: t`Task`,
        title: taskName(inspected.task),
        ...taskStatus(
          inspected.task,
          machineNamed(snapshot, inspected.task.machine),
          nodeWithId(snapshot, inspected.task.nodeId),
        ),
      };
    case 'service':
      return {
        type: t`Service`,
        title: inspected.service.name,
        ...serviceStatus(snapshot, inspected.service),
      };
    case 'container': {
      const { name: node, power } = inspected.machine;
      const { name, state } = inspected.container;
      return {
        type: t`Container`,
        title: shortContainerName(name),
        ...(power ? fine(t`State on ${node}: ${state}`) : failing(t`${node} is powered off.`)),
      };
    }
    case 'network': {
      const { name, ingress, subnet, driver } = inspected.network;
      const type = driver === 'overlay' ? t`Overlay network` : t`Network`;
      if (ingress)
        return { type, title: name, ...fine(t`Carries requests from published ports to tasks (routing mesh).`) };
      if (driver !== 'overlay') return { type, title: name, ...fine('') };
      return {
        type,
        title: name,
        ...(subnet
          ? fine(t`Containers on it reach each other by name, as long as gossip and VXLAN pass between their nodes.`)
          : failing(t`Waiting for a subnet`)),
      };
    }
    case 'swarm':
      return {
        type: t`Swarm`,
        title: t`Quorum and settings`,
        ...(snapshot.stale ? staleStatus(snapshot.stale) : quorumStatus(inspected.quorum)),
      };
    case 'event': {
      const time = timeText(inspected.event.at);
      const { lead, rest } = sentenceOf(inspected.event, namesOf(snapshot, log));
      return { type: t`Event at ${time}`, title: lead, ...fine(rest) };
    }
    case 'gone':
      return unlistedSummary(snapshot, inspected.ref);
  }
}

/** An object without a row may still exist: on one host only, in another swarm, or on the disks of stopped managers. */
function unlistedSummary(snapshot: Snapshot, ref: ObjectRef): Summary {
  const { kind, id } = splitRef(ref);
  const title = `${kind} ${shortId(id)}`;
  if (kind === 'event') return { type: t`Event`, title, ...fine(t`This event is no longer in the log.`) };
  const node = kind === 'node' && nodeWithId(snapshot, id);
  if (node) {
    const status = t`Its host no longer exists, but the managers still list this node.`;
    return { type: t`Node`, title: node.machine, ...failing(status) };
  }
  for (const { machine: host, interfaces } of (kind === 'network' && snapshot.network?.endpoints) || []) {
    const bridge = interfaces.find((one) => one.network === id && one.kind === 'bridge');
    if (bridge) return { type: t`Network`, title: bridge.networkName, ...fine(t`It exists only on ${host}.`) };
  }
  const hasNoManager = hasNoRunningManager(snapshot);
  if (kind === 'swarm' && hasNoManager)
    return { type: t`Swarm`, title: t`Quorum and settings`, ...failing(t`No manager is running.`) };
  const missing = { type: t`Not found`, title };
  if (!['node', 'service', 'task', 'network'].includes(kind))
    return { ...missing, ...fine(t`It does not exist at this time.`) };
  if (hasNoManager) return { ...missing, ...failing(t`No manager is running.`) };
  return { ...missing, ...fine(t`This swarm does not list it at this time.`) };
}

/** The facts about a node that its own rows do not hold. */
interface Standing {
  /** No manager runs, so the node has no entry to be found. */
  isUnlisted?: boolean;
  isCutOff?: boolean;
  leadership?: 'stale' | 'succeeded';
}

function standingOf(snapshot: Snapshot, { name }: MachineView): Standing {
  const quorum = workingQuorum(snapshot);
  return {
    isUnlisted: snapshot.nodes.length === 0,
    isCutOff: snapshot.findings?.some(
      ({ code, figures }) => code === 'partition' && !figures.disconnected && figures.cutOff.includes(name),
    ),
    leadership: quorum?.staleLeader !== name ? undefined : quorum.leader ? 'succeeded' : 'stale',
  };
}

/** Lists faults first, then the role, then what the managers report. */
export function nodeStatus(machine: MachineView, node: NodeView | undefined, standing: Standing = {}): Status {
  const faults = [
    !machine.power && t`Powered off`,
    machine.power && machine.daemon === 'stopped' && t`Daemon stopped`,
    node && hasLeft(machine, node.id) && t`Left the swarm`,
    isUnreachable(machine, node) && t`Unreachable`,
    machine.troubles?.paused && t`Daemon frozen`,
    !machine.cable && t`Disconnected`,
    standing.isCutOff && t`Cut off`,
    machine.swarm === 'locked' && t`Locked`,
    machine.swarm === 'error' && t`Swarm error`,
  ].filter((fault) => typeof fault === 'string');
  // These leave the node's status as it is.
  const ports = machine.closedPorts.map(({ port, protocol }) => `${port}/${protocol}`).join(', ');
  const troubles = [
    machine.power && ports !== '' && t`Blocked: ${ports}`,
    machine.power && machine.dropsReplies && t`Drops replies`,
    machine.power && machine.troubles?.diskFull && t`Disk full`,
    standing.leadership === 'stale' && t`Cannot commit`,
  ].filter((trouble) => typeof trouble === 'string');
  const state =
    node && (faults.length > 0 && node.state === 'ready' ? t`Still listed as Ready` : nodeStateText(node.state));
  const availability = node && node.availability !== 'active' && nodeStateText(node.availability);
  return {
    status: [...faults, ...troubles, roleText(machine, node, standing), state, availability]
      .filter(Boolean)
      .join(' · '),
    isFailing: faults.length + troubles.length > 0 || node?.state === 'down',
  };
}

function roleText(machine: MachineView, node: NodeView | undefined, { isUnlisted, leadership }: Standing): string {
  if (!node && !machine.role)
    return machine.swarm === 'pending' ? t`Joining` : machine.swarm === 'locked' ? t`Manager` : t`Not in a swarm`;
  if (!node && !isUnlisted) return t`Not in this swarm`;
  if (leadership === 'succeeded') return t`Old leader`;
  if (node && machine.isLeader && !hasLeft(machine, node.id)) return t`Leader`;
  return (node ?? machine).role === 'manager' ? t`Manager` : t`Worker`;
}

const stillListed: Record<StopCause, (node: string) => string> = {
  'host-removed': (node) => t`${node} no longer exists, but the managers still list this task as Running.`,
  'powered-off': (node) => t`${node} is powered off, but the managers still list this task as Running.`,
  left: (node) => t`${node} left the swarm, but the managers still list this task as Running.`,
  'daemon-stopped': (node) =>
    t`The daemon on ${node} is not running, but the managers still list this task as Running.`,
  'container-ended': (node) =>
    t`Its container on ${node} has stopped, but the managers still list this task as Running.`,
  'container-rerun': (node) =>
    t`This task ended when its container on ${node} exited, although that was started again. The managers still list it as Running.`,
};

export function taskStatus(task: TaskView, host: MachineView | undefined, assigned?: NodeView): Status {
  const node = task.machine;
  const [state, desired] = [taskStateText(task.state), taskStateText(task.desiredState)];
  if (node && task.state === 'running') {
    const cause = stopCause(task, host);
    if (cause) return failing(stillListed[cause](node));
    if (liveContainer(task, host)?.state === 'paused')
      return failing(t`Its container on ${node} is paused, but the managers still list this task as Running.`);
    if (isUnreachable(host, assigned) || (host?.known === 'node' && assigned?.state === 'down'))
      return failing(t`Last reported as Running. The leader has no contact with ${node}.`);
    if (assigned?.state === 'down' && liveContainer(task, host))
      return failing(t`Its container still runs on ${node}, which the managers have marked Down.`);
  }
  const isFailing = task.state === 'failed' || task.state === 'rejected' || task.err !== '';
  if (task.state !== task.desiredState)
    return { status: t`Current state: ${state}. Desired state: ${desired}.`, isFailing };
  return { status: node ? t`${state} on ${node}` : state, isFailing };
}

function serviceStatus(snapshot: Snapshot, service: ServiceView): Status {
  const { summary, isFailing } = statusIn(snapshot, service);
  const isShort = service.completed === undefined && missingTasks(service, taskCounts(snapshot, service)) > 0;
  const remark = dockerRemark(snapshot, service) || undefined;
  return { status: summary, isFailing: isFailing || isShort, remark };
}

const staleStatus = ({ cause }: StaleView): Status =>
  failing(cause === 'lost-quorum' ? t`No quorum. The swarm accepts no changes.` : t`The current state is unknown.`);

function quorumStatus({ members, needed, leader, staleLeader }: WorkingQuorum): Status {
  if (members.filter(({ reachable }) => reachable).length < needed)
    return failing(t`No quorum. The swarm accepts no changes.`);
  if (!leader && staleLeader) return failing(t`No working leader. The swarm accepts no changes until it has one.`);
  return leader
    ? fine(t`${leader} is the leader.`)
    : failing(t`No leader. The swarm accepts no changes until one is elected.`);
}
