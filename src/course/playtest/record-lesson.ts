/** Plays a lesson at build time for its static page. The printed output and the embedded replay come from this run. */

import type { Micros } from '../../protocol/events.ts';
import type { CommandResult } from '../../sandbox/commands/command-runner.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { Lesson, Step } from '../format/lesson.ts';
import { type Move, parseMove } from '../format/move.ts';
import { readableSteps } from '../reading/readable.ts';
import type { RecordedLesson, RecordedMove, RecordedStep, RunPosition } from '../reading/recorded-lesson.ts';
import { requestToFollow } from '../steps/request-to-follow.ts';
import { openCluster } from '../trials/open-cluster.ts';
import { solveStep } from './play-lesson.ts';
import { StepPlayer } from './step-player.ts';

/** The cluster runs on for this long after a step, as it would while a learner reads. */
const LINGER_SECONDS = 4;
/** A pause that separates the next step's first action from the end of this step. */
const GAP_SECONDS = 0.1;
const OBSERVE_INTERVAL: Micros = 1_000_000;

/** Throws if a step's solution does not meet its goals. */
export async function recordLesson(lesson: Lesson, platform: SandboxPlatform): Promise<RecordedLesson> {
  const { start, travel, files } = await openCluster(lesson, platform, () => {});
  const { world, recording } = travel.branch;
  // No narration is recorded, because the embedded replay computes it when it opens the run.
  world.observer = null;
  const recorder = new Recorder(sandboxOf(world, start, files, platform, (input) => recording.note(world, input)));
  for (const text of lesson.setup ?? []) await recorder.play(parseMove(text));
  const steps: RecordedStep[] = [];
  for (const { number, isPlayed } of readableSteps(lesson))
    if (isPlayed) steps.push(await recorder.record(lesson.steps[number - 1]!, lesson.steps[number]));
  const session = { ...saveSession(start, travel), files: recorder.sandbox.runner.changedFiles() };
  return { link: await encodeLink(session), steps };
}

class Recorder extends StepPlayer {
  #moves: (RecordedMove & { after: RunPosition })[] = [];
  /** When the goals were last evaluated during the current action. Null between actions. */
  #observedAt: Micros | null = null;

  /** Plays one step. `opening` has the moves that run by themselves, and `solution` the learner's. */
  async record(step: Step, next: Step | undefined): Promise<RecordedStep> {
    const [start, began] = [this.world.snapshot(), this.#moment];
    this.#moves = [];
    const problem = (await solveStep(this, { ...step, hints: [] }, 'solution')).find((one) => !one.mayBeIntended);
    if (problem) throw new Error(`${step.title}: ${problem.text}`);
    this.stepWatch = null;
    const keepsRunning = !this.world.snapshot().raftHold && next?.time !== 'paused';
    if (keepsRunning) await this.pass(LINGER_SECONDS);
    const ended = this.#moment;
    if (keepsRunning) await this.pass(GAP_SECONDS);
    const opening = this.#moves.splice(0, step.run?.length ?? 0);
    const opened = opening.at(-1)?.after ?? began;
    const acted = this.#moves.at(-1)?.after ?? opened;
    const page = step.url === undefined ? undefined : await this.#browse(step.url);
    const request = requestToFollow(step, this.world.typedRequest, began.at) ?? undefined;
    return { start, page, request, opening, solution: this.#moves, moments: { began, opened, acted, ended } };
  }

  /** Fetches a page from a copy of the cluster, so that the replay shows no request that the text does not mention. */
  async #browse(url: string): Promise<RecordedStep['page']> {
    const result = await this.fork().play(parseMove(`{{leader}}: curl -sSL '${url}'`));
    if (result?.exit !== 0) throw new Error(`${url} does not answer: ${result?.stderr}`);
    return { url, html: result.stdout };
  }

  override async play(written: Move): Promise<CommandResult | null> {
    const move = await this.resolve(written);
    this.#observedAt = this.world.now;
    const result = await super.play(move);
    this.#observedAt = null;
    this.observe();
    this.#moves.push({ move, output: result?.screen ?? [], after: this.#moment });
    return result;
  }

  /** Takes at most one snapshot per `OBSERVE_INTERVAL` during an action, because snapshots are slow. */
  protected override observe(): void {
    if (this.#observedAt !== null) {
      if (this.world.now < this.#observedAt + OBSERVE_INTERVAL) return;
      this.#observedAt = this.world.now;
    }
    super.observe();
  }

  get #moment(): RunPosition {
    return { at: this.world.now, upTo: this.world.lastEventId };
  }
}
