/**
 * A seeded walk through activities, actions, Undo, Back, Forward, Share, links and tabs. After every move, a reload must
 * show the same activity, position and state, and no file or answer may be lost.
 */
import { deepStrictEqual, match, ok } from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import type { WorkTimes } from '../../protocol/autosave.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

export interface ShownCluster {
  at: number;
  hash: string;
  /** The files that the walk has written. */
  notes: string[];
}

export interface Shown {
  kind: string;
  address: string;
  title: string;
  position: unknown[];
  answers: unknown[];
  canContinue: boolean | null;
  isSlide: boolean;
  hasTerminal: boolean;
  /** The names of Undo and Redo. */
  undo: string[];
  branches: number;
  cluster: ShownCluster;
  /** The other side of a comparison. */
  other: ShownCluster | null;
}

export const ASSIGNMENT = '---\nassignment: walk\ntitle: Walk\nlessons: [test-why, leader-dies]\n---\n';

export const SHEET = {
  address: 'https://teacher.test/walk.md',
  text: '# Walked lab\n\n```bash\ndocker node ls\n```\n',
};

/** Each link with the title of what it names. */
const LINKS: readonly [address: string, title: RegExp][] = [
  ['./', /^/],
  ['./?start=1+2', /^(Swarmscope)?$/],
  ['./?lesson=leader-dies', /^The leader dies/],
  ['./?lesson=leader-dies&step=1', /^The leader dies/],
  ['./?lesson=create-and-scale&step=2', /^Create and scale/],
  [`./?sheet=${SHEET.address}`, /^Walked lab/],
  ['./?scene=leader-dies', /^The leader fails/],
];

/** How often each control is tried, by the kinds of activity that have it. */
const CONTROLS = {
  undo: [4, 'free lesson homework sheet comparison'],
  redo: [3, 'free lesson homework sheet comparison'],
  'start a lesson': [2, 'free lesson homework sheet comparison'],
  'start homework': [1, 'free lesson homework sheet comparison'],
  'start a talk': [1, 'free lesson homework sheet comparison'],
  'start a comparison': [1, 'free lesson homework sheet comparison'],
  'start over': [1, 'free'],
  leave: [2, 'lesson homework sheet talk comparison'],
  'next step': [8, 'lesson homework'],
  'previous step': [3, 'lesson homework'],
  'any step': [2, 'lesson'],
  answer: [6, 'lesson homework'],
  "the step's button": [4, 'lesson homework'],
  hint: [1, 'lesson homework'],
  'restart the step': [1, 'lesson homework'],
  'next position': [12, 'talk'],
  'previous position': [4, 'talk'],
} as const;

export type Control = keyof typeof CONTROLS;
export type Pick = <Item>(items: readonly Item[]) => Item;

export interface WalkedPage {
  /** Calls `window.swarmscope`, as in `time.advance`. */
  script(path: string, ...args: unknown[]): Promise<unknown>;
  /** Returns false if the control cannot be used now. */
  press(control: Control, pick: Pick, shown: Shown): Promise<boolean>;
  /** Waits until the activity has its cluster and is drawn, and pauses it. */
  settle(): Promise<void>;
  describe(): Promise<Shown>;
  reload(): Promise<void>;
  /** The position in the browser's history. */
  entry(): Promise<{ index: number; count: number }>;
  go(direction: 'back' | 'forward'): Promise<void>;
  /** Returns the stored progress and homework. */
  stored(): Promise<Record<string, string>>;
  /** Returns the heads of the stored entries. */
  autosaves(): Promise<(WorkTimes & { shells: { files: object } })[]>;
  /** Opens another tab of the same profile. */
  openTab(address: string): Promise<WalkedPage>;
  closeTab(): Promise<void>;
  /** Opens a link in a browser of its own. */
  openElsewhere(address: string): Promise<ShownCluster>;
}

/** A move returns false if it was not possible here. */
type Move = () => Promise<unknown>;

const PATIENCE_MS = 10_000;

/** Looks again until the condition holds or patience ends, and returns what it saw last. */
async function eventually<Seen>(look: () => Promise<Seen>, isWanted: (seen: Seen) => boolean): Promise<Seen> {
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(10)) {
    const seen = await look();
    if (isWanted(seen) || Date.now() > end) return seen;
  }
}

export class Walk {
  #page: WalkedPage;
  readonly #rng: Random;
  readonly #log: string[] = [];
  /** The last state seen in each entry of the browser's history. */
  readonly #entries = new Map<number, Shown>();
  #shown!: Shown;
  /** The state of free play before the current activity. */
  #home: Shown | null = null;
  readonly #notes: string[] = [];
  #answers: string[] = [];

  constructor(page: WalkedPage, seed: number) {
    this.#page = page;
    this.#rng = new Random(seedStream(seed, 'walk'));
  }

