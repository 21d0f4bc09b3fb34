/**
 * A stream is a held connection that carries bytes, as a program's socket does. What the client writes at once is a request,
 * the server's next write is its answer, and further writes are pushed. So a stream is drawn and traced like any other flow.
 *
 * Simplified: the client's next bytes wait for that answer, much as Nagle's algorithm makes them wait for an acknowledgement.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { Probes } from '../../runtime/sockets.ts';
import type { FabricState, Flow, Transit } from './flow-state.ts';

export type Side = 'client' | 'server';

/** One end's keep-alive. `lost` counts the probes without an answer since the stream fell silent. */
interface Probing extends Required<Probes> {
  lost: number;
  silentSince: Micros;
  timer: number;
}

/** For each direction, the number of packets that were sent, and of those that were passed on. */
export interface StreamState {
  readonly sent: Record<Transit['way'], number>;
  readonly passed: Record<Transit['way'], number>;
  /** The packets that have overtaken a lost one. */
  early: Transit[];
  /** When a packet or a probe last reached either end. */
  heardAt: Micros;
  readonly probing: Partial<Record<Side, Probing>>;
}

export const newStream = (): StreamState => ({
  sent: { out: 0, back: 0 },
  passed: { out: 0, back: 0 },
  early: [],
  heardAt: 0,
  probing: {},
});

/** Numbers a packet of an established stream. */
export function numberPacket({ stream, connectedAfter }: Flow, transit: Transit): void {
  if (stream && connectedAfter !== null) transit.sequence = stream.sent[transit.way]++;
}

/** Discards what a server has sent and will not send again, so that a later reset need not wait for it. */
export function discardUnsent({ transits }: FabricState, { id, stream }: Flow): void {
  for (const transit of transits.values())
    if (transit.flow === id && transit.way === 'back') transits.delete(transit.id);
  if (!stream) return;
  stream.passed.back = stream.sent.back;
  stream.early = stream.early.filter(({ way }) => way === 'out');
}

/** Takes a packet that has reached its end, and returns those that the program gets now, in the order of their sending. */
export function inOrder({ stream }: Flow, transit: Transit): Transit[] {
  if (!stream || transit.sequence === undefined) return [transit];
  const { way } = transit;
  const isNext = (one: Transit): boolean => one.way === way && one.sequence === stream.passed[way];
  const due: Transit[] = [];
  stream.early.push(transit);
  for (let at = stream.early.findIndex(isNext); at >= 0; at = stream.early.findIndex(isNext)) {
    due.push(...stream.early.splice(at, 1));
    stream.passed[way]++;
  }
  return due;
}
