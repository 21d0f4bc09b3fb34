/**
 * Builds the rows of the message sequence chart. Role changes, commits and votes come from the trace (the event log),
 * so they are complete for any time. The other messages come from the snapshot.
 */

import { voteRefusalText } from '../../../diagnosis/words/reasons.ts';
import type { Micros, TraceEvent } from '../../../protocol/events.ts';
import { type RaftMessageType, raftMessageType } from '../../../protocol/raft-messages.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';
import { SILENT_AFTER } from './managers.ts';

export const isReply = (type: RaftMessageType): boolean => type.endsWith('-reply');

export type Delivery = 'delivered' | 'lost' | 'in-flight';

/** How a manager's lifeline is drawn. */
export type Lifeline = 'follower' | 'candidate' | 'leader' | 'down';

type PlainNote = 'killed' | 'stopped' | 'started' | 'paused' | 'resumed' | 'locked' | 'unlocked' | 'forced';

export type LifelineNote =
  | { type: 'candidate' | 'follower'; term: number; isForced?: boolean }
  | { type: 'leader'; term: number; votes: number; members: number }
  | { type: PlainNote | 'new-key' | 'restored' }
  | { type: 'silence'; seconds: number }
  | { type: 'committed'; first: number; last: number }
  | { type: 'snapshot'; last: number };

interface RowBase {
  key: string;
  at: Micros;
  /** A collapsed row covers the time up to here. */
  until: Micros;
  /** The manager that the note is about, that sent the requests, or that received the replies. */
  node: string;
  lifelines: ReadonlyMap<string, Lifeline>;
}

export interface NoteRow extends RowBase {
  note: LifelineNote;
}

export interface MessageRow extends RowBase {
  type: RaftMessageType;
  term: number | undefined;
  ok: boolean | undefined;
  /** The reason for a denied vote, or the number of entries in a single AppendEntries. */
  detail: string;
  peers: Map<string, Delivery>;
}

export type Row = NoteRow | MessageRow;

interface Message extends Pick<MessageView, 'from' | 'to' | 'term' | 'ok' | 'note'> {
  at: Micros;
  type: RaftMessageType;
  delivery: Delivery;
  arrives?: Micros;
}

type Item = Message | { at: Micros; node: string; change: LifelineNote };

export interface SequenceInput {
  managers: readonly string[];
  events: readonly TraceEvent[];
  messages: Iterable<MessageView>;
  now: Micros;
  /** Merges the repeated messages between two role changes into one row each, and leaves out heartbeat replies. */
  collapse: boolean;
  /** Shows heartbeat replies despite `collapse`. */
  keepsReplies?: boolean;
}

/** Messages that one manager sends within this time are one broadcast. */
const BROADCAST_WINDOW: Micros = 50;

/**
 * Turns the items into rows, in order of time. A change on a manager becomes a note. Messages of the same kind, term
 * and outcome share a row where `canJoin` allows, so one broadcast is one row with several arrows.
 */
export function sequenceRows(input: SequenceInput): Row[] {
  const rows: Row[] = [];
  let lifelines: ReadonlyMap<string, Lifeline> = new Map();
  /** Rows that later items can still join. A role change closes them all. */
  const joinableRows = new Map<string, Row>();
  const add = (key: string, row: Row): void => {
    rows.push(row);
    joinableRows.set(key, row);
  };
  /** Numbers the collapsed rows for their React keys. Their start times shift as old messages are dropped. */
  const counts = new Map<string, number>();
  const starts = input.events.filter(({ kind }) => kind === 'manager.started');
  // The network delivers to a host even if no manager listens there.
  const hasNoListener = ({ to, at, arrives, delivery }: Message): boolean =>
    delivery === 'delivered' &&
    arrives !== undefined &&
    lifelines.get(to) === 'down' &&
    !starts.some((start) => start.machine === to && start.at >= at && start.at <= arrives);
  for (const item of itemsOf(input)) {
    const { at } = item;
    if ('change' in item) {
      const { node, change } = item;
      // Skips the timeout note for a candidate, whose silence spans several timeouts.
      if (change.type === 'silence' && lifelines.get(node) === 'candidate') continue;
      const key = `${change.type} ${node}`;
      const earlier = joinableRows.get(key);
      if (change.type === 'committed' || change.type === 'snapshot') {
        if (input.collapse && earlier && 'note' in earlier && 'last' in earlier.note) {
          // The row names the last entry, so it moves to the time of the newer event.
          rows.splice(rows.lastIndexOf(earlier), 1);
          add(key, { ...earlier, at, until: at, note: { ...earlier.note, last: change.last } });
          continue;
        }
      } else if (change.type !== 'new-key') {
        if (change.type === 'stopped' && lifelines.get(node) === 'down') continue;
        lifelines = new Map(lifelines).set(node, lifelineAfter(change, lifelines.get(node)));
        joinableRows.clear();
      }
      add(key, { key: `${key} ${at}`, at, until: at, node, lifelines, note: change });
      continue;
    }
    if (hasNoListener(item)) item.delivery = 'lost';
    const { type, term, ok, delivery } = item;
    if (input.collapse && !input.keepsReplies && type === 'heartbeat-reply') continue;
    const [node, peer] = isReply(type) ? [item.to, item.from] : [item.from, item.to];
    const detail = ok === false || (type === 'append' && !input.collapse) ? (item.note ?? '') : '';
    const key = `${type} ${node} ${term} ${ok} ${detail}`;
    const earlier = joinableRows.get(key);
    if (earlier && 'peers' in earlier && canJoin(earlier, peer, item, input.collapse)) {
      earlier.until = at;
      earlier.peers.set(peer, delivery);
    } else {
      const peers = new Map([[peer, delivery]]);
      counts.set(key, (counts.get(key) ?? 0) + 1);
      const place = input.collapse ? counts.get(key) : `${peer} ${at}`;
      add(key, { key: `${key} ${place}`, at, until: at, node, lifelines, type, term, ok, detail, peers });
    }
    // Messages after a repair must not join the rows before it, or an answer would stand above its cause.
    if (isRepair(item))
      for (const name of joinableRows.keys()) if (name.startsWith('append')) joinableRows.delete(name);
  }
  return rows;
}

