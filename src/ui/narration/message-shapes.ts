/**
 * Gives each kind of message a shape, so that hue alone never tells them apart. Raft's own messages are ballots (votes), dots (heartbeats), envelopes
 * (entries), half-discs (replies), crates (snapshots) and triangles (forwarded writes); messages between agents and managers
 * have shapes of their own. Everything here is data; `draw-message.ts` draws it.
 */
import type { MessageView } from '../../protocol/snapshot.ts';

export type MessageForm =
  | 'ballot'
  | 'beat'
  | 'envelope'
  | 'half-disc'
  | 'crate'
  | 'triangle'
  | 'dot'
  | 'slip'
  | 'flag'
  | 'key'
  | 'chevron';

export interface MessageShape {
  form: MessageForm;
  /** Side or diameter in pixels at natural size. */
  size: number;
  filled: boolean;
  /** Short text in the shape: number of entries. */
  text: string;
  /** The result of a reply; null for a request. */
  answer: 'yes' | 'no' | null;
  /** True for Raft messages, which take the hue of their term. */
  raft: boolean;
  /** Heartbeats and their replies are drawn pale. */
  quiet: boolean;
}

type Row = [form: MessageForm, size: number, filled: boolean];

const table: Record<string, Row> = {
  'raft.vote-request': ['ballot', 15, true],
  'raft.pre-vote-request': ['ballot', 15, false],
  'raft.vote-reply': ['half-disc', 17, true],
  'raft.pre-vote-reply': ['half-disc', 17, false],
  'raft.heartbeat': ['beat', 8, false],
  'raft.heartbeat-reply': ['half-disc', 9, false],
  'raft.append': ['envelope', 20, true],
  'raft.append-reply': ['half-disc', 13, true],
  'raft.snapshot': ['crate', 17, true],
  'raft.snapshot-reply': ['half-disc', 13, true],
  'raft.timeout-now': ['chevron', 13, true],
  'raft.forward': ['triangle', 14, true],
  'raft.forward-reply': ['half-disc', 12, true],
  'dispatcher.session': ['key', 11, false],
  'dispatcher.session-reply': ['half-disc', 10, false],
  'dispatcher.heartbeat': ['dot', 5, true],
  'dispatcher.heartbeat-reply': ['dot', 4, false],
  'dispatcher.assignments': ['slip', 14, true],
  'dispatcher.status': ['flag', 12, true],
  'dispatcher.status-reply': ['half-disc', 9, false],
  'control.request': ['triangle', 12, false],
  'control.reply': ['half-disc', 11, false],
  'ca.request': ['key', 11, true],
  'ca.reply': ['half-disc', 11, false],
};

const shapes = new Map<string, MessageShape>();

/**
 * Returns a message's shape; messages that look alike share one object. A kind not in the table gets the shape of its family, so that
 * nothing is invisible.
 */
export function shapeOf(message: Pick<MessageView, 'kind' | 'note' | 'ok'>): MessageShape {
  const count = message.kind === 'raft.append' ? entryCount(message.note) : '';
  const key = `${message.kind} ${message.ok} ${count}`;
  let shape = shapes.get(key);
  if (!shape) {
    shape = makeShape(message.kind, message.ok, count);
    shapes.set(key, shape);
  }
  return shape;
}

function makeShape(kind: string, ok: boolean | undefined, count: string): MessageShape {
  const isReply = kind.endsWith('reply') || kind.endsWith('response');
  const row: Row = table[kind] ?? [isReply ? 'half-disc' : 'dot', isReply ? 10 : 7, true];
  const [form, size, filled] = row;
  return {
    form,
    size,
    filled,
    text: count,
    answer: form === 'half-disc' && ok !== undefined ? (ok ? 'yes' : 'no') : null,
    raft: kind.startsWith('raft.'),
    quiet: kind.includes('heartbeat'),
  };
}

/** Returns the number of entries, which is the first number in the note. */
function entryCount(note: string | undefined): string {
  return /\d+/.exec(note ?? '')?.[0] ?? '';
}
