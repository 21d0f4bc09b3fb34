/** Plays a kept lesson in a new cluster, as a student's page would, and compares it with the class. */
import { t } from '@lingui/core/macro';
import type {
  ChapterPlan,
  ClusterState,
  LectureDifference,
  LectureReplay,
  ReplayedChapter,
  ReplayPlan,
} from '../../protocol/kept-lecture.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { firstTriggerOf } from '../../protocol/story.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { openCluster } from '../challenges/prepare-challenge.ts';
import { buttonsOf } from '../format/lesson.ts';
import { readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { type Move, parseMove } from '../format/move.ts';
import { StepPlayer } from '../playtest/step-player.ts';
import { ImpossibleMove } from '../trials/move-player.ts';
import { isMessage } from '../trials/trials.ts';
import { clusterStateOf, differingNames, stateDifference } from './cluster-state.ts';
import { tryGoals } from './try-goals.ts';
import { changedByPause, firstPauseDifference } from './try-pauses.ts';
import { writeBareLesson } from './write-lesson.ts';

/** The interval at which a wait looks for the story's recap. */
const LOOK_SECONDS = 2;

interface Played extends ReplayedChapter {
  end: ClusterState;
  /** The first move that has failed, although it worked in class. */
  failure?: { move: string; message: string };
}

/** Throws `BadLesson` if the chapters are more than a lesson can hold. */
export async function replayChapters(
  plan: ReplayPlan,
  platform: SandboxPlatform,
  yieldIfDue: () => Promise<void>,
): Promise<LectureReplay> {
  // The moves are played as they are read back, so that the replay also tries the Markdown.
  const lesson = readMarkdownLesson(writeBareLesson(plan), '');
  const { start, travel, files } = await openCluster(lesson, platform, () => {});
  const { world, recording } = travel.branch;
  world.observer = null;
  const player = new ChapterPlayer(
    sandboxOf(world, start, files, platform, (input) => recording.note(world, input)),
    yieldIfDue,
  );
  for (const text of lesson.setup ?? []) await player.playIfPossible(parseMove(text));
  const played: Played[] = [];
  const paused: (StepPlayer | null)[] = [];
  for (const [index, chapter] of plan.chapters.entries()) {
    paused.push(index > 0 ? await changedByPause(player) : null);
    const before = chapter.form === 'plain' ? null : player.fork();
    const result = await player.playChapter(buttonsOf(lesson.steps[index]!), chapter);
    if (before) result.tried = await tryGoals(before, world, chapter.moves, chapter.form === 'exercise');
    played.push(result);
  }
  const difference = firstDifference(plan, played);
  const ends = played.map(({ end }) => end);
  return {
    link: await encodeLink(saveSession(start, travel)),
    chapters: played.map(({ end: _end, failure: _failure, ...chapter }) => chapter),
    difference,
    afterPause: difference ? null : await firstPauseDifference(paused, lesson.steps, ends, plan),
    unsteady: plan.unsteady,
  };
}

class ChapterPlayer extends StepPlayer {
  async playChapter(moves: readonly Move[], plan: ChapterPlan): Promise<Played> {
    const began = this.#position;
    const commands: ReplayedChapter['commands'][number][] = [];
    /** By the event that began the story. */
    const stories = new Map<number, Snapshot>();
    let afterRequest: Snapshot | undefined;
    let failure: Played['failure'];
    const look = (): void => {
      const moment = this.#diagnosed(began.at);
      const { story, typedRequest } = moment;
      if (story && story.startedAt >= began.at) stories.set(firstTriggerOf(story), moment);
      if (typedRequest && typedRequest !== afterRequest?.typedRequest) afterRequest = moment;
    };
    for (const [index, move] of moves.entries()) {
      if (move.kind === 'wait') {
        for (let left = move.seconds; left > 0; left -= LOOK_SECONDS)
          await this.pass(Math.min(left, LOOK_SECONDS)).then(look);
        continue;
      }
      const message = await this.#perform(move, commands);
      const written = plan.moves[index]!;
      if (message !== null && !plan.failing.includes(written)) failure ??= { move: written, message };
      look();
    }
    const told = [...stories.values()].map(({ typedRequest: _request, ...moment }) => moment);
    const end = clusterStateOf(this.world);
    return {
      commands,
      recaps: told.length > 0 ? told : [afterRequest ?? this.#diagnosed(began.at)],
      began,
      ended: this.#position,
      end,
      ...(failure && { failure }),
    };
  }

  /** Returns why the move has failed, or null. */
  async #perform(move: Move, commands: ReplayedChapter['commands'][number][]): Promise<string | null> {
    try {
      const result = await this.play(move);
      if (!result || move.kind !== 'command') return null;
      commands.push({ host: move.host, command: move.command, output: result.screen });
      const { exit } = result;
      return exit === 0 || result.timedOut ? null : (result.screen.findLast(isMessage) ?? t`Exit status ${exit}`);
    } catch (error) {
      if (error instanceof ImpossibleMove) return error.message;
      throw error;
    }
  }

  /** The snapshot as the page gets it, with the chapter's latest request. */
  #diagnosed(since: number): Snapshot {
    const snapshot = this.world.snapshot();
    const { pacing: _pacing, ...diagnosis } = diagnose(this.world, snapshot);
    const { typedRequest } = this.world;
    return { ...snapshot, ...diagnosis, ...(typedRequest && typedRequest.ref.sentAt >= since && { typedRequest }) };
  }

  /** No goals are watched here, so the snapshots in between can be saved. */
  protected override observe(): void {
    this.world.takeEvents();
  }

  get #position(): ReplayedChapter['began'] {
    return { at: this.world.now, upTo: this.world.lastEventId };
  }
}

/**
 * A chapter may end in the middle of a story, where timing alone makes a difference. So it counts only if the difference
 * lasts to the end, or one of its moves has failed.
 */
function firstDifference(plan: ReplayPlan, played: readonly Played[]): LectureDifference | null {
  const last = played.length - 1;
  const lasting = differingNames(plan.end, played[last]!.end, plan.unsteady);
  for (const [chapter, { end, failure }] of played.entries()) {
    const inClass = chapter === last ? plan.end : plan.chapters[chapter]!.end;
    if (failure) return { chapter, is: 'fails', ...failure };
    const name = inClass && lasting.find((one) => inClass[one] !== end[one]);
    if (name) return { chapter, ...stateDifference(name, inClass, end) };
  }
  return null;
}
