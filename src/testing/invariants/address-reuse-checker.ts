/**
 * N1: addresses are not reused early, so a stale DNS answer or neighbour entry does not lead to another container. A
 * released address is allocated again only after all others in its network have been used. Each new leader starts over.
 * Source: `moby: daemon/libnetwork/ipam` (serial allocation).
 */
import type { Network } from '../../engine/store/objects.ts';
import { addressesOf, addressRangesOf } from './address-checker.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { numberOf } from './placement-rules.ts';
import { Violation } from './violation.ts';

/**
 * An allocation that fails halfway skips an address, so small networks wrap around early. Larger ones must not wrap
 * within this many addresses.
 */
const SMALL_NETWORK_SIZE = 100;
const AT_ONCE = 5;

export class AddressReuseChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private term = 0;
  /**
   * Addresses in use at some time in this term, by network. The next field has those that were allocated in this term.
   */
  private used = new Map<string, Set<number>>();
  private allocated = new Map<string, Set<number>>();

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  before({ term, writer, changes }: CommittedEntry): void {
    if (term !== this.term) this.startTerm(term);
    for (const { action, object, old } of changes) {
      if (action === 'remove') continue;
      const before = old ? addressesOf(old) : [];
      for (const [network, address] of addressesOf(object)) {
        if (before.some((held) => held[0] === network && held[1] === address)) continue;
        const numeric = numberOf(address);
        if (writer === 'allocator') this.check(network, numeric, address);
        into(this.used, network).add(numeric);
        const given = into(this.allocated, network);
        // Keep the most recent allocation last.
        given.delete(numeric);
        given.add(numeric);
      }
    }
  }

  private startTerm(term: number): void {
    this.term = term;
    this.used = new Map();
    this.allocated = new Map();
    const { network, node, service, task } = this.history.tables;
    for (const table of [network, node, service, task])
      for (const object of table.values())
        for (const [id, address] of addressesOf(object)) into(this.used, id).add(numberOf(address));
  }

  private check(id: string, numeric: number, address: string): void {
    const network = this.history.tables.network.get(id);
    const latest = [...(this.allocated.get(id) ?? [])].slice(-AT_ONCE);
    if (network && latest.includes(numeric) && this.hasUnusedAddresses(network))
      throw new Violation(
        'N1 addresses rest',
        `${address} on ${network.spec.annotations.name} was just given back, and is given again, though others are free`,
      );
  }

  /** Returns true if the network has addresses that were never used in this term. */
  private hasUnusedAddresses(network: Network): boolean {
    const had = this.used.get(network.id);
    return addressRangesOf(network).some(([first, last]) => {
      if (last - first < SMALL_NETWORK_SIZE) return false;
      for (let address = first; address <= last; address++) if (!had?.has(address)) return true;
      return false;
    });
  }
}

function into(map: Map<string, Set<number>>, network: string): Set<number> {
  let places = map.get(network);
  if (!places) map.set(network, (places = new Set()));
  return places;
}
