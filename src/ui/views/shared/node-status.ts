/**
 * Computes a node's status for every view: its role, and notes on whatever is unusual. A `machine` is the host as it
 * really is; a `node` is the managers' record of it. `node-line.ts` condenses the status to one line. On a watched
 * (real) swarm, only the record is known. `node.silence` is set while the leader misses its
 * heartbeats.
 */

import { plural, t } from '@lingui/core/macro';
import { assess, isOutOfContact } from '../../../diagnosis/assessment/assess.ts';
import { hostFacts } from '../../../diagnosis/assessment/known.ts';
import { isInDoubt } from '../../../diagnosis/assessment/nodes.ts';
import { hasLeft, isUnlistedHost } from '../../../diagnosis/facts/actual-state.ts';
import { isCountdownIdle } from '../../../diagnosis/facts/countdown.ts';
import { nodeStateText } from '../../../diagnosis/words/docker-terms.ts';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import { duration } from '../../../diagnosis/words/wording.ts';
import { cached } from '../../../lib/cached.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { ClosedPort } from '../../../protocol/firewall.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import type { MachineView, NodeView, RaftView, Snapshot } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import {
  isNearlyFull,
  percentText,
  type Reservation,
  reservationsOf,
  reservedName,
  shareText,
} from '../../state/reservations.ts';
import { conditionNote, hostCondition, type NodeCondition } from './node-condition.ts';
import { downTimer, electionTimer } from './node-timer.ts';

/** Selects a node's colours. `down` means that the managers have marked it Down although it is alive. */
export type NodeTone = 'leader' | 'candidate' | 'member' | 'failed' | 'down' | 'unreachable' | 'outside' | 'laptop';

export type Countdown = 'election' | 'down';

export interface StatusNote {
  /** For a countdown, the widest text that it can have. */
  text: string;
  tone: 'plain' | 'accent' | 'danger';
  /** A longer explanation for the tooltip. */
  hint?: string;
  countdown?: Countdown;
  /** A wording for a narrow card. */
  short?: string;
  /** `raft`: its role in Raft. `record`: the managers' record of it. `plate`: a lasting fact, shown by its name. */
  kind?: 'raft' | 'record' | 'plate';
  icon?: 'label';
  /** Its symbol stands before the text. */
  condition?: NodeCondition;
  /** The key of the label that it names. */
  labelKey?: string;
}

/** The reserved part of one resource. */
export interface Meter {
  label: string;
  /** The amounts, for the tooltip. */
  amounts: string;
  share: number;
  isNearlyFull: boolean;
}

export interface NodeStatus {
  role: string;
  tone: NodeTone;
  /** Its Raft election timer is running. */
  hasTimer: boolean;
  notes: StatusNote[];
  meters: Meter[];
}

/** A follower shows its countdown after this fraction of the shortest timeout, when it has missed a heartbeat. */
const OVERDUE_FRACTION = 0.2;
const LABEL_LINES = 2;
const WIDEST_COUNTDOWN: Record<Countdown, Micros> = { election: 19_900_000, down: 30_000_000 };

export const isAlive = ({ power, daemon }: MachineView): boolean => power && daemon === 'running';

/** `node` is the host's own node or, if the managers know none, the one that it was before it left. */
export function nodeStatus(machine: MachineView, node: NodeView | undefined, snapshot: Snapshot): NodeStatus {
  // A frozen daemon's timers stand still.
  const raft = isAlive(machine) && !machine.troubles?.paused ? machine.raft : null;
  const { quorum } = assess(snapshot);
  // A stale leader still believes that it leads, but has lost its majority.
  const isStaleLeader = quorum.staleLeader === machine.name;
  const hasSuccessor = isStaleLeader && quorum.leader !== null;
  const role = hasSuccessor
    ? { role: t`Old leader`, tone: node?.state === 'down' ? ('down' as const) : ('member' as const) }
    : roleOf(snapshot.stale ? { ...machine, isLeader: false } : machine, node);
  const condition = hostCondition(snapshot, machine);
  return {
    ...role,
    hasTimer: raft?.role === 'follower' && raft.electionTimeout > 0,
    notes: [
      ...(raft ? raftNotes(raft, machine.name, snapshot.now).map(ofKind('raft')) : []),
      ...(isStaleLeader && !hasSuccessor ? [staleLeaderNote()] : []),
      ...membershipNotes(
        machine,
        node && isCountdownIdle(node, snapshot) ? { ...node, silence: undefined } : node,
        snapshot,
      ),
      ...(role.tone === 'laptop' && snapshot.machines.length === 1 ? [laptopNote()] : []),
      ...(machine.power && condition ? [conditionNote(condition)] : []),
      ...(machine.power ? faultNotes(machine) : []),
      ...labelNotes(node).map(ofKind('plate')),
    ],
    // A node that is Down gets no task, however much room it has.
    meters: node?.state === 'down' ? [] : metersOf(machine, snapshot),
  };
}

