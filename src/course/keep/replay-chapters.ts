/** Records a kept lesson: plays its lines in a new cluster, as a student's page does, and compares that with the class. */
import { t } from '@lingui/core/macro';
import { ENGINE_VERSION } from '../../protocol/earlier-rules.ts';
import type {
  ChapterPlan,
  ClusterState,
  LectureDifference,
  LectureReplay,
  ReplayedChapter,
  ReplayPlan,
} from '../../protocol/kept-lecture.ts';
import { printedKind } from '../../protocol/lecture-note.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { firstTriggerOf } from '../../protocol/story.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { withTime } from '../format/move.ts';
import { recordingOf, stretchOf } from '../format/recording.ts';
import { StepPlayer } from '../playtest/step-player.ts';
import { openRecording } from '../recording/open-recording.ts';
import { RecordingPlayer } from '../recording/recording-player.ts';
import { isMessage } from '../trials/trials.ts';
import { storySince, withNetScaling } from './chapter-stories.ts';
import { clusterStateOf, differingNames, stateDifference } from './cluster-state.ts';
import { decisionsToKeep } from './decisions-to-keep.ts';
import { tryGoals } from './try-goals.ts';
import { writeBareLesson } from './write-lesson.ts';

interface Played extends ReplayedChapter {
  /** The cluster before the next chapter's first action, where the class's is compared. */
  end: ClusterState;
  /** The first move that has failed, although it worked in class. */
  failure?: { move: string; message: string };
  /** The output of each move that has run. */
  screens: readonly (readonly string[] | undefined)[];
}

/**
 * The lines lack the class's false starts and its Browser's requests. If that decides a race the other way, the lesson
 * is steered as on another engine. Throws `BadLesson` if the chapters are more than a lesson can hold.
 */
export async function replayChapters(
  plan: ReplayPlan,
  platform: SandboxPlatform,
  yieldIfDue: () => Promise<void>,
): Promise<LectureReplay> {
  const unaided = await record(plan, false, platform, yieldIfDue);
  if (!unaided.difference || !plan.isAsInClass) return unaided;
  const steered = await record(plan, true, platform, yieldIfDue);
  return steered.difference ? unaided : steered;
}

async function record(
  plan: ReplayPlan,
  isSteered: boolean,
  platform: SandboxPlatform,
  yieldIfDue: () => Promise<void>,
): Promise<LectureReplay> {
  const { opening, decisions, unsteady, chapters } = plan;
  const lines = chapters.map(({ moves, times }) => moves.map((move, index) => withTime(move, times[index])));
  // The lines are played as they are read back, so that the replay also tries the Markdown.
  const recording = recordingOf(readMarkdownLesson(writeBareLesson(opening, { decisions }, lines), ''));
  const steering = isSteered ? recording.recorded!.decisions : null;
  const { start, travel, sandbox } = await openRecording(recording, steering, platform);
  const { world } = sandbox;
  const player = new ChapterPlayer(sandbox, recording.lines, yieldIfDue);
  const seen: Omit<Played, 'lines' | 'commands' | 'screens'>[] = [];
  await player.openStep(0);
  for (const [index, { form, moves }] of chapters.entries()) {
    const before = form === 'plain' ? null : new StepPlayer(sandbox, yieldIfDue).fork();
    const watched = await player.watchChapter(index);
    const tried = before && (await tryGoals(before, world, moves, form === 'exercise'));
    await player.openStep(index + 1);
    seen.push({ ...watched, ...(tried && { tried }), end: clusterStateOf(world) });
  }
  // No story tells of some changes, such as the end of a container's script. The lesson then skips to the class's end.
  const endsLate = plan.isAsInClass && differingNames(plan.end, seen.at(-1)!.end, unsteady).length > 0;
  if (endsLate) {
    await player.passUntil(plan.endsAt);
    seen.at(-1)!.end = clusterStateOf(world);
  }
  const link = await encodeLink(saveSession(start, travel));
  const moves = chapters.flatMap((chapter) => chapter.moves);
  const recorded = isSteered
    ? { decisions }
    : { engine: ENGINE_VERSION, decisions: decisionsToKeep(world, moves, unsteady) };
  await player.awaitLast();
  // A command may end during a later chapter.
  const played = seen.map((one, index) => ({ ...one, ...player.resultsOf(index, chapters[index]!) }));
  const last = played.findLast((one) => one.lines.length > 0);
  if (endsLate && last) last.lines = [...last.lines, withTime('wait 0', plan.endsAt)];
  return {
    link,
    chapters: played.map(({ end: _end, failure: _failure, screens: _screens, ...chapter }) => chapter),
    difference: firstDifference(plan, played),
    unsteady,
    recorded,
  };
}

