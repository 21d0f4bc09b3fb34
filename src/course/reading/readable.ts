/** Decides which parts of the course the static lesson pages and the search may show without giving away solutions. */
import type { Block } from '../format/blocks.ts';
import { blocksOf, type Lesson, type Step } from '../format/lesson.ts';
import { isChapterTest, isPuzzle, paths } from '../outline.ts';
import { asExercise, withInstructionsMarked } from './simulator-instructions.ts';

/** The final project has no page, because all its steps lead up to one challenge. */
const FINAL_PROJECT = 'final-project';

/** The ids of the lessons that have a page, in the order of their paths. */
export const readableLessons: readonly string[] = paths
  .flatMap(({ chapters }) => chapters.flatMap(({ lessons }) => lessons))
  .filter((id) => !isChapterTest(id) && !isPuzzle(id) && id !== FINAL_PROJECT);

export const isReadable = (id: string): boolean => readableLessons.includes(id);

/** All that may be shown of a step. Of a challenge, that is only its task. */
export interface ReadableStep extends Pick<Step, 'title' | 'kind' | 'predict'> {
  /** Counted from 1, as in `?lesson=ID&step=N`. */
  number: number;
  blocks: readonly Block[];
  /** True if its actions and output may be shown too. From the first challenge on, they would reveal a solution. */
  isPlayed: boolean;
}

export function readableSteps({ id, steps }: Lesson): ReadableStep[] {
  if (!isReadable(id)) return [];
  return steps.map((step, index) => {
    const { title, kind, predict } = step;
    return {
      number: index + 1,
      title,
      ...(kind && { kind }),
      ...(predict && kind !== 'challenge' && { predict }),
      blocks: readableBlocks(step, simulatorAddress(id, index + 1)),
      isPlayed: steps.slice(0, index + 1).every((one) => one.kind === undefined),
    };
  });
}

function readableBlocks(step: Step, address: string): readonly Block[] {
  const blocks = blocksOf(step);
  if (step.kind === 'challenge')
    return asExercise(
      blocks.filter(({ kind }) => kind !== 'buttons' && kind !== 'question'),
      address,
    );
  // Whatever a recap says before its points is about the solved challenge.
  const points = step.kind === 'recap' ? blocks.findIndex(({ kind }) => kind !== 'paragraph') : 0;
  return blocks.slice(Math.max(0, points)).map((block) => withInstructionsMarked(block, address));
}

/** The address of a step in the simulator, relative to the lesson's page. */
export const simulatorAddress = (id: string, step: number): string => `../?lesson=${id}&step=${step}`;

/** The address of a lesson's page, relative to the simulator. `step` is a step's `number`, which a recap has too. */
export function readingPath(id: string, step?: number | 'recap'): string {
  const anchor = step === undefined ? '' : step === 'recap' ? '#recap' : `#step-${step}`;
  return `read/${id}.html${anchor}`;
}
