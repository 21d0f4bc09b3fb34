/** Decides which messages between nodes the Overview draws, and how. */
import { t } from '@lingui/core/macro';
import type { MessageView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { serviceWithId, taskName, taskWithId } from '../../state/rows.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { dispatcherOf } from './sessions.ts';

/** These travel between the leader and a node's agent. Each is also the name of its drawing. */
const SESSION_KINDS = ['session', 'node-heartbeat', 'assignment', 'certificate'] as const;
export type MessageKind = 'heartbeat' | 'entries' | 'vote' | (typeof SESSION_KINDS)[number];

export const isOnSession = (kind: string): boolean => SESSION_KINDS.some((one) => one === kind);

export interface MessageLook {
  kind: MessageKind;
  label: string;
  /** The message, with the ends between which it is drawn. */
  source: MessageView;
  /** The colour of the service whose task it brings. */
  hueIndex?: number;
}

type Look = Omit<MessageLook, 'source'>;

/** Returns null for messages that the Overview leaves out, such as acknowledgements. */
export function messageLook(message: MessageView, snapshot: Snapshot): MessageLook | null {
  const look = lookOf(message, snapshot);
  const source = look && (isOnSession(look.kind) ? endToEnd(message, dispatcherOf(snapshot)) : message);
  return look && source && { ...look, source };
}

/** A relayed message is drawn once, for its last leg. Leg by leg, a task would seem to come from the follower that relays it. */
function endToEnd(message: MessageView, leader: string | null): MessageView | null {
  const { kind, from, to, agent, dropped } = message;
  if (leader === null) return null;
  if (kind === 'dispatcher.assignments' || kind === 'ca.reply')
    return (agent ?? to) === to || dropped ? { ...message, from: leader, to: agent ?? to } : null;
  return to === leader || dropped ? { ...message, from: agent ?? from, to: leader } : null;
}

function lookOf(message: MessageView, snapshot: Snapshot): Look | null {
  const { kind, ok, note, isJoin, term = 0 } = message;
  switch (kind) {
    case 'raft.heartbeat':
      return { kind: 'heartbeat', label: '' };
    case 'raft.append':
      return note ? { kind: 'entries', label: '' } : null;
    case 'raft.vote-request':
      return { kind: 'vote', label: t`RequestVote, term ${term}` };
    case 'raft.pre-vote-request':
      return { kind: 'vote', label: 'PreVote' };
    case 'raft.vote-reply':
    case 'raft.pre-vote-reply':
      return { kind: 'vote', label: ok ? t`Vote granted` : t`Vote refused` };
    case 'raft.timeout-now':
      return { kind: 'vote', label: 'TimeoutNow' };
    case 'ca.request':
      return isJoin ? { kind: 'session', label: t`Join token` } : { kind: 'certificate', label: t`Renew` };
    case 'ca.reply':
      if (isJoin) return { kind: 'session', label: ok ? t`Certificate` : t`Join refused` };
      return ok ? { kind: 'certificate', label: t`Certificate` } : null;
    case 'dispatcher.session':
      // Each step of a CA rotation makes all nodes register again, which would bury the certificates.
      return snapshot.cluster?.rootRotation ? null : { kind: 'session', label: t`Register` };
    case 'dispatcher.heartbeat':
      return { kind: 'node-heartbeat', label: '' };
    case 'dispatcher.assignments':
      return assignmentLook(message, snapshot);
    default:
      return null;
  }
}

/** Returns a task's name without its stack's prefix. */
export function taskLabel(task: TaskView, snapshot: Snapshot): string {
  const service = serviceWithId(snapshot, task.serviceId);
  return taskName(service ? { ...task, serviceName: withoutStack(service) } : task);
}

function assignmentLook({ newTasks = [], stoppedTasks = [] }: MessageView, snapshot: Snapshot): Look | null {
  const isNew = newTasks.length > 0;
  const ids = isNew ? newTasks : stoppedTasks;
  const first = taskWithId(snapshot, ids[0] ?? null);
  if (!first) return null;
  const service = serviceWithId(snapshot, first.serviceId);
  const name = taskLabel(first, snapshot);
  const task = ids.length > 1 ? `${name} +${ids.length - 1}` : name;
  return isNew
    ? { kind: 'assignment', label: t`new ${task}`, hueIndex: service?.hueIndex }
    : { kind: 'assignment', label: t`stop ${task}` };
}
