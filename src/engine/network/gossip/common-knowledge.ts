/**
 * Facts about all nodes of a roster, side by side. A node asks about its peers before every packet, and with a thousand
 * nodes a peer's own state is rarely in the processor's cache.
 *
 * This is no part of the state. A missing fact says nothing, so a restored simulation can begin without any.
 */
import { cached } from '../../../lib/cached.ts';
import type { MachineHardware } from '../../hardware/hardware.ts';
import type { TableEntry } from './messages.ts';

/** One bit for each position in the roster. */
export type Holders = number[];

export class CommonKnowledge<Node> {
  /** These three are by position in the roster. */
  readonly nodes: Node[] = [];
  readonly machines: MachineHardware[] = [];
  /** The key that a node both encrypts and decrypts with. Null if there is none, or if its daemon has stopped since. */
  readonly keys: (number | null)[] = [];
  private holders = new WeakMap<TableEntry, Holders>();

  /** The nodes that are known to have this row, or a newer version of it. */
  holdersOf(row: TableEntry): Holders {
    return cached(this.holders, row, nobody);
  }

  /** Must be called when a node of the roster loses a row. */
  forgetHolders(): void {
    this.holders = new WeakMap();
  }
}

function nobody(): Holders {
  return [];
}

export function isHolder(holders: Holders, position: number): boolean {
  return position >> 5 < holders.length && (holders[position >> 5]! & (1 << (position & 31))) !== 0;
}

export function addHolder(holders: Holders, position: number): void {
  while (holders.length <= position >> 5) holders.push(0);
  holders[position >> 5]! |= 1 << (position & 31);
}
