/** A browser tab and its store, for tests of autosave. */
import type { Checkpoint } from '../../engine/checkpoint.ts';
import { Cluster } from '../../engine/cluster.ts';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import type { Start } from '../../protocol/start.ts';
import type { PageCall, PageCallResult, WorkerMessage } from '../../protocol/worker-messages.ts';
import * as commands from '../commands.ts';
import { createMessageTurn } from '../message-turn.ts';
import { type PageLink, Session } from '../session.ts';
import { keepingOn } from './keeping.ts';
import type { KeptStore } from './kept-store.ts';
import type { KeptBatch, KeptHead } from './kept-world.ts';

/** One machine: it is there at once, and so is what comes back. */
export const start: Start = {
  name: 'test',
  title: 'One manager',
  seed: 7,
  profile: 'docker',
  hosts: [{ name: 'node1', address: '192.168.99.101' }],
  managers: 1,
  workers: 0,
  services: [],
};

export const random = new Random(seedStream(50, 'kills'));

/**
 * What outlives a tab. Writes take their time and land one after the other; of those under way when the tab dies the first few still do. Each is
 * there as a whole or not at all: that much a transaction of IndexedDB promises.
 */
export class Disk {
  readonly heads = new Map<string, KeptHead>();
  readonly batches = new Map<string, KeptBatch>();
  #writing: (() => void)[] = [];
  /** Tabs that have died: what is left of them writes nothing. */
  #deaths = 0;

  /** No write ends by itself while it is set. */
  isStalled = false;

  /** Writes fail as they do in Chromium, with a name and no message. */
  isFull = false;

  /** The oldest write is there. */
  land(): void {
    this.#writing.shift()?.();
  }

  /** Nobody hears any more what becomes of the rest. */
  cut(): void {
    for (let left = random.int(this.#writing.length + 1); left > 0; left--) this.land();
    this.#writing = [];
    this.#deaths++;
  }

  /** For one tab. */
  connect(): KeptStore {
    const life = this.#deaths;
    const write = (change: () => void): Promise<void> =>
      new Promise((resolve) => {
        if (life !== this.#deaths) return;
        this.#writing.push(() => {
          change();
          resolve();
        });
      });
    return {
      isBesideNewer: false,
      put: (head, batch) => {
        if (this.isFull) return Promise.reject(new DOMException('', 'QuotaExceededError'));
        const [keptHead, keptBatch] = structuredClone([head, batch] as const);
        return write(() => {
          this.heads.set(head.id, keptHead);
          if (keptBatch) this.batches.set(`${head.id} ${keptBatch.number}`, keptBatch);
        });
      },
      heads: async () => structuredClone([...this.heads.values()]),
      read: async (id) => {
        const head = this.heads.get(id);
        const batches = [...this.batches.values()].filter((batch) => batch.id === id);
        return head ? structuredClone({ head, batches: batches.toSorted((a, b) => a.number - b.number) }) : null;
      },
      drop: (id) => write(() => void this.heads.delete(id)),
    };
  }
}

/** A tab from its opening to its death: nothing in it goes on unless `step` lets it. */
export class Tab {
  readonly #disk: Disk;
  readonly #page: PageLink;
  readonly received: WorkerMessage[] = [];
  readonly #turn = createMessageTurn();
  #timers: { at: number; callback: () => void }[] = [];
  #wall = 0;
  #calls = 0;
  #isDead = false;

  constructor(disk: Disk) {
    this.#disk = disk;
    this.#page = new Session({
      wallNow: () => this.#wall,
      later: (callback, ms) => void this.#timers.push({ at: this.#wall + ms, callback }),
      turn: () => (this.#isDead ? new Promise<void>(() => {}) : this.#turn()),
      createWorld: (given) => Cluster.create(given),
      restoreWorld: (checkpoint) => Cluster.restore(checkpoint as Checkpoint),
      startNamed: () => start,
      loadCommands: async () => commands,
      loadKeeping: async () => ({
        openKeeping: async (...told) => keepingOn(disk.connect(), ...told),
      }),
      unixTime: () => this.#wall,
    }).attach((message) => {
      this.received.push(message);
      if (message.type === 'delta') this.#page.receive({ type: 'drawn', sequence: message.sequence });
    });
  }

  /** The name of its world in the store, as far as the page has heard of it. */
  get id(): string | null {
    return this.received.findLast((message) => message.type === 'kept')?.id ?? null;
  }

  async step(): Promise<void> {
    this.#wall += 4;
    const due = this.#timers.filter((timer) => timer.at <= this.#wall);
    this.#timers = this.#timers.filter((timer) => timer.at > this.#wall);
    for (const timer of due) timer.callback();
    if (!this.#disk.isStalled && random.int(3) > 0) this.#disk.land();
    await this.#turn();
  }

  /** Asks for something; the answer comes, if ever, while steps are made. */
  ask<Kind extends PageCall['call']>(call: Extract<PageCall, { call: Kind }>) {
    const id = ++this.#calls;
    this.#page.receive({ type: 'call', id, call });
    return (): Extract<PageCallResult, { call: Kind }> | null => {
      const answer = this.received.find((message) => 'id' in message && message.id === id);
      if (answer?.type === 'failed') throw new Error(answer.message);
      return answer?.type === 'result' ? (answer.result as Extract<PageCallResult, { call: Kind }>) : null;
    };
  }

  async call<Kind extends PageCall['call']>(call: Extract<PageCall, { call: Kind }>) {
    const answer = this.ask(call);
    for (;;) {
      const result = answer();
      if (result) return result;
      await this.step();
    }
  }

  pause(): void {
    this.#page.receive({ type: 'time', playing: false });
  }

  /** Types at the prompt, and leaves time for the echo. */
  async type(data: string): Promise<void> {
    this.#page.receive({ type: 'terminal-input', host: 'node1', data });
    for (let steps = 0; steps < 200; steps++) await this.step();
  }

  get screen(): string {
    return this.received.map((message) => (message.type === 'terminal-output' ? message.data : '')).join('');
  }

  kill(): void {
    this.#isDead = true;
    this.#timers = [];
    this.#disk.cut();
  }
}
