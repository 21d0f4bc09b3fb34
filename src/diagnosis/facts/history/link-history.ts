/** Remembers the faults of the links between hosts, to answer since when a link is cut or degraded. */
import type { EventId, TraceEvent } from '../../../protocol/events.ts';
import { appendBounded, type EventRef, earliest, refOf } from './event-ref.ts';

interface LinkFault extends EventRef {
  cuts: boolean;
  touches(from: string, to: string): boolean;
}

/** Below this delay, a link behaves like a local network. */
export const SLOW_FROM_MS = 50;

const MAX_FAULTS = 256;

export class LinkHistory {
  readonly #faults: LinkFault[] = [];
  /** The latest fault that restored links. */
  restored: EventRef | null = null;
  /** The latest fault that cut links. */
  lastCut: EventRef | null = null;
  /** The latest fault that slowed, clogged or damaged a link, by pair of machines. */
  readonly #degraded = new Map<string, EventRef>();

  note(event: TraceEvent): void {
    if (event.kind !== 'input.fault') return;
    const fault = event.data;
    const ref = refOf(event);
    if (fault.kind === 'link-cut' || fault.kind === 'link-mend')
      this.#add(ref, fault.kind === 'link-cut', (from, to) => from === fault.from && to === fault.to);
    else if (fault.kind === 'partition') {
      const island = new Set(fault.machines);
      this.#add(ref, true, (from, to) => island.has(from) !== island.has(to));
    } else if (fault.kind === 'links-mend') {
      const machines = new Set(fault.machines);
      this.#add(ref, false, (from, to) => machines.has(from) || machines.has(to));
    } else if (fault.kind === 'link-quality' || fault.kind === 'link-clog')
      this.#degraded.set(pairKey(fault.from, fault.to), ref);
  }

  /** Returns the fault since which two machines could not talk just before an event, or null if they could. */
  cutSince(a: string, b: string, before: EventId = Number.POSITIVE_INFINITY): EventRef | null {
    return earliest([this.#cutSince(a, b, before), this.#cutSince(b, a, before)]);
  }

  /** Returns the latest fault that changed the quality of a link. */
  degradedSince(a: string, b: string): EventRef | null {
    return this.#degraded.get(pairKey(a, b)) ?? null;
  }

  #cutSince(from: string, to: string, before: EventId): EventRef | null {
    let since: EventRef | null = null;
    for (let at = this.#faults.length - 1; at >= 0; at--) {
      const fault = this.#faults[at]!;
      if (fault.id >= before || !fault.touches(from, to)) continue;
      if (!fault.cuts) break;
      since = fault;
    }
    return since && refOf(since);
  }

  #add(ref: EventRef, cuts: boolean, touches: LinkFault['touches']): void {
    appendBounded(this.#faults, { ...ref, cuts, touches }, MAX_FAULTS);
    if (cuts) this.lastCut = ref;
    else this.restored = ref;
  }
}

export const pairKey = (a: string, b: string): string => (a < b ? `${a} ${b}` : `${b} ${a}`);
