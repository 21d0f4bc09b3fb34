/**
 * Lends machines to processes. A process's state has only its pages. While a machine holds its memory, `pages` is a getter,
 * so that only a checkpoint or the loss of the machine pays for the copy. Which machine runs a process changes no result.
 */
import type { Variable } from '../../../protocol/code-lines.ts';
import type { GuestBundle } from '../bridge.ts';
import { Machine, type Prepared } from './machine.ts';
import { PAGE_BYTES, type Pages } from './pages.ts';

/** The part of a process's state that is its JavaScript engine. */
export interface Memory {
  readonly pages: Pages;
}

const MOST_MACHINES = 32;
const MOST_SPARES = 16;
const LARGEST_SPARE = 8 * 2 ** 20;
const MOST_BEGINNINGS = 16;
const MOST_BYTES = 160 * 2 ** 20;
/** Replicas are saved one after the other, and often have equal pages. */
const COMPARED_MEMORIES = 3;

export class MachinePool {
  private readonly prepared: Prepared;
  /** The one that was used last comes last. */
  private readonly lent = new Map<Memory, Machine>();
  private readonly beginnings = new Map<string, Pages>();
  private readonly described = new WeakMap<Pages, readonly Variable[]>();
  private spares: Machine[] = [];
  private saved: Pages[] = [];

  constructor(guest: GuestBundle) {
    this.prepared = Machine.prepare(guest);
  }

  /** Returns the memory of a process that has had no event yet, with these versions of modules loaded. */
  newMemory(modules: Readonly<Record<string, string>> = {}): Memory {
    const key = JSON.stringify(modules);
    let pages = this.beginnings.get(key);
    if (!pages) {
      const machine = new Machine(this.prepared);
      machine.load(this.prepared.pages);
      machine.preload(modules);
      if (this.beginnings.size >= MOST_BEGINNINGS) this.beginnings.clear();
      this.beginnings.set(key, (pages = machine.save()));
    }
    return { pages };
  }

  machineFor(memory: Memory): Machine {
    const machine = this.lent.get(memory) ?? this.lend(memory);
    this.lent.delete(memory);
    this.lent.set(memory, machine);
    return machine;
  }

  /** Gives up a memory, and its machine, which may have been stopped in the middle of a call. */
  discard(memory: Memory): void {
    const machine = this.lent.get(memory);
    if (machine) this.keep(machine);
    this.lent.delete(memory);
    Object.defineProperty(memory, 'pages', { value: [] });
  }

  /** Reads a copy of the memory, so the process notices nothing. */
  variablesIn({ pages }: Memory): readonly Variable[] {
    let variables = this.described.get(pages);
    if (!variables) {
      const machine = this.spareWith(pages);
      this.described.set(pages, (variables = machine.describeVariables()));
      this.keep(machine);
    }
    return variables;
  }

  private lend(memory: Memory): Machine {
    const { pages } = memory;
    this.makeRoom();
    const machine = this.spareWith(pages);
    Object.defineProperty(memory, 'pages', { get: () => this.save(machine) });
    return machine;
  }

  private spareWith(pages: Pages): Machine {
    // A memory cannot shrink, and its size affects the program.
    const fitting = this.spares.filter(({ memoryBytes }) => memoryBytes <= pages.length * PAGE_BYTES);
    const machine = fitting.sort((a, b) => b.memoryBytes - a.memoryBytes)[0] ?? new Machine(this.prepared);
    this.spares = this.spares.filter((spare) => spare !== machine);
    machine.load(pages);
    return machine;
  }

  /** Takes back the machines that have been idle longest, if there are too many. */
  private makeRoom(): void {
    let bytes = 0;
    for (const machine of this.lent.values()) bytes += machine.memoryBytes;
    for (const [memory, machine] of this.lent) {
      if (this.lent.size < MOST_MACHINES && bytes < MOST_BYTES) break;
      Object.defineProperty(memory, 'pages', { value: this.save(machine) });
      this.lent.delete(memory);
      bytes -= machine.memoryBytes;
      this.keep(machine);
    }
  }

  private keep(machine: Machine): void {
    if (machine.memoryBytes <= LARGEST_SPARE) this.spares = [machine, ...this.spares].slice(0, MOST_SPARES);
  }

  private save(machine: Machine): Pages {
    const pages = machine.save(this.saved);
    if (!this.saved.includes(pages)) this.saved = [pages, ...this.saved].slice(0, COMPARED_MEMORIES);
    return pages;
  }
}