/** Fills in the notes' countdowns, for a view that does not follow the clock between snapshots. */
export function notesWithCountdowns(
  notes: readonly StatusNote[],
  machine: MachineView,
  node: NodeView | undefined,
  now: Micros,
): StatusNote[] {
  const timers = { down: downTimer(node, now), election: electionTimer(machine, now) };
  return notes.map((note) =>
    note.countdown ? { ...note, text: countdownText(note.countdown, timers[note.countdown]?.left ?? 0) } : note,
  );
}

const ofKind =
  (kind: StatusNote['kind']) =>
  (note: StatusNote): StatusNote => ({ ...note, kind });

function metersOf(machine: MachineView, { tasks }: Snapshot): Meter[] {
  return reservationsOf(machine, tasks)
    .filter(({ reserved }) => reserved > 0)
    .map(meterOf);
}

export const meterOf = (reservation: Reservation): Meter => ({
  label: `${reservation.resource === 'cpu' ? 'CPU' : 'RAM'} ${percentText(reservation)}`,
  amounts: `${reservedName(reservation.resource)}: ${shareText(reservation)}`,
  share: Math.min(1, reservation.reserved / reservation.capacity),
  isNearlyFull: isNearlyFull(reservation),
});

function roleOf(machine: MachineView, node: NodeView | undefined): Pick<NodeStatus, 'role' | 'tone'> {
  if (!machine.power) return { role: conditionNote('off').text, tone: 'failed' };
  if (machine.daemon === 'stopped') return { role: t`Daemon stopped`, tone: 'failed' };
  if (machine.daemon === 'starting') return { role: t`Daemon starting`, tone: 'outside' };
  if (machine.swarm === 'inactive' && node) return { role: t`Left the swarm`, tone: 'failed' };
  if (machine.swarm === 'inactive' && isLaptop(machine)) return { role: t`Your computer`, tone: 'laptop' };
  if (machine.swarm === 'inactive') return { role: t`Not in a swarm`, tone: 'outside' };
  if (machine.swarm === 'locked') return { role: t`Locked`, tone: 'failed' };
  if (machine.swarm === 'error') return { role: t`Swarm error`, tone: 'failed' };
  if (machine.isLeader || machine.raft?.role === 'leader') return { role: t`Leader`, tone: 'leader' };
  if (machine.raft?.role === 'candidate')
    return { role: machine.raft.preCandidate ? t`Pre-candidate` : t`Candidate`, tone: 'candidate' };
  const role = machine.role ?? (machine.nodeId === null ? undefined : node?.role);
  if (!role) return { role: t`Joining`, tone: 'outside' };
  const isDown = node?.state === 'down' && !hasLeft(machine, node.id);
  let tone: NodeTone;
  if (isDown) tone = hostFacts(machine).isOn === 'unknown' ? 'failed' : 'down';
  else tone = isInDoubt(machine, node) ? 'unreachable' : 'member';
  // Calls a demoted host a worker, although it keeps a manager's certificate until a leader issues another.
  const isDemoted = !machine.raft && node?.id === machine.nodeId && node.role === 'worker';
  return { role: role === 'manager' && !isDemoted ? t`Manager` : t`Worker`, tone };
}

function staleLeaderNote(): StatusNote {
  const hint = t`It still believes that it leads, but gets no answer from a majority of the managers.`;
  return { text: t`Cannot commit`, short: t`No quorum`, tone: 'danger', hint };
}

function laptopNote(): StatusNote {
  const command = 'docker-machine create';
  return { text: t`Run ${command} here to make machines for a swarm.`, tone: 'plain', kind: 'plate' };
}