class ChapterPlayer extends RecordingPlayer {
  /** Called after each slice of time while a line is watched. */
  #look: (() => void) | null = null;

  async watchChapter(step: number): Promise<Pick<Played, 'recaps' | 'began' | 'ended'>> {
    const [began, start] = [this.#position, this.world.snapshot()];
    /** By the event that began the story. */
    const stories = new Map<number, Snapshot>();
    let afterRequest: Snapshot | undefined;
    const look = (): void => {
      const moment = this.#diagnosed(began.at);
      const { typedRequest } = moment;
      const story = moment.story && storySince(moment.story, began.at);
      if (story) stories.set(firstTriggerOf(story), { ...moment, story });
      if (typedRequest && typedRequest !== afterRequest?.typedRequest) afterRequest = moment;
    };
    for (const { end } = stretchOf(this, step); this.next < end; this.#look = null) {
      await this.reachNext();
      this.#look = look;
      await this.playUpTo(this.next + 1);
    }
    const told = [...stories.values()].map(({ typedRequest: _request, ...moment }) => moment);
    return {
      recaps: told.length > 0 ? withNetScaling(told, start) : [afterRequest ?? this.#diagnosed(began.at)],
      began,
      ended: this.#position,
    };
  }

  resultsOf(step: number, { moves, failing }: ChapterPlan): Pick<Played, 'lines' | 'commands' | 'failure' | 'screens'> {
    const { first } = stretchOf(this, step);
    const results = moves.map((written, index) => ({
      written,
      move: this.lines[first + index]!.move,
      ...this.ends.get(first + index),
    }));
    const [failure] = results.flatMap(({ written, outcome = 0, screen = [], timedOut }) => {
      if (outcome === 0 || outcome === 'done' || timedOut || failing.includes(written)) return [];
      const exit = outcome;
      return { move: written, message: screen.findLast(isMessage) ?? t`Exit status ${exit}` };
    });
    return {
      lines: results.map(({ written, move }) => withTime(written, move.at)),
      commands: results.flatMap(({ move, outcome, screen = [] }) =>
        move.kind === 'command' && outcome !== 'refused'
          ? { host: move.host, command: move.command, output: screen }
          : [],
      ),
      screens: results.map(({ screen }) => screen),
      ...(failure && { failure }),
    };
  }

  /** The snapshot as the page gets it, with the chapter's latest request. */
  #diagnosed(since: number): Snapshot {
    const snapshot = this.world.snapshot();
    const { pacing: _pacing, ...diagnosis } = diagnose(this.world, snapshot);
    const { typedRequest } = this.world;
    return { ...snapshot, ...diagnosis, ...(typedRequest && typedRequest.ref.sentAt >= since && { typedRequest }) };
  }

  protected override observe(): void {
    super.observe();
    this.#look?.();
  }

  get #position(): ReplayedChapter['began'] {
    return { at: this.world.now, upTo: this.world.lastEventId };
  }
}

/**
 * A chapter may end in the middle of a story, where timing alone makes a difference. So it counts only if the difference
 * lasts to the end, or one of its moves has failed. After an edit, the chapters end at other times than in class, so
 * only the lesson's end is compared.
 */
function firstDifference(plan: ReplayPlan, played: readonly Played[]): LectureDifference | null {
  const last = played.length - 1;
  const lasting = differingNames(plan.end, played[last]!.end, plan.unsteady);
  for (const [chapter, { end, failure, screens }] of played.entries()) {
    const inClass = chapter === last ? plan.end : plan.isAsInClass && plan.chapters[chapter]!.end;
    if (failure) return { chapter, is: 'fails', ...failure };
    const name = inClass && lasting.find((one) => inClass[one] !== end[one]);
    if (name) return { chapter, ...stateDifference(name, inClass, end) };
    const output = plan.isAsInClass && outputDifference(plan, chapter, screens);
    if (output) return output;
  }
  return null;
}

/** Finds a command that has lost its output, or has gained an error about a mistake. */
function outputDifference(
  plan: ReplayPlan,
  chapter: number,
  screens: Played['screens'],
): LectureDifference | undefined {
  const { moves, times } = plan.chapters[chapter]!;
  return moves.flatMap((move, index): LectureDifference | [] => {
    const inClass = plan.printed?.find((one) => one.move === move && one.at === times[index])?.kind;
    const screen = screens[index];
    if (!inClass || !screen) return [];
    const inReplay = printedKind(screen.join('\n'));
    return inReplay === inClass || inReplay === 'text' ? [] : { chapter, is: 'prints', move, inClass, inReplay };
  })[0];
}