/** The notes that a swarm gets while it is formed. */
const FORMATION_NOTES: readonly LifelineNote['type'][] = ['started', 'candidate', 'leader', 'committed'];

/**
 * Returns the rows from the first message or fault on. A single manager sends no messages, so its rows begin with its
 * start, and its commits count as repeats.
 */
export function recentRows(input: SequenceInput): Row[] {
  const rows = sequenceRows(input);
  if (input.managers.length === 1)
    return rows.filter((row) => !(input.collapse && 'note' in row && row.note.type === 'committed'));
  const first = rows.findIndex((row) => !('note' in row && FORMATION_NOTES.includes(row.note.type)));
  const recent = first < 0 ? [] : rows.slice(first);
  // While nothing else happens, the heartbeats have room for their replies.
  const isQuiet = recent.length === 1 && !input.keepsReplies;
  return isQuiet ? recentRows({ ...input, keepsReplies: true }) : recent;
}

/** Finds the newest message behind each arrow of a row. */
export function messagesOfRow(row: MessageRow, snapshotMessages: Iterable<MessageView>): MessageView[] {
  const byPeer = new Map<string, MessageView>();
  for (const message of snapshotMessages) {
    const { kind, from, to, term, ok, departs } = message;
    const [node, peer] = isReply(row.type) ? [to, from] : [from, to];
    const isAlike = kind === `raft.${row.type}` && term === row.term && ok === row.ok;
    if (!isAlike || node !== row.node || !row.peers.has(peer) || departs > row.until) continue;
    // Prefers an AppendEntries that carries entries to a later one that only announces a commit.
    const rank = ({ raft, departs: at }: MessageView): number =>
      at + (raft?.entries?.length && at >= row.at ? row.until : 0);
    const known = byPeer.get(peer);
    if (!known || rank(message) >= rank(known)) byPeer.set(peer, message);
  }
  return [...byPeer.values()];
}

/** True for a step in repairing a follower's log: a snapshot, or a refused AppendEntries. */
const isRepair = ({ type, ok, delivery }: Message): boolean =>
  delivery === 'delivered' && (type === 'snapshot' || (type === 'append-reply' && !ok));

/** Returns true if a message may be added to a row: as part of its broadcast or, with `collapse`, as a repeat. */
function canJoin(row: MessageRow, peer: string, { at, type, delivery }: Message, collapse: boolean): boolean {
  const before = row.peers.get(peer);
  // Each round of pre-votes stands for a timeout, and has no change of role that would begin a new row.
  if (!collapse || type === 'pre-vote-request')
    return before === undefined && !isReply(type) && at - row.at <= BROADCAST_WINDOW;
  // A link that starts or stops losing messages gets a new row.
  return before === undefined || (before === 'lost') === (delivery === 'lost');
}

function lifelineAfter({ type }: LifelineNote, before: Lifeline = 'follower'): Lifeline {
  if (type === 'candidate' || type === 'leader') return type;
  if (type === 'follower' || type === 'started') return 'follower';
  return type === 'killed' || type === 'stopped' ? 'down' : before;
}