  async walk(moves: number): Promise<void> {
    await this.#look();
    try {
      for (let count = 0; count < moves; count++) await this.#move();
    } catch (error) {
      const last = this.#log.slice(-10).join('\n');
      throw new Error(`Move ${this.#log.length} has failed:\n${last}\n${(error as Error).message}`, { cause: error });
    } finally {
      await this.#page.closeTab();
    }
  }

  readonly #pick: Pick = (items) => items[this.#rng.int(items.length)]!;

  async #move(): Promise<void> {
    const moves = this.#moves().flatMap(([weight, ...move]) => Array<[string, Move]>(weight).fill(move));
    for (;;) {
      const [name, move] = this.#pick(moves);
      this.#log.push(`${this.#shown.kind} ${this.#shown.address}: ${name}`);
      if ((await move()) !== false) break;
      this.#log.pop();
    }
    await this.#look();
    await this.#page.reload();
    await this.#expect(this.#shown, []);
    await this.#expectAnswersKept();
    await this.#expectNotesListed();
  }

  #moves(): [weight: number, name: string, move: Move][] {
    const { kind, isSlide } = this.#shown;
    const controls = Object.entries(CONTROLS).filter(([, [, kinds]]) => kinds.includes(kind));
    const ofCluster: [number, string, Move][] = [
      [3, 'fault', () => this.#fault()],
      [2, 'command', () => this.#run(`docker service scale -d web=${this.#rng.int(7)}`)],
      [1, 'write a file', () => this.#writeNote()],
      [2, 'advance', () => this.#page.script('time.advance', 1 + this.#rng.int(20))],
      [2, 'rewind', () => this.#rewind()],
      [1, 'share', () => this.#share()],
      [2, 'second tab', () => this.#useSecondTab()],
      [2, 'close and come back', () => this.#comeBack()],
    ];
    return [
      [2, 'close and follow a link', () => this.#replaceTab(...this.#pick(LINKS))],
      [3, 'back', () => this.#go('back')],
      [3, 'forward', () => this.#go('forward')],
      ...(isSlide ? [] : ofCluster),
      ...controls.map(([name, [weight]]): [number, string, Move] => [weight, name, () => this.#press(name as Control)]),
    ];
  }

  /** Waits until the page has come to rest, and remembers what it shows. */
  async #look(): Promise<void> {
    let before: Shown | null = null;
    const look = async (): Promise<Shown> => {
      await this.#page.settle();
      return this.#page.describe();
    };
    this.#shown = await eventually(look, (shown) => {
      const isStable = isDeepStrictEqual(shown, before);
      before = shown;
      return isStable;
    });
    this.#entries.set((await this.#page.entry()).index, this.#shown);
  }

  async #expect(wanted: Shown, ignored: (keyof Shown)[]): Promise<void> {
    // A slide hides whichever cluster is there.
    if (wanted.isSlide) ignored.push('cluster', 'other', 'branches');
    const compared = (shown: Shown): object =>
      Object.fromEntries(Object.entries(shown).filter(([name]) => !ignored.includes(name as keyof Shown)));
    const look = async (): Promise<object> => {
      const shown = await this.#page.describe();
      // A lesson gives files back a moment after it has built its cluster.
      const notes = shown.cluster.notes.filter((note) => wanted.cluster.notes.includes(note));
      return compared({ ...shown, cluster: { ...shown.cluster, notes } });
    };
    deepStrictEqual(await eventually(look, (seen) => isDeepStrictEqual(seen, compared(wanted))), compared(wanted));
  }

  /** An answer stays for as long as its attempt does, and homework has only one. */
  async #expectAnswersKept(): Promise<void> {
    const now: string[] = [];
    const attempts = new Set<string>();
    const collect = (value: unknown, path: string): void => {
      if (typeof value !== 'object' || value === null) return;
      const here = 'attempt' in value && 'work' in value ? `${path} attempt ${value.attempt}` : path;
      attempts.add(here);
      if ('answer' in value) now.push(`${here} = ${value.answer}`);
      for (const [key, part] of Object.entries(value)) collect(part, `${here}/${key}`);
    };
    for (const [key, text] of Object.entries(await this.#page.stored()))
      if (/^[[{]/.test(text)) collect(JSON.parse(text), key);
    const isCurrent = (answer: string): boolean =>
      attempts.has(answer.replace(/\/work\/.*/, '')) || !answer.includes(' attempt ');
    deepStrictEqual(
      this.#answers.filter((answer) => isCurrent(answer) && !now.includes(answer)),
      [],
    );
    this.#answers = now;
  }

  async #press(control: Control): Promise<boolean> {
    const [page, before] = [this.#page, this.#shown];
    if (!(await page.press(control, this.#pick, before))) return false;
    if (control === 'undo' || control === 'redo') {
      if (before.undo[control === 'undo' ? 0 : 1]?.includes('start over')) return true;
      await eventually(
        () => page.describe(),
        (shown) => !isDeepStrictEqual(shown, before),
      );
      const { branches, cluster } = await page.describe();
      deepStrictEqual([branches, cluster.notes], [before.branches, before.cluster.notes]);
    } else if (control === 'leave' && this.#home) {
      await page.settle();
      const { cluster } = await page.describe();
      ok(
        this.#home.cluster.notes.every((note) => cluster.notes.includes(note)),
        'the cluster from before is not back',
      );
    }
    if (before.kind === 'free') this.#home = control.startsWith('start ') && control !== 'start over' ? before : null;
    return true;
  }

  async #fault(): Promise<unknown> {
    const { name, power } = this.#pick(((await this.#page.script('snapshot')) as Snapshot).machines);
    return this.#page.script('fault', power ? 'power-off' : 'power-on', name);
  }

  async #run(command: string, page = this.#page): Promise<unknown> {
    const host = ((await page.script('snapshot')) as Snapshot).machines.find(({ power }) => power);
    return host !== undefined && page.script('run', host.name, command);
  }

  async #writeNote(page = this.#page): Promise<boolean> {
    const note = `note-${this.#notes.length}.txt`;
    if ((await this.#run(`echo text > ${note}`, page)) === false) return false;
    this.#notes.push(note);
    return true;
  }

  /** Every file that any tab has written is in an entry of My work. */
  async #expectNotesListed(): Promise<void> {
    const listed = (await this.#page.autosaves()).filter(({ changedAt, actedAt }) => changedAt > 0 && actedAt > 0);
    const files = JSON.stringify(listed.map(({ shells }) => shells.files));
    deepStrictEqual(
      this.#notes.filter((note) => !files.includes(note)),
      [],
    );
  }

  /** Another tab may work in any cluster that this one has left, so the walk forgets what those looked like. */
  async #openTab(address: string, title: RegExp): Promise<WalkedPage> {
    this.#log.push(`${this.#log.pop()} ${address}`);
    this.#entries.clear();
    this.#home = null;
    const tab = await this.#page.openTab(address);
    match((await tab.describe()).title, title);
    return tab;
  }

  async #replaceTab(address: string, title = /^/): Promise<void> {
    await this.#page.closeTab();
    this.#page = await this.#openTab(address, title);
  }

  /** Both tabs work, in either order. */
  async #useSecondTab(): Promise<void> {
    const second = await this.#openTab(...this.#pick<[string, RegExp]>([['./', /^/], this.#pick(LINKS)]));
    const tabs = [this.#page, second];
    for (const tab of this.#pick([tabs, tabs.toReversed()])) await this.#writeNote(tab);
    await second.closeTab();
  }

  /** The last work returns by the plain address or by its own link, whatever another tab has shown since. */
  async #comeBack(): Promise<boolean> {
    const { kind, address } = this.#shown;
    if (kind === 'talk' || !(await this.#writeNote())) return false;
    await (await this.#openTab(...this.#pick(LINKS))).closeTab();
    const link = ['lesson', 'sheet'].includes(kind) ? address.replace(/&step=\d+/, '') : '';
    await this.#replaceTab(`./${this.#pick(['', link])}`);
    const shown = await this.#page.describe();
    deepStrictEqual([shown.kind, shown.position], [kind, this.#shown.position]);
    ok(
      shown.cluster.notes.some((path) => path.endsWith(this.#notes.at(-1)!)),
      'the last work is not back',
    );
    return true;
  }

  #rewind(): Promise<unknown> {
    const seconds = Math.max(0, this.#shown.cluster.at / 1e6 - 10 * this.#rng.float());
    return this.#page.script('time.look', this.#pick(['command', 'now', seconds]));
  }

  async #go(direction: 'back' | 'forward'): Promise<boolean> {
    const { index, count } = await this.#page.entry();
    const next = index + (direction === 'back' ? -1 : 1);
    const wanted = next < count && this.#entries.get(next);
    if (!wanted) return false;
    await this.#page.go(direction);
    this.#home = null;
    // Other entries may have given answers in the same lesson, or worked in the same cluster.
    const isResumed =
      ['lesson', 'homework'].includes(wanted.kind) &&
      [...this.#entries].some(([at, { title }]) => at !== next && title === wanted.title);
    const isShared = isResumed || ['free', 'talk'].includes(wanted.kind) || wanted.title.startsWith('Branch');
    const moved: (keyof Shown)[] = isResumed ? ['address', 'position'] : [];
    await this.#expect(wanted, ['answers', 'canContinue', ...moved, ...(isShared ? SHARED : [])]);
    const { notes } = (await this.#page.describe()).cluster;
    ok(wanted.isSlide || wanted.cluster.notes.every((note) => notes.includes(note)), 'a file is lost');
    return true;
  }

  async #share(): Promise<void> {
    const { address } = (await this.#page.script('share', { privateValues: true })) as { address: string };
    deepStrictEqual(await this.#page.openElsewhere(address), (await this.#page.describe()).cluster);
  }
}

const SHARED: (keyof Shown)[] = ['cluster', 'other', 'branches', 'undo'];
