/** Decides which messages between nodes are drawn, and how. */

import { t } from '@lingui/core/macro';
import { isIntroduced } from '../../../../diagnosis/words/introduced-terms.ts';
import type { ShownMessages } from '../../../../protocol/highlight.ts';
import { raftMessageType } from '../../../../protocol/raft-messages.ts';
import type { MessageView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { serviceWithId, taskName, taskWithId } from '../../../state/rows.ts';
import { withoutStack } from '../short-names.ts';
import { messageLabel } from './raft-message-label.ts';

/** The messages between the leader and a node's agent. A lesson can request each kind by this name. */
const SESSION_KINDS = ['session', 'node-heartbeat', 'assignment', 'certificate'] as const;
export type MessageKind = 'heartbeat' | 'entries' | 'vote' | (typeof SESSION_KINDS)[number];

export const isSessionMessage = (kind: string): boolean => SESSION_KINDS.some((one) => one === kind);

export interface MessageStyle {
  kind: MessageKind;
  label: string;
  /** The colour of the service whose task it brings. */
  hueIndex?: number;
}

/** Returns null for a message that is left out. Only the Raft view shows acknowledgements. */
export function messageStyle(message: MessageView, snapshot: Snapshot, shown: ShownMessages): MessageStyle | null {
  const { kind, ok, note, term = 0 } = message;
  const type = raftMessageType(kind);
  if (!type) return shown === 'sessions' ? sessionMessageStyle(message, snapshot) : null;
  // The Raft view shows each manager's term throughout.
  const namesTerm = shown === 'raft' || isIntroduced('term');
  if (type === 'vote-request')
    return { kind: 'vote', label: namesTerm ? t`RequestVote, term ${term}` : t`Vote for me` };
  if (type.includes('vote') || type === 'timeout-now') return { kind: 'vote', label: messageLabel(type, ok) };
  if (type === 'heartbeat' || (type === 'heartbeat-reply' && shown === 'raft')) return { kind: 'heartbeat', label: '' };
  if (shown === 'raft') return { kind: 'entries', label: messageLabel(type, ok) };
  // Entries that follow index 0 are the whole log, as sent to a new manager.
  if (message.raft?.previous?.index === 0)
    return { kind: 'entries', label: isIntroduced('log') ? t`Copy of the log` : t`Copy of the state` };
  return type === 'append' && note ? { kind: 'entries', label: '' } : null;
}

function sessionMessageStyle(message: MessageView, snapshot: Snapshot): MessageStyle | null {
  const { kind, ok, isJoin } = message;
  switch (kind) {
    case 'ca.request':
      return isJoin ? { kind: 'session', label: t`Join token` } : { kind: 'certificate', label: t`Renew` };
    case 'ca.reply':
      if (isJoin) return { kind: 'session', label: ok ? t`Certificate` : t`Join refused` };
      return ok ? { kind: 'certificate', label: t`Certificate` } : null;
    case 'dispatcher.session':
      return { kind: 'session', label: t`Register` };
    case 'dispatcher.heartbeat':
      return { kind: 'node-heartbeat', label: '' };
    case 'dispatcher.assignments':
      return assignmentStyle(message, snapshot);
    default:
      return null;
  }
}

/** Returns a task's name without its stack's prefix. */
export function taskLabel(task: TaskView, snapshot: Snapshot): string {
  const service = serviceWithId(snapshot, task.serviceId);
  return taskName(service ? { ...task, serviceName: withoutStack(service) } : task);
}

function assignmentStyle({ newTasks = [], stoppedTasks = [] }: MessageView, snapshot: Snapshot): MessageStyle | null {
  const isNew = newTasks.length > 0;
  const ids = isNew ? newTasks : stoppedTasks;
  const first = taskWithId(snapshot, ids[0] ?? null);
  if (!first) return null;
  const service = serviceWithId(snapshot, first.serviceId);
  const name = taskLabel(first, snapshot);
  const count = ids.length - 1;
  const task = count > 0 ? t`${name} and ${count} more` : name;
  return isNew
    ? { kind: 'assignment', label: t`new ${task}`, hueIndex: service?.hueIndex }
    : { kind: 'assignment', label: t`stop ${task}` };
}
