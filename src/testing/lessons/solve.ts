/** Plays a lesson in one way, and gives its problems as one text for a test to compare. */
import type { Lesson } from '../../course/format/lesson.ts';
import { type PlayMode, playLesson } from '../../course/playtest/play-lesson.ts';
import { platform } from '../fixtures/lesson-player.ts';

interface Solved {
  problem: string | null;
  log: readonly string[];
}

export async function solve(lesson: Lesson, way: PlayMode): Promise<Solved> {
  const { problems, log } = await playLesson(lesson, way, platform);
  const texts = problems.map(
    ({ step, block, index = 0, text }) => `${lesson.steps[step]?.title ?? ''} (${block} ${index + 1}): ${text}`,
  );
  return { problem: texts.join('\n') || null, log };
}

export const tryWrongSolutions = (lesson: Lesson): Promise<Solved> => solve(lesson, 'wrong');
