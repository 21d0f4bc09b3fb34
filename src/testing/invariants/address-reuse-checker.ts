/**
 * N1: addresses rest. Whoever still has an old answer of a name, or an old neighbour in its tables, must not reach somebody else there: one
 * that was given back is given again only when all others of its network have had their turn. Each new leader begins anew.
 * Source: `moby: daemon/libnetwork/ipam` (serial allocation).
 */
import type { Network } from '../../engine/store/objects.ts';
import { holdings, placesOf } from './address-checker.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { numberOf } from './placement-rules.ts';
import { Violation } from './violation.ts';

/** An allocation that fails half-way skips an address: on small networks the turn comes round soon, on others not after so few. */
const FEW = 100;
const AT_ONCE = 5;

export class ReuseChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private term = 0;
  /** Addresses that somebody had in this term, by network; and those of them that were given in it. */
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
        // The latest is the last.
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

  /** Are there addresses that nobody had in this term. */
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
