/** Takes a kept lesson through the calls that a student's page sends to its worker. */
import type { Lesson } from '../../course/format/lesson.ts';
import { recordingOf, stretchOf } from '../../course/format/recording.ts';
import { clusterStateOf } from '../../course/keep/cluster-state.ts';
import { createCluster } from '../../images/clusters.ts';
import type { ClusterState } from '../../protocol/kept-lecture.ts';
import type { ReplayDifference } from '../../protocol/replay.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { Teacher } from './teacher.ts';

export class LectureStudent {
  /** It types and clicks as a teacher does. */
  readonly page = new Teacher({ createWorld: (start) => (this.#created = createCluster(start)) });
  /** The page's cluster, until a branch replaces it. */
  world!: World;
  differences: ReplayDifference[] = [];
  /** How often it has had to return to the recording. */
  returns = 0;
  #created!: World;
  readonly #lesson: Lesson;

  constructor(lesson: Lesson) {
    this.#lesson = lesson;
  }

  async open(): Promise<this> {
    const { start, moment } = this.#lesson;
    const { call } = this.page;
    if (moment === undefined) await call({ call: 'load', start, clients: true, paused: true });
    else await call({ call: 'open', moment: { link: moment } });
    this.world = this.#created;
    ({ differences: this.differences } = await call({
      call: 'open-recording',
      recording: recordingOf(this.#lesson),
      runsOnBranch: true,
    }));
    return this;
  }

  /** Presses Next, up to this step. */
  async enter(step: number): Promise<this> {
    const { first, end } = stretchOf(recordingOf(this.#lesson), step);
    const reach = () => this.page.call({ call: 'reach-line', line: first, skipsIdle: first < end });
    if ((await reach()).isReached) return this;
    this.returns++;
    await this.open();
    if (!(await reach()).isReached) throw new Error(`step ${step} cannot be reached`);
    return this;
  }

  /** Enters a step and presses Play. Time passes in slices of this many seconds, as it does in frames. */
  async play(step: number, slice = 7.7): Promise<this> {
    await this.enter(step);
    const { first, end } = stretchOf(recordingOf(this.#lesson), step);
    for (let line = first; line < end; line++) {
      const { until } = await this.page.call({ call: 'begin-line', line });
      if (until === null) throw new Error(`line ${line} cannot be played`);
      while (this.world.now < until) await this.page.talk(Math.min(slice, (until - this.world.now) / 1e6));
    }
    return this;
  }
}

/**
 * Plays every step. Time stands still while a student reads, so `pauses` are the seconds for which one lets it run
 * before the steps with these indexes.
 */
export async function takeLecture(
  lesson: Lesson,
  pauses: Readonly<Record<number, number>> = {},
): Promise<LectureStudent> {
  const student = await new LectureStudent(lesson).open();
  for (const step of lesson.steps.keys()) {
    await student.page.talk(pauses[step] ?? 0);
    await student.play(step);
  }
  return student;
}

/** Returns a student who has played the first `steps` steps. */
export async function playedUpTo(lesson: Lesson, steps: number): Promise<LectureStudent> {
  return takeLecture({ ...lesson, steps: lesson.steps.slice(0, steps) });
}

export const endForStudent = async (lesson: Lesson, pauses?: Readonly<Record<number, number>>): Promise<ClusterState> =>
  clusterStateOf((await takeLecture(lesson, pauses)).world);