/** Merges both sources in order of time. A vote that is in both is taken from the snapshot. */
function itemsOf({ managers, events, messages, now }: SequenceInput): Item[] {
  const snapshotMessages: Message[] = [];
  for (const { kind, departs, arrives, dropped, from, to, term, ok, note, isPending } of messages) {
    const type = raftMessageType(kind);
    if (!type || departs > now) continue;
    const unlessLost = dropped || isPending || arrives > now ? 'in-flight' : 'delivered';
    const delivery = dropped && dropped.at <= now ? 'lost' : unlessLost;
    // Takes a denied vote from the trace instead, because only that has the reason as a code.
    if (type === 'vote-reply' && !ok && delivery === 'delivered') continue;
    snapshotMessages.push({
      at: departs,
      arrives,
      type,
      from,
      to,
      term,
      ok,
      note: type === 'append' ? note : undefined,
      delivery,
    });
  }
  const keyOf = ({ type, from, to, term }: Message): string => `${type} ${from} ${to} ${term}`;
  const loggedVotes = new Set(snapshotMessages.filter(({ type }) => type.startsWith('vote')).map(keyOf));
  const electionTerms = new Map<string, number>();
  const traced: Item[] = [];
  for (const event of events) {
    traced.push(...silenceBefore(event));
    const item = tracedItem(event, electionTerms);
    if (item && ('change' in item || !loggedVotes.has(keyOf(item)))) traced.push(item);
  }
  const isShown = (item: Item): boolean =>
    'change' in item ? managers.includes(item.node) : managers.includes(item.from) && managers.includes(item.to);
  return [...traced, ...snapshotMessages].filter(isShown).sort((a, b) => a.at - b.at);
}

/**
 * Returns a note for an election that followed a long silence, and else nothing. A manager can also time out while it
 * hears others, such as a candidate that it refuses.
 */
function silenceBefore(event: TraceEvent): Item[] {
  // The silence around a former leader began before its timer did.
  if (event.kind !== 'raft.election.started' || event.data.lastLeader === event.machine) return [];
  const { silentFor, isForced, isHandover } = event.data;
  const change: LifelineNote = { type: 'silence', seconds: Math.round(silentFor) };
  return silentFor * 1e6 > SILENT_AFTER && !isForced && !isHandover
    ? [{ at: event.at, node: event.machine ?? '', change }]
    : [];
}

/** The events whose kind alone decides their note. */
const PLAIN_NOTES: Partial<Record<TraceEvent['kind'], PlainNote>> = {
  'machine.power-off': 'killed',
  'daemon.stopped': 'stopped',
  'manager.failed': 'stopped',
  'manager.removed': 'stopped',
  'manager.started': 'started',
  'daemon.paused': 'paused',
  'daemon.resumed': 'resumed',
  'swarm.locked': 'locked',
  'swarm.unlock': 'unlocked',
  'swarm.force-new-cluster': 'forced',
};

/** Converts an event. `electionTerms` holds each manager's latest term, which the event of a lost request lacks. */
function tracedItem(event: TraceEvent, electionTerms: Map<string, number>): Item | null {
  const { at, machine: node = '' } = event;
  const note = (change: LifelineNote): Item => ({ at, node, change });
  switch (event.kind) {
    case 'raft.election.started':
      electionTerms.set(node, event.data.term);
      return note({ type: 'candidate', term: event.data.term, isForced: event.data.isForced });
    case 'raft.leader': {
      const { term, votes, members } = event.data;
      return note({ type: 'leader', term, votes: votes.length, members });
    }
    case 'raft.stepped-down':
      return note({ type: 'follower', term: event.data.term });
    case 'store.commit':
      return note({ type: 'committed', first: event.data.index, last: event.data.index });
    case 'raft.snapshot':
      return note({ type: 'snapshot', last: event.data.index });
    case 'manager.unlock-key':
      return event.data.locks ? note({ type: 'new-key' }) : null;
    case 'disk.swarm-restored':
      return event.data.part === 'raft' ? note({ type: 'restored' }) : null;
    case 'raft.vote.asked': {
      const { candidate, term } = event.data;
      return { at, type: 'vote-request', from: candidate, to: node, term, delivery: 'delivered' };
    }
    case 'raft.vote': {
      const { voter, term, granted, reasonCode } = event.data;
      const refusal = reasonCode ? voteRefusalText(reasonCode) : undefined;
      return { at, type: 'vote-reply', from: voter, to: node, term, ok: granted, note: refusal, delivery: 'delivered' };
    }
    case 'net.dropped':
      if (event.data.message !== 'raft.vote-request') return null;
      return {
        at,
        type: 'vote-request',
        from: node,
        to: event.data.to,
        term: electionTerms.get(node),
        delivery: 'lost',
      };
    default: {
      const type = PLAIN_NOTES[event.kind];
      return type ? note({ type }) : null;
    }
  }
}
