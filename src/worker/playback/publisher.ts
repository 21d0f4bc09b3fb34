/**
 * Sends one simulation to the pages: its snapshots, no faster than each page draws them, the branches of its history,
 * and the output of its terminals. Before a snapshot goes out, it gets the diagnosis (findings and captions), the
 * results of the invariant checks and the recent traffic. While the user follows one request hop by hop (`followed`),
 * that request's snapshots are sent instead.
 */

import { t } from '@lingui/core/macro';
import type { DiagnosisResult } from '../../diagnosis/diagnosis.ts';
import type { EventId } from '../../protocol/events.ts';
import { TRAFFIC_HORIZON, trafficScale } from '../../protocol/highlight.ts';
import { TYPED_REQUEST_TIME, type TypedRequest } from '../../protocol/request-story.ts';
import type { CheckView, Snapshot } from '../../protocol/snapshot.ts';
import type { UndoState } from '../../protocol/undo.ts';
import type { TimeState, WorkerMessage } from '../../protocol/worker-messages.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { FollowedRequest } from './followed-request.ts';
import { FrameSnapshot } from './frame-snapshot.ts';
import type { LoadedWorld, WorldHost } from './loaded-world.ts';
import type { PageView } from './page-view.ts';
import { PublishThrottle } from './publish-throttle.ts';

/** The parts of the session that a publisher uses. */
export interface PublisherHost extends WorldHost {
  readonly pages: ReadonlySet<PageView>;
  /** True for the follower of a comparison, whose time comes from the leader. */
  readonly isLed: boolean;
  /** The actions that Undo and Redo would apply to. */
  undoState(): UndoState;
  /** Marks the playback state as changed for all pages. */
  timeChanged(): void;
  /** Saves new inputs, which must happen before they are acknowledged. Returns null if there are none. */
  saveInputs(): Promise<void> | null;
}

/** The playback's knowledge of the moment that is shown. */
interface ShownMoment {
  readonly followed: FollowedRequest | null;
  diagnose(snapshot: Snapshot): DiagnosisResult;
}

/** A served cluster that no page watches is checked this often. */
const UNWATCHED_CHECK_MS = 1000;

/** The most events sent for a branch. */
const MAX_BRANCH_EVENTS = 20_000;

/** Time stands still while the user steps through a request. Pages divide by the rate, so it cannot be 0. */
const STANDSTILL_RATE = 1e-9;

export class Publisher {
  readonly #host: PublisherHost;
  readonly #loaded: LoadedWorld;
  readonly #shown: ShownMoment;
  /** The last published request that ran on a copy of the cluster. No event reports its end, so it is compared. */
  #copiedRequest: TypedRequest | null = null;
  readonly #frame = new FrameSnapshot();
  readonly #throttle = new PublishThrottle();
  /** Invariants whose violation has been reported. */
  readonly #brokenChecks = new Set<string>();
  /** Wall time of the last check of the invariants. */
  #checkedAt = 0;
  /** Resolves when the terminal output that waits for autosave has been sent. Null if none is waiting. */
  #heldOutput: Promise<void> | null = null;
  /** The last command line whose end the pages may know. */
  #endedLine: LoadedWorld['lastLine'] = null;

  constructor(host: PublisherHost, loaded: LoadedWorld, shown: ShownMoment) {
    this.#host = host;
    this.#loaded = loaded;
    this.#shown = shown;
  }

  /** Returns this frame's cached snapshot, or a fresh one at a paused live end, where no frame would follow. */
  frameSnapshot(): Snapshot {
    const { shown, isPast } = this.#loaded.travel;
    return this.#host.pacer.playing || isPast ? this.#frame.of(shown) : shown.snapshot();
  }

  forgetFrame(): void {
    this.#frame.clear();
  }

  /** Sends a page its first snapshot of this simulation. */
  show(page: PageView, isOpened = false): void {
    const { travel, driver, start, terminals, routes, editors, entry } = this.#loaded;
    const snapshot = this.#withTraffic(this.snapshot());
    page.begin(driver, snapshot, travel.shown.executed, this.#host.platform.wallNow());
    const isAutosaved = this.#host.platform.createAutosave !== undefined;
    page.post({ type: 'world', snapshot, time: this.timeState, start, ...(isAutosaved && { entry, isOpened }) });
    page.showHistory(travel.branch);
    if (travel.views().length > 1) page.post(branchesMessage(travel, 0));
    for (const [host, data] of terminals?.screens() ?? []) page.post({ type: 'terminal-output', host, data });
    if (routes) page.post({ type: 'terminal-waits', waits: routes.waits });
    for (const document of editors.documents()) page.post({ type: 'editor-open', document });
  }

  /** Tells the pages of another branch, which shares the events up to `lastCommon` with theirs. */
  showBranch(lastCommon: EventId, isQuiet = false): void {
    for (const page of this.#host.pages)
      page.post(branchesMessage(this.#loaded.travel, page.leaveBranch(lastCommon), isQuiet));
  }

  /** The state that is shown, with its findings and its story. */
  snapshot(): Snapshot {
    return this.#shown.followed?.snapshot ?? this.#withDiagnosis(this.#loaded.travel.shown.snapshot());
  }

  #withTraffic(snapshot: Snapshot): Snapshot {
    if (snapshot.followed) return snapshot;
    const { speed, shownMessages } = this.#host.pacer;
    const { shown } = this.#loaded.travel;
    const typedRequest = this.#copiedRequest ?? shown.typedRequest;
    const isRecent = typedRequest && snapshot.now - typedRequest.endedAt < TYPED_REQUEST_TIME;
    const since = snapshot.now - TRAFFIC_HORIZON * trafficScale(speed);
    return { ...snapshot, ...shown.recentTraffic(since, shownMessages === 'raft'), ...(isRecent && { typedRequest }) };
  }

  #withDiagnosis(snapshot: Snapshot): Snapshot {
    const diagnosis = this.#shown.diagnose(snapshot);
    const { story, surprises, earlyCalls, lastAction } = diagnosis;
    const findings = this.#loaded.routes?.withCopiedFindings(diagnosis) ?? diagnosis.findings;
    return { ...snapshot, story, findings, surprises, earlyCalls, lastAction };
  }

  /** Adds the invariant checks. The first violation of each is logged, or pauses time if the platform has no log. */
  #withInvariants(snapshot: Snapshot): Snapshot {
    const checks = this.#loaded.checks.look(snapshot);
    this.#checkedAt = this.#host.platform.wallNow();
    const violated = checks.find(
      ({ id, state, isExpected }) => state === 'broken' && !isExpected && !this.#brokenChecks.has(id),
    );
    if (violated) this.#reportViolation(violated, snapshot);
    return { ...snapshot, checks };
  }

  #reportViolation({ id, words: invariant, told: details }: CheckView, { seed, now }: Snapshot): void {
    const { platform, pacer, pages } = this.#host;
    this.#brokenChecks.add(id);
    const condition = t`Invariant violated: ${invariant} (${details})`;
    if (platform.logViolation) return platform.logViolation(`${condition}; seed ${seed}, at ${now / 1e6} s`);
    pacer.pause();
    for (const page of pages) page.timeChanged = true;
    const { shown } = this.#loaded.travel;
    const event = shown.event(shown.lastEventId);
    if (event) this.#host.post({ type: 'stopped', condition, event });
  }

