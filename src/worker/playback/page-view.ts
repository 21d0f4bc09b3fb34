/**
 * Tracks what one page has received. Snapshots are sent as deltas, and only after the page has drawn the previous one.
 * A slow page gets fewer snapshots and never holds up another page.
 */
import { NO_COMMANDS } from '../../protocol/command-report.ts';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import { NO_OUTAGES } from '../../protocol/outage-span.ts';
import { NO_REQUESTS } from '../../protocol/request-history.ts';
import type { MessageView, Snapshot } from '../../protocol/snapshot.ts';
import type { SnapshotPace, TimeState, WorkerMessage } from '../../protocol/worker-messages.ts';
import type { Branch } from '../../sandbox/history/time-travel.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import type { WorldDriver } from '../../sandbox/simulation/world-driver.ts';
import { PageNetwork } from './page-network.ts';
import { diffSnapshots, isOnlyLater } from './snapshot-delta.ts';

/** The most events sent with one snapshot. The page can request the rest. */
const MAX_EVENTS = 2_000;

/** The most delivered messages sent with one snapshot. The newest are kept. */
const MAX_PASSED = 4_000;

/** A snapshot in which only the time changed is sent at most this often. The page's clock runs by itself in between. */
const CLOCK_MS = 100;

export class PageView {
  readonly post: (message: WorkerMessage) => void;
  /** The page's browser requests and load generators. Null until a cluster is loaded. */
  network: PageNetwork | null = null;
  /** The sequence number of the last snapshot that the page has drawn. */
  drawn = 0;
  pace: SnapshotPace | undefined;
  #isHurried = false;
  /** True if the page has not received the latest playback state. */
  timeChanged = false;
  /** The number of the page's latest playback request. */
  timeRequest = 0;
  #sequence = 0;
  #published: Snapshot | null = null;
  /** The number of executed events and the wall time at the last publish. */
  #publishedAt = { executed: 0, wall: 0 };
  #outages = NO_OUTAGES;
  #requests = NO_REQUESTS.groups;
  /** Not sent yet. */
  #events: TraceEvent[] = [];
  #passed: MessageView[] = [];

  constructor(post: (message: WorkerMessage) => void) {
    this.post = post;
  }

  /** Attaches the page to a simulation, starting from this snapshot. */
  begin(driver: WorldDriver, snapshot: Snapshot, executed: number, wall: number): void {
    const network = new PageNetwork(driver, (message) => {
      if (this.network === network) this.post(message);
    });
    this.network = network;
    this.drawn = this.#sequence;
    this.#published = snapshot;
    this.#outages = NO_OUTAGES;
    this.#requests = NO_REQUESTS.groups;
    this.#publishedAt = { executed, wall };
    this.#events = [];
    this.#passed = [];
  }

  /** Queues events for the next snapshot. */
  note(events: readonly TraceEvent[]): void {
    this.#events.push(...events);
    if (this.#events.length > MAX_EVENTS) this.#events.splice(0, this.#events.length - MAX_EVENTS);
  }

  /** Drops the queued events, which are of a branch that was left. Returns the id up to which the page's own remain valid. */
  leaveBranch(lastCommon: EventId): EventId {
    const [unsent] = this.#events.splice(0);
    return unsent ? Math.min(lastCommon, unsent.id - 1) : lastCommon;
  }

  /** Queues delivered messages for the next snapshot. */
  notePassed(messages: readonly MessageView[]): void {
    this.#passed.push(...messages);
    if (this.#passed.length > MAX_PASSED) this.#passed.splice(0, this.#passed.length - MAX_PASSED);
  }

  /** Sends the changes to the branch's outages and requests. */
  showHistory({ outages: { spans: outages }, world }: Branch): void {
    if (outages !== this.#outages) this.post({ type: 'outages', outages });
    this.#outages = outages;
    const { interval, groups } = world.requestHistory;
    let keep = 0;
    while (keep < groups.length && groups[keep] === this.#requests[keep]) keep++;
    if (keep === groups.length && keep === this.#requests.length) return;
    this.post({ type: 'requests', interval, keep, groups: groups.slice(keep) });
    this.#requests = [...groups];
  }

  /** Suspends the pace until the next delta, for which a page that has asked for something may be waiting. */
  hurry(): void {
    this.#isHurried = true;
  }

  isHeldByPace(wall: number, now: Micros): boolean {
    return this.#published !== null && this.#isWithin('routineMs', wall, now);
  }

  /** Returns true if the page is ready for another snapshot and something may have changed. */
  wantsSnapshot(world: World, wall: number, isPlaying: boolean): boolean {
    if (this.drawn < this.#sequence || !this.#published) return false;
    // A command's report comes without an event, and a refusal may take no time.
    if (this.#isNews || world.commands !== (this.#published.commands ?? NO_COMMANDS)) return true;
    if (isPlaying && this.isHeldByPace(wall, world.now)) return false;
    const isSame = world.executed === this.#publishedAt.executed;
    return !(isSame && (this.#canWait(wall, world.now, isPlaying) || world.now === this.#published.now));
  }

  /** Sends a delta, unless only the time has changed and the last one is recent. */
  publish(snapshot: Snapshot, executed: number, wall: number, time: TimeState): void {
    const next = { ...snapshot, messages: [...snapshot.messages, ...this.#passed] };
    const delta = diffSnapshots(this.#published!, next);
    this.#publishedAt.executed = executed;
    this.#passed = [];
    // A page that sets a pace ends the drawing of a message by itself.
    const { removedMessages: _, ...rest } = delta;
    if (!this.#isNews && this.#canWait(wall, next.now, time.playing) && isOnlyLater(this.pace ? rest : delta)) return;
    this.#publishedAt.wall = wall;
    this.#published = next;
    const events = this.#events;
    this.#events = [];
    this.timeChanged = false;
    this.#isHurried = false;
    this.#sequence++;
    this.post({ type: 'delta', sequence: this.#sequence, delta, events, time, timeRequest: this.timeRequest });
  }

  get #isNews(): boolean {
    return this.#events.length > 0 || this.timeChanged;
  }

  #canWait(wall: number, now: Micros, isPlaying: boolean): boolean {
    return isPlaying && (wall - this.#publishedAt.wall < CLOCK_MS || this.#isWithin('clockMs', wall, now));
  }

  /** Virtual time counts too, so that fast time and jumps are not held back. */
  #isWithin(limit: keyof SnapshotPace, wall: number, now: Micros): boolean {
    if (this.#isHurried) return false;
    return Math.max(wall - this.#publishedAt.wall, (now - this.#published!.now) / 1000) < (this.pace?.[limit] ?? 0);
  }
}
