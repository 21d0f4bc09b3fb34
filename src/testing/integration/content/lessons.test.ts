/** Each lesson's solution reaches its goals step by step, and waiting alone does not. */
import { describe, expect, test, vi } from 'vitest';
import { chapters } from '../../../content/lessons/course.ts';
import { type Lesson, piecesOf, solutionOf } from '../../../content/lessons/lesson.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';

vi.setConfig({ testTimeout: 60_000 });

/** Seconds that a step may take after its solution, for elections, grace periods and restarts. */
const STEP_TIMEOUT_SECONDS = 90;
/** Doing nothing for this many seconds must not solve a lesson. */
const IDLE = 45;

const lessons = chapters.flatMap((chapter) => chapter.lessons);
const table = lessons.map((lesson): [string, Lesson] => [lesson.id, lesson]);

/** A goal may hold from the start if it asks that something stays unchanged, but not all goals of a step may. */
async function solve(lesson: Lesson): Promise<void> {
  const player = await LessonPlayer.begin(lesson);
  for (const step of lesson.steps) {
    const before = player.watch(step);
    if (!step.goals) continue;
    expect(before.done, `${step.title}: done before it began`).toBe(false);
    for (const move of solutionOf(step)) await player.play(move);
    if (await player.passUntilDone(STEP_TIMEOUT_SECONDS)) continue;
    const missing = step.goals.filter((_, index) => !player.state.goals[index]).map(({ say }) => say);
    expect.fail(`${step.title}: still missing: ${missing.join('; ')}\n${player.log.slice(-40).join('\n')}`);
  }
}

describe('solutions', () => {
  test.each(table)('%s', (_, lesson) => solve(lesson));
});

describe('waiting alone does not solve a lesson', { tags: ['long'] }, () => {
  test.each(table)('%s', async (_, lesson) => {
    const player = await LessonPlayer.begin(lesson);
    const first = lesson.steps.find(({ goals }) => goals)!;
    player.watch(first);
    expect(await player.passUntilDone(IDLE)).toBe(false);
  });
});

describe('the course', () => {
  test('has at least 24 lessons, each with a unique name and a task', () => {
    expect(lessons.length).toBeGreaterThanOrEqual(24);
    expect(new Set(lessons.map(({ id }) => id)).size).toBe(lessons.length);
    for (const lesson of lessons) expect(lesson.steps.some(({ goals }) => goals)).toBe(true);
  });

  test.each(table)('%s: its buttons, solutions and questions parse', (_, lesson) => {
    const hosts = new Set(lesson.start.hosts.map(({ name }) => name));
    for (const step of lesson.steps) {
      expect(step.text.length).toBeGreaterThan(0);
      for (const move of [
        ...solutionOf(step),
        ...step.text.flatMap(piecesOf).flatMap((p) => ('move' in p ? [p.move] : [])),
      ])
        if (move.kind === 'command') expect(hosts).toContain(move.host);
      if (step.predict) expect(step.predict.answers[step.predict.right]).toBeDefined();
    }
  });
});