function votesNote(votes: number, needed: number): StatusNote {
  const text = plural(votes, { one: `# vote, needs ${needed}`, other: `# votes, needs ${needed}` });
  const hint = t`A candidate needs the votes of a majority of all managers, including its own.`;
  return { text, short: plural(votes, { one: '# vote', other: '# votes' }), tone: 'accent', hint };
}

function raftNotes(raft: RaftView, host: string, now: Micros): StatusNote[] {
  if (raft.role === 'candidate') {
    // Adds its own vote, which `votesGranted` lists only once it is on the disk.
    const votes = new Set([host, ...raft.votesGranted]).size;
    return [votesNote(votes, majorityOf(raft.members.length))];
  }
  if (raft.role === 'leader') return [];
  if (now - raft.electionTimerStarted < raft.electionTimeoutBase * OVERDUE_FRACTION) {
    const candidate = raft.leader === null && raft.votedFor !== host && raft.votedFor;
    return candidate ? [{ text: t`Voted for ${candidate}`, short: t`Voted`, tone: 'accent' }] : [];
  }
  const hint = t`It gets no heartbeat from a leader. When its election timer runs out, it becomes a candidate.`;
  return [{ text: countdownText('election', WIDEST_COUNTDOWN.election), tone: 'accent', countdown: 'election', hint }];
}

/** Reports what the managers have recorded about the node. */
function membershipNotes(machine: MachineView, node: NodeView | undefined, snapshot: Snapshot): StatusNote[] {
  if (node && hasLeft(machine, node.id)) return formerNodeNotes(machine, node);
  if (machine.swarm === 'inactive' && machine.power)
    return [{ text: machine.address, tone: 'plain', kind: 'plate', hint: t`Its IP address` }];
  if (!node) {
    const hint = t`The managers of the swarm that is shown have no record of this node.`;
    // A removed node that has restarted keeps its certificate, and never gets a session.
    const isRefused = machine.swarm === 'pending' && machine.role !== null && snapshot.nodes.length > 0;
    return isRefused || isUnlistedHost(machine, node, snapshot)
      ? [{ text: t`Not in this swarm`, tone: 'plain', hint }]
      : [];
  }
  const notes = livenessNotes(machine, node, snapshot).map(ofKind('record'));
  if (cached(rejoinedByNodes, snapshot.nodes, rejoinedHosts).has(machine.name)) {
    const hint = t`It left and joined again as a new node. The old node and its tasks stay listed until docker node rm removes it.`;
    notes.push({ text: t`Rejoined with a new ID`, tone: 'plain', hint });
  }
  if (node.availability === 'drain') notes.push(conditionNote('drained'));
  if (node.availability === 'pause')
    notes.push({ text: 'Pause', tone: 'accent', hint: t`It keeps its tasks, but gets no new ones.` });
  if (snapshot.quorum && !node.becomes && !node.manager && machine.role === 'manager' && node.role === 'manager') {
    const hint = t`It has a manager's certificate but no vote, so docker node ls shows no manager status for it.`;
    notes.push({ text: t`Not in the Raft group`, tone: 'plain', hint });
  }
  if (node.becomes)
    notes.push({ text: node.becomes === 'manager' ? t`Being promoted` : t`Being demoted`, tone: 'accent' });
  return notes;
}

const rejoinedByNodes = new WeakMap<readonly NodeView[], Set<string>>();

/** Returns the hosts that have more than one node. Callers cache it, because there can be a thousand nodes. */
function rejoinedHosts(nodes: readonly NodeView[]): Set<string> {
  const seen = new Set<string>();
  const rejoined = new Set<string>();
  for (const { machine } of nodes) (seen.has(machine) ? rejoined : seen).add(machine);
  return rejoined;
}

/** Returns the notes for a node that has left. The managers are not told, so they treat it as failed. */
function formerNodeNotes(machine: MachineView, node: NodeView): StatusNote[] {
  const hint = t`The managers are not told when a node leaves. They mark it Down, and list it until docker node rm removes it.`;
  const left: StatusNote[] = machine.swarm === 'inactive' ? [] : [{ text: t`Left this swarm`, tone: 'danger', hint }];
  if (node.state === 'down') return [...left, { ...downNote(), hint }];
  if (node.silence) return [...left, downCountdown()];
  return node.state === 'ready'
    ? [...left, { text: t`Still listed as Ready`, tone: 'plain', kind: 'record', hint }]
    : left;
}

const downNote = (): StatusNote => ({ ...conditionNote('down'), short: nodeStateText('down'), kind: 'record' });