  /** Publishes at the end of a tick. While playing, a costly delta is followed by frames without one. */
  publishFrame(): void {
    const { platform, pacer, pages, isLed } = this.#host;
    const isUrgent = !pacer.playing || isLed || [...pages].some((page) => page.timeChanged);
    if (isUrgent || this.#throttle.isDue(platform.wallNow())) this.publish();
    this.#frame.clear();
  }

  /** Sends the terminals' output, and then a delta to each page that has drawn the previous one. */
  publish(): void {
    this.flushTerminals();
    const { platform, pacer, pages } = this.#host;
    const world = this.#loaded.travel.shown;
    const wall = platform.wallNow();
    const undo = this.#undoState();
    for (const page of pages) page.noteUndo(undo);
    const copied = this.#loaded.routes?.copiedRequest ?? null;
    if (copied !== this.#copiedRequest) this.#host.timeChanged();
    this.#copiedRequest = copied;
    const readyPages = [...pages].filter((page) =>
      this.#shown.followed ? page.wantsNews : page.wantsSnapshot(world, wall, pacer.playing),
    );
    if (readyPages.length === 0) {
      if (platform.logViolation && wall - this.#checkedAt >= UNWATCHED_CHECK_MS) this.#withInvariants(world.snapshot());
      return;
    }
    const snapshot =
      this.#shown.followed?.snapshot ??
      this.#withTraffic(this.#withInvariants(this.#withDiagnosis(this.frameSnapshot())));
    for (const page of readyPages)
      page.publish(snapshot, this.#loaded.travel.branch, world.executed, wall, this.timeState);
    this.#throttle.note(wall, platform.wallNow());
    this.#frame.clear();
  }

  /** Reports a command as running until its output has been sent, because a lesson checks that output at its end. */
  #undoState(): UndoState {
    const state = this.#host.undoState();
    const { lastLine } = this.#loaded;
    if (state.runningSince !== null) return state;
    if (!this.#heldOutput) this.#endedLine = lastLine;
    return lastLine && lastLine !== this.#endedLine ? { ...state, runningSince: lastLine.at } : state;
  }

  get timeState(): TimeState {
    const { shown, isPast, branch } = this.#loaded.travel;
    const { pacer } = this.#host;
    const { followed } = this.#shown;
    if (!followed) return pacer.state(shown.now, isPast ? branch.world.now : null);
    const { snapshot, ms: storyMs } = followed;
    return {
      ...pacer.state(snapshot.now, branch.world.now),
      rate: STANDSTILL_RATE,
      slowed: t`packet`,
      skipping: null,
      storyMs,
    };
  }

  /** Sends the terminals' waits to the pages, and their output, in order, once the inputs that caused it are saved. */
  flushTerminals(): void {
    const { routes, terminals } = this.#loaded;
    if (routes?.follow()) this.#host.post({ type: 'terminal-waits', waits: routes.waits });
    const output = terminals?.take() ?? [];
    if (output.length === 0) return;
    const post = (): void => {
      if (this.#loaded.isGone) return;
      for (const [host, data] of output) this.#host.post({ type: 'terminal-output', host, data });
    };
    const saving = this.#host.saveInputs();
    if (!saving && !this.#heldOutput) return post();
    const held = Promise.all([this.#heldOutput, saving]).then(() => {
      if (this.#heldOutput === held) this.#heldOutput = null;
      post();
      this.#host.wake();
    });
    this.#heldOutput = held;
  }
}

/** Describes the branches for a page that already has the events up to `keep`. */
function branchesMessage(travel: TimeTravel, keep: EventId, isQuiet = false): WorkerMessage {
  const events = [...travel.branch.world.events()].filter(({ id }) => id > keep).slice(-MAX_BRANCH_EVENTS);
  return {
    type: 'branches',
    branches: travel.views(),
    current: travel.branch.id,
    keep,
    events,
    ...(isQuiet && { isQuiet }),
  };
}
