/**
 * Plays a lesson step by step, and tracks its drift as the page does. Drift is any change to the cluster that the
 * lesson did not ask for, such as a node that the learner powered off. Tests read from it the `obstacle` that the page
 * would name.
 */
import { DriftWatch, initialDrift } from '../../course/dead-ends/drift.ts';
import { type Obstacle, obstacleOf } from '../../course/dead-ends/obstacle.ts';
import { remainingChecks } from '../../course/dead-ends/remaining-checks.ts';
import { type Lesson, type Step, solutionOf } from '../../course/format/lesson.ts';
import { writeMove } from '../../course/format/markdown/write-markdown.ts';
import { type Move, parseMove, resolveHostPlaceholders } from '../../course/format/move.ts';
import { rehearse } from '../../course/playtest/rehearsal.ts';
import { ImpossibleMove } from '../../course/trials/move-player.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';

const STEP_TIMEOUT_SECONDS = 90;
const SLICE_SECONDS = 2;

export class WatchedLesson {
  readonly #lesson: Lesson;
  readonly #player: LessonPlayer;
  #step: Step;
  #start: Snapshot;
  #watch: DriftWatch;
  #isDone = true;
  /** Every difference that has been seen so far, with its step. */
  readonly everDiffered = new Set<string>();

  private constructor(lesson: Lesson, player: LessonPlayer) {
    this.#lesson = lesson;
    this.#player = player;
    this.#step = lesson.steps[0]!;
    this.#start = this.snapshot;
    // Mischief before the first step is watched by a step that asks for nothing.
    const idle = { ...lesson, steps: [{ title: '', text: [] }] };
    this.#watch = new DriftWatch(idle, 0, this.snapshot, initialDrift(this.snapshot));
  }

  static async begin(lesson: Lesson): Promise<WatchedLesson> {
    return new WatchedLesson(lesson, await LessonPlayer.begin(lesson));
  }

  /** Does what "Restore the cluster" does, and opens the step. */
  static async restore(lesson: Lesson, index: number): Promise<WatchedLesson> {
    const run = await WatchedLesson.begin(lesson);
    for (const [earlier, step] of lesson.steps.slice(0, index).entries()) {
      await run.open(earlier);
      await run.solve(solutionOf(step));
    }
    await run.open(index);
    return run;
  }

  get log(): string[] {
    return this.#player.log;
  }

  get snapshot(): Snapshot {
    const { world } = this.#player;
    const snapshot = world.snapshot();
    return { ...snapshot, findings: diagnose(world, snapshot).findings };
  }

  get obstacle(): Obstacle | null {
    return obstacleOf(this.#step, this.#player.state.goals, this.#watch.differences, this.snapshot);
  }

  /** Returns true if the page would find that the step's solution works from here. */
  rehearse(): Promise<boolean> {
    const actions = solutionOf(this.#step).map((move) => writeMove(resolveHostPlaceholders(move, this.#start)));
    return rehearse(actions, remainingChecks(this.#step, this.#player.state.goals), this.#player.sandbox);
  }

  async open(index: number): Promise<void> {
    this.#step = this.#lesson.steps[index]!;
    this.log.push(`## ${this.#step.title}`);
    this.#player.watch(this.#step);
    this.#start = this.snapshot;
    this.#watch = new DriftWatch(this.#lesson, index, this.#start, this.#watch.drift);
    this.#isDone = !this.#step.goals;
    await this.play((this.#step.run ?? []).map(parseMove));
  }

  /** Returns true if the step is done after these moves. */
  async solve(moves: readonly Move[]): Promise<boolean> {
    await this.play(moves);
    for (let passed = 0; passed < STEP_TIMEOUT_SECONDS && !this.#isDone; passed++) {
      await this.#player.pass(1);
      this.#observe();
    }
    return this.#isDone;
  }

  async play(moves: readonly Move[]): Promise<void> {
    for (const move of moves.flatMap(inSlices)) {
      // The page goes on after an action that is not possible, such as powering off a host that is gone.
      await this.#player.play(move).catch((error: unknown) => {
        if (!(error instanceof ImpossibleMove)) throw error;
        this.log.push(`Refused: ${error.message}`);
      });
      this.#observe();
    }
  }

  #observe(): void {
    this.#watch.observe(this.snapshot, this.#isDone);
    this.#isDone ||= this.#player.wasDone;
    for (const { kind, names, expected, actual } of this.#watch.differences)
      this.everDiffered.add(`${this.#step.title}: ${kind} ${names.join(' ')} is ${actual}, not ${expected}`);
  }
}

/** Splits a wait into short ones, so that the drift is observed in between. */
function inSlices(move: Move): Move[] {
  if (move.kind !== 'wait') return [move];
  return Array.from({ length: Math.ceil(move.seconds / SLICE_SECONDS) }, (_, index) => ({
    kind: 'wait',
    seconds: Math.min(SLICE_SECONDS, move.seconds - index * SLICE_SECONDS),
  }));
}