function downCountdown(): StatusNote {
  const hint = t`The leader gets no heartbeat from it, and marks it Down when this time is up.`;
  return { text: countdownText('down', WIDEST_COUNTDOWN.down), tone: 'danger', countdown: 'down', hint };
}

function reconnectingNote(): StatusNote {
  const hint = t`Every node must register with a new leader. Until then, docker node ls lists it as Unknown.`;
  return { text: t`Unknown: reconnecting`, short: t`Reconnecting`, tone: 'plain', hint };
}

/** A new leader sets every node to Unknown until it registers again, which a healthy node does within seconds. */
export const isReconnecting = (machine: MachineView, node: NodeView, snapshot: Snapshot): boolean =>
  (node.state === 'unknown' || node.state === 'disconnected') &&
  isAlive(machine) &&
  !isOutOfContact(machine, snapshot) &&
  !snapshot.findings?.some(({ code, subject }) => code === 'node-silent' && subject.id === node.id);

function livenessNotes(machine: MachineView, node: NodeView, snapshot: Snapshot): StatusNote[] {
  if (node.state === 'down') return [downNote()];
  if (machine.isLeader) return [];
  if (isInDoubt(machine, node)) {
    const text = node.manager?.reachability === 'unreachable' ? t`Unreachable` : nodeStateText(node.state);
    const hint = t`The leader has no contact with it, so its tasks may have stopped. After an election, this is normal for a few seconds.`;
    return [{ text, tone: 'danger', hint }];
  }
  if (isReconnecting(machine, node, snapshot)) return [reconnectingNote()];
  if (node.silence) return [downCountdown()];
  const isMissing = node.state === 'unknown' && isAlive(machine) && isOutOfContact(machine, snapshot);
  return isMissing ? [{ text: t`Unknown: no contact`, short: nodeStateText('unknown'), tone: 'danger' }] : [];
}

function faultNotes({ troubles = {}, closedPorts, filteredPorts = [], dropsReplies }: MachineView): StatusNote[] {
  const { paused, diskFull, diskSync, clockRate, clockOffset = 0 } = troubles;
  const listed = (all: readonly ClosedPort[]): string =>
    all.map(({ port, protocol }) => `${port}/${protocol}`).join(', ');
  const ports = listed(closedPorts);
  const filtered = listed(filteredPorts.filter(({ hosts }) => hosts.length > 0));
  const span = spanText(Math.abs(clockOffset) * 1e6);
  const faults = [
    paused && t`Daemon frozen`,
    diskFull && t`Disk full`,
    diskSync && t`Slow disk: ${diskSync} ms`,
    clockRate && t`Clock speed ×${clockRate}`,
    Math.abs(clockOffset) >= 1 && (clockOffset > 0 ? t`Clock ${span} ahead` : t`Clock ${span} behind`),
    ports && t`Blocked: ${ports}`,
    filtered && t`Partly blocked: ${filtered}`,
    dropsReplies && t`Drops replies`,
  ];
  return faults.flatMap((text) => (text ? [{ text, tone: 'danger' }] : []));
}

/** Names the node's labels, because constraints and placement preferences select by them. */
function labelNotes(node: NodeView | undefined): StatusNote[] {
  const labels = Object.entries(node?.labels ?? {})
    .map(([key, value]) => (value ? `${key}=${value}` : key))
    .sort();
  const note = (text: string, hint: string): StatusNote => ({ text, tone: 'plain', icon: 'label', hint });
  const named = labels.length > LABEL_LINES ? labels.slice(0, LABEL_LINES - 1) : labels;
  const others = labels.slice(named.length);
  const notes: StatusNote[] = named.map((label) => ({
    ...note(label, t`Node label ${label}. Constraints can select nodes by it. Click to frame the nodes by this label.`),
    labelKey: label.split('=')[0],
  }));
  if (others.length > 0)
    notes.push(note(plural(others.length, { one: '# more label', other: '# more labels' }), others.join(', ')));
  return notes;
}

export const secondsText = (left: Micros): string => duration(Math.ceil(Math.max(0, left) / 1e6));

const countdownText = (countdown: Countdown, left: Micros): string => countdownWith(countdown, secondsText(left));

export function countdownWith(countdown: Countdown, time: string): string {
  return countdown === 'down' ? t`Marked Down in ${time}` : t`Election in ${time}`;
}
