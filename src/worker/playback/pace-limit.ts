/** Reads from a snapshot what would be over in a millisecond, and how slowly time must run for it to be seen. */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';
import { type Highlight, isOfLog, isOfSession, type ShownMessages } from '../../protocol/highlight.ts';
import type { FlowView } from '../../protocol/network-view.ts';
import { reachabilityOf } from '../../protocol/reachability.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/**
 * The highest rate for each reason. A packet takes 10 us between two stages of a node and about 300 us on a wire, which
 * become a fifth and half of a second. The rate for a highlight follows from how long it lasts; this is its upper bound.
 * `change` is the switch that governs the reason, and `words` complete "Slow motion: ...". Those that are `relative`
 * shorten with the chosen speed.
 */
export const REASONS = {
  leaderless: { rate: 1, change: 'elections', words: t`no leader` },
  voting: { rate: 0.5, change: 'elections', words: t`election` },
  'raft message': { rate: 1, change: 'elections', words: t`message`, relative: true },
  'session message': { rate: 1, change: 'scheduling', words: t`message`, relative: true },
  deciding: { rate: 1, change: 'scheduling', words: t`scheduling`, relative: true },
  'packet in a room': { rate: 0.000_05, change: 'packets', words: t`packet` },
  'packet on a wire': { rate: 0.000_6, change: 'packets', words: t`packet` },
  'packet on a long wire': { rate: 0.02, change: 'packets', words: t`packet` },
} as const;

/** The activity in the swarm that limits the rate. */
export type PaceReason = keyof typeof REASONS;

/** A reason and the highest rate that it allows. */
export interface Limit {
  mood: PaceReason;
  rate: number;
  highlight?: Highlight;
}

export const limitOf = (mood: PaceReason): Limit => ({ mood, rate: REASONS[mood].rate });

/** A highlight is on screen for at least this long. */
const SCREEN_MS = { task: 1600, other: 1250 } as const;

/** Without a quorum or during a hold no election succeeds by itself, so a missing leader is no reason to slow down. */
export function limitsIn(
  snapshot: Pick<Snapshot, 'now' | 'machines' | 'quorum' | 'links' | 'highlights' | 'network' | 'raftHold'>,
  { watchPackets, shownMessages }: { watchPackets: boolean; shownMessages: ShownMessages },
): Limit[] {
  const { leader, hasQuorum } = reachabilityOf(snapshot);
  const isElecting = leader === null && hasQuorum && !snapshot.raftHold;
  const isShown = ({ topic }: Highlight): boolean =>
    isOfSession(topic) ? shownMessages === 'sessions' && leader !== null : !isOfLog(topic) || shownMessages === 'raft';
  return [
    ...(isElecting ? [limitOf('leaderless')] : []),
    ...(snapshot.highlights ?? []).filter(isShown).map((highlight) => limitFor(highlight, isElecting)),
    ...(watchPackets ? packetReasons(snapshot).map(limitOf) : []),
  ];
}

function limitFor(highlight: Highlight, isElecting: boolean): Limit {
  const { topic, from, until, share } = highlight;
  const isOfTask = topic === 'decision' || topic === 'assignment';
  const ofRaft = topic === 'vote' && isElecting ? 'voting' : 'raft message';
  const mood = isOfTask ? 'deciding' : isOfSession(topic) ? 'session message' : ofRaft;
  const rate = (until - from) / share / (SCREEN_MS[isOfTask ? 'task' : 'other'] * 1000);
  return { mood, rate: Math.min(REASONS[mood].rate, rate), highlight };
}

/** A packet that stays in one place for longer is waiting for a retry or a timeout. */
const ROOM_TIME: Micros = 25;
const WIRE_TIME: Micros = 1_500;
const LONG_WIRE_TIME: Micros = 200_000;
/** More packets than this are not followed one by one. */
const CROWD = 6;

function packetReasons({ now, network }: Pick<Snapshot, 'now' | 'network'>): PaceReason[] {
  const moving =
    network?.flows.filter(({ state }) => state === 'resolving' || state === 'out' || state === 'back') ?? [];
  return moving.length > CROWD ? [] : moving.flatMap((flow) => reasonOfFlow(flow, now) ?? []);
}

function reasonOfFlow({ hops, openedAt }: FlowView, now: Micros): PaceReason | null {
  const last = hops.at(-1);
  const age = now - (last?.at ?? openedAt);
  if (last?.room !== 'wire' || last.result !== 'passed') return age <= ROOM_TIME ? 'packet in a room' : null;
  if (age <= WIRE_TIME) return 'packet on a wire';
  return age <= LONG_WIRE_TIME ? 'packet on a long wire' : null;
}
