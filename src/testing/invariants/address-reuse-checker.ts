/**
 * N1: addresses are not reused early, so a stale DNS answer or neighbour entry does not lead to another container. A
 * released address is allocated again only after all others in its network have been used. Each new leader starts over.
 * Source: `moby: daemon/libnetwork/ipam` (serial allocation).
 */
import type { Network } from '../../engine/store/objects.ts';
import { holdings, placesOf } from './address-checker.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { numberOf } from './placement-rules.ts';
import { Violation } from './violation.ts';

/**
 * An allocation that fails halfway skips an address, so small networks wrap around early. Larger ones must not wrap
 * within this many addresses.
 */
const FEW = 100;
const AT_ONCE = 5;

export class ReuseChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private term = 0;
  /**
   * Addresses in use at some time in this term, by network. The next field has those that were allocated in this term.
   */
  private had = new Map<string, Set<number>>();
  private given = new Map<string, Set<number>>();

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  before({ term, writer, changes }: CommittedEntry): void {
    if (term !== this.term) this.begins(term);
    for (const { action, object, old } of changes) {
      if (action === 'remove') continue;
      const before = old ? holdings(old) : [];
      for (const [network, address] of holdings(object)) {
        if (before.some((held) => held[0] === network && held[1] === address)) continue;
        const place = numberOf(address);
        if (writer === 'allocator') this.check(network, place, address);
        into(this.had, network).add(place);
        const given = into(this.given, network);
        // Keep the most recent allocation last.
        given.delete(place);
        given.add(place);
      }
    }
  }

  private begins(term: number): void {
    this.term = term;
    this.had = new Map();
    this.given = new Map();
    const { network, node, service, task } = this.history.tables;
    for (const table of [network, node, service, task])
      for (const object of table.values())
        for (const [id, address] of holdings(object)) into(this.had, id).add(numberOf(address));
  }

  private check(id: string, place: number, address: string): void {
    const network = this.history.tables.network.get(id);
    const latest = [...(this.given.get(id) ?? [])].slice(-AT_ONCE);
    if (network && latest.includes(place) && this.isUntouched(network))
      throw new Violation(
        'N1 addresses rest',
        `${address} on ${network.spec.annotations.name} was just given back, and is given again, though others are free`,
      );
  }

  /** Returns true if the network has addresses that were never used in this term. */
  private isUntouched(network: Network): boolean {
    const had = this.had.get(network.id);
    return placesOf(network).some(([first, last]) => {
      if (last - first < FEW) return false;
      for (let place = first; place <= last; place++) if (!had?.has(place)) return true;
      return false;
    });
  }
}

function into(map: Map<string, Set<number>>, network: string): Set<number> {
  let places = map.get(network);
  if (!places) map.set(network, (places = new Set()));
  return places;
}
