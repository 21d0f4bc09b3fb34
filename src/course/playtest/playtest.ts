/** Tests a lesson file for its author, by playing every attempt in every mode. The page and `npm run lesson` use it. */
import { t } from '@lingui/core/macro';
import type { LessonProblem } from '../../protocol/lesson-problem.ts';
import { InvalidSessionError } from '../../sandbox/saved/saved-session.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { Lesson } from '../format/lesson.ts';
import { readLessonFile } from '../format/lesson-formats.ts';
import { BadLesson, LessonMistake } from '../format/markdown/mistake.ts';
import { lineOfPart } from '../format/markdown/part-line.ts';
import { readAttempts, readSections } from '../format/markdown/read-markdown.ts';
import { PLAY_MODES, type PlayMode, type PlayResult, playLesson } from './play-lesson.ts';

interface Options {
  isCancelled?: () => boolean;
  onPlayed?: (lesson: Lesson, mode: PlayMode, outcome: PlayResult) => void;
}

/** Returns the first problem of each goal, action and wrong solution, in the order of the file. Throws `Cancelled`. */
export async function playtest(
  file: string,
  platform: SandboxPlatform,
  options: Options = {},
): Promise<LessonProblem[]> {
  try {
    return await playAttempts(file, platform, options);
  } catch (error) {
    if (!(error instanceof BadLesson || error instanceof InvalidSessionError)) throw error;
    return [{ line: error instanceof LessonMistake ? error.line : null, message: error.message }];
  }
}

async function playAttempts(file: string, platform: SandboxPlatform, options: Options): Promise<LessonProblem[]> {
  const first = readLessonFile(file, '');
  const isMarkdown = first.source !== undefined;
  const problemsByPart = new Map<string, LessonProblem>();
  for (const [attempt, lesson] of (isMarkdown ? readAttempts(file, '') : [first]).entries()) {
    const sections = isMarkdown ? readSections(file, attempt) : null;
    const appliesToLesson = (mode: PlayMode): boolean =>
      mode === 'solution' || mode === 'slow' || lesson.steps.some((step) => step[mode]);
    for (const mode of PLAY_MODES.filter(appliesToLesson)) {
      const outcome = await playLesson(lesson, mode, platform, options.isCancelled);
      options.onPlayed?.(lesson, mode, outcome);
      for (const problem of outcome.problems) {
        const step = lesson.steps[problem.step];
        const position = step?.position ?? problem.step;
        const key = [position, problem.block, problem.index].join();
        const line = sections && lineOfPart(sections[position + 1]!, problem);
        if (!problemsByPart.has(key))
          problemsByPart.set(key, { line, message: messageOf(problem.text, line, step?.title, attempt + 1) });
      }
    }
  }
  return [...problemsByPart.values()].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
}

function messageOf(text: string, line: number | null, title: string | undefined, attempt: number): string {
  const position = [line && t`Line ${line}`, title && t`step “${title}”`, attempt > 1 && t`attempt ${attempt}`];
  return [position.filter(Boolean).join(', '), text].filter(Boolean).join(': ');
}
