/**
 * Lends machines to processes. A process's state has only its pages. While a machine holds its memory, `pages` is a getter,
 * so that only a checkpoint or the loss of the machine pays for the copy. Which machine runs a process changes no result.
 */
import type { GuestBundle } from '../bridge.ts';
import { Machine, type Prepared } from './machine.ts';
import { PAGE_BYTES, type Pages } from './pages.ts';

/** The part of a process's state that is its JavaScript engine. */
export interface Memory {
  readonly pages: Pages;
}

const MOST_MACHINES = 32;
const MOST_BYTES = 160 * 2 ** 20;
/** Replicas are saved one after the other, and often have equal pages. */
const COMPARED_MEMORIES = 3;

export class MachinePool {
  private readonly prepared: Prepared;
  /** The one that was used last comes last. */
  private readonly lent = new Map<Memory, Machine>();
  private saved: Pages[] = [];

  constructor(guest: GuestBundle) {
    this.prepared = Machine.prepare(guest);
  }

  /** Returns the memory of a process that has had no event yet. */
  newMemory(): Memory {
    return { pages: this.prepared.pages };
  }

  machineFor(memory: Memory): Machine {
    const machine = this.lent.get(memory) ?? this.lend(memory);
    this.lent.delete(memory);
    this.lent.set(memory, machine);
    return machine;
  }

  /** Gives up a memory, and its machine, which may have been stopped in the middle of a call. */
  discard(memory: Memory): void {
    this.lent.delete(memory);
    Object.defineProperty(memory, 'pages', { value: [] });
  }

  private lend(memory: Memory): Machine {
    const { pages } = memory;
    const spare = this.makeRoom();
    const machine = spare && spare.memoryBytes <= pages.length * PAGE_BYTES ? spare : new Machine(this.prepared);
    machine.load(pages);
    Object.defineProperty(memory, 'pages', { get: () => this.save(machine) });
    return machine;
  }

  /** Takes back the machines that have been idle longest, if there are too many, and returns one of them. */
  private makeRoom(): Machine | null {
    let bytes = 0;
    for (const machine of this.lent.values()) bytes += machine.memoryBytes;
    let spare: Machine | null = null;
    for (const [memory, machine] of this.lent) {
      if (this.lent.size < MOST_MACHINES && bytes < MOST_BYTES) break;
      Object.defineProperty(memory, 'pages', { value: this.save(machine) });
      this.lent.delete(memory);
      bytes -= machine.memoryBytes;
      spare = machine;
    }
    return spare;
  }

  private save(machine: Machine): Pages {
    const pages = machine.save(this.saved);
    if (!this.saved.includes(pages)) this.saved = [pages, ...this.saved].slice(0, COMPARED_MEMORIES);
    return pages;
  }
}
