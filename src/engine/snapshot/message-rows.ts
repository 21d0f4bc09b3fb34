/** The rows of the messages in flight and of the links that have a fault. */
import { type RaftFields, raftMessageType } from '../../protocol/raft-messages.ts';
import type { LinkView, MessageView } from '../../protocol/snapshot.ts';
import type { Envelope, Hardware } from '../hardware/hardware.ts';
import { isPending } from '../hardware/held-messages.ts';
import { entryView } from '../manager/describe-entry.ts';
import type { Assignments, CertificateRequest } from '../manager/messages.ts';
import type { Message } from '../raft/types.ts';
import { TaskState } from '../store/objects.ts';

export function messageViews(hardware: Hardware): MessageView[] {
  const views: MessageView[] = [];
  for (const envelope of hardware.state.inFlight.values())
    if (envelope.from !== envelope.to && !envelope.quiet)
      views.push(Object.assign(messageView(envelope), isPending(envelope) && { isPending: true }));
  return views;
}

/** A message as the page shows it. */
export function messageView(envelope: Envelope): MessageView {
  const { id, from, to, departs, arrives, kind, label, dropped } = envelope;
  return {
    id,
    from,
    to,
    departs,
    arrives,
    kind: kind.startsWith('relay.') ? kind.slice('relay.'.length) : kind,
    ...label,
    ...(raftMessageType(kind) && { raft: raftFields((envelope.payload as { message: Message }).message) }),
    ...(OF_AGENTS.test(kind) && agentFields(envelope)),
    ...(dropped && { dropped }),
  };
}

const ENTRIES_SHOWN = 4;

function raftFields(message: Message): RaftFields {
  switch (message.type) {
    case 'vote-request':
    case 'pre-vote-request':
      return { last: { index: message.lastIndex, term: message.lastTerm } };
    case 'snapshot':
      return { last: { index: message.snapshot.index, term: message.snapshot.term } };
    case 'append': {
      const entries = message.entries.slice(-ENTRIES_SHOWN).map((entry) => entryView(entry, () => null));
      return { previous: { index: message.prevIndex, term: message.prevTerm }, entries, commit: message.commit };
    }
    case 'append-reply':
      return { index: message.index };
    case 'heartbeat':
      return { commit: message.commit };
    default:
      return {};
  }
}

const OF_AGENTS = /ca\.re(quest|ply)$|dispatcher\.(session|heartbeat|assignments)$/;

function agentFields({ kind, payload }: Envelope): Partial<MessageView> {
  const relayed = kind.startsWith('relay.') ? (payload as { to: string; payload: unknown }) : null;
  const { origin, via, joinRequest, changes } = (relayed?.payload ?? payload) as Partial<
    CertificateRequest & Assignments
  >;
  const agent = relayed?.to ?? (via && origin);
  return { ...(agent && { agent }), ...(joinRequest && { isJoin: true }), ...(changes && assignedTasks(changes)) };
}

function assignedTasks(changes: Assignments['changes']): Pick<MessageView, 'newTasks' | 'stoppedTasks' | 'secrets'> {
  const newTasks: string[] = [];
  const stoppedTasks: string[] = [];
  const secrets: string[] = [];
  for (const change of changes) {
    if ('secret' in change) secrets.push(change.secret.spec.annotations.name);
    if (!('task' in change) || change.task.status.state > TaskState.running) continue;
    const { id, status, desiredState } = change.task;
    if (desiredState >= TaskState.shutdown) stoppedTasks.push(id);
    else if (status.state === TaskState.assigned) newTasks.push(id);
  }
  return { newTasks, stoppedTasks, ...(secrets.length > 0 && { secrets }) };
}

export function linkViews(hardware: Hardware): LinkView[] {
  const views: LinkView[] = [];
  for (const { from, to, link } of hardware.changedLinks()) {
    const { cut, clogged, delay, jitter, loss } = link;
    views.push({ from, to, cut, clogged, delayMs: delay / 1000, jitterMs: jitter / 1000, loss });
  }
  return views;
}
