/**
 * Editorial rules for the lessons of the built-in course, such as their length and a closing challenge and recap. A
 * rule is a pair of a condition that must hold and the message that is reported if it does not.
 */
import { plainText, textsOf } from '../../course/format/blocks.ts';
import {
  blocksOf,
  correctAnswers,
  type Lesson,
  type Prediction,
  type Step,
  solutionOf,
} from '../../course/format/lesson.ts';
import { isChapterTest, isPuzzle } from '../../course/outline.ts';

const LESSON_WORDS = { min: 200, max: 600 };
/** More running text than this does not fit a 650 px window beside a question or goals. */
const STEP_WORDS = 70;

const count = (texts: readonly string[]): number => texts.join(' ').split(/\s+/).filter(Boolean).length;
const proseOf = (step: Step): string[] => blocksOf(step).flatMap(textsOf).map(plainText);

/** Counts what every learner reads: text, goals, questions, answers and one feedback. Titles, commands and hints do not count. */
export function wordCount({ steps }: Lesson): number {
  return count(
    steps.flatMap(({ goals = [], predict }, index) => [
      ...proseOf(steps[index]!),
      ...goals.map(({ say }) => say),
      ...(predict ? [predict.question, ...predict.answers, predict.because] : []),
    ]),
  );
}

/** Returns the ways in which an English lesson departs from the course's shape. */
export function shapeProblems(lesson: Lesson): string[] {
  const { steps } = lesson;
  const mayBeShort = isChapterTest(lesson.id) || isPuzzle(lesson.id);
  const words = wordCount(lesson);
  const rules: [boolean, string][] = [
    [lesson.minutes !== undefined && lesson.about !== '', 'needs "minutes" and "about"'],
    [words <= LESSON_WORDS.max && (mayBeShort || words >= LESSON_WORDS.min), `has ${words} words, not 200 to 600`],
    [steps.at(-1)?.kind === 'recap' && steps.at(-2)?.kind === 'challenge', 'must end with a challenge and a recap'],
    [isPuzzle(lesson.id) || steps.some(({ predict }) => predict), 'needs a prediction'],
    [lesson.start.standIns !== undefined, 'needs "images"'],
    ...steps.flatMap((step) =>
      stepRules(step).map(([holds, rule]): [boolean, string] => [holds, `${step.title}: ${rule}`]),
    ),
  ];
  return rules.flatMap(([holds, rule]) => (holds ? [] : [rule]));
}

const SOURCES = /^https:\/\/(docs\.docker\.com|raft\.github\.io)\//;

function linksToSource(step: Step): boolean {
  const inlines = blocksOf(step).flatMap(textsOf).flat();
  return inlines.some((inline) => inline.kind === 'link' && SOURCES.test(inline.url));
}

function stepRules(step: Step): [boolean, string][] {
  const kinds = blocksOf(step).map(({ kind }) => kind);
  const words = count(proseOf(step));
  const isChallenge = step.kind === 'challenge';
  const hasAlternative = step.alternative !== undefined && step.alternative.join() !== step.solution?.join();
  return [
    [words <= STEP_WORDS, `has ${words} words of text, over ${STEP_WORDS}`],
    [
      !step.predict || !kinds.slice(0, kinds.indexOf('question')).includes('buttons'),
      'the question must precede the buttons',
    ],
    [!step.predict || kinds[0] !== 'question', 'the question needs its scenario first'],
    [!step.predict || !standsOutByLength(step.predict), 'the right answer is far shorter or longer than all others'],
    [!isChallenge || !kinds.includes('buttons'), 'a challenge gives no commands'],
    [!isChallenge || (solutionOf(step).length > 0 && hasAlternative), 'needs a solution and a different alternative'],
    [!isChallenge || (step.clues?.length ?? 0) > 0, 'needs a hint without "when"'],
    [!isChallenge || (step.wrong?.length ?? 0) >= 2, 'needs two wrong solutions'],
    [step.kind !== 'recap' || linksToSource(step), "needs a link to Docker's documentation or the Raft paper"],
  ];
}

/**
 * Returns true if length gives the right answers away: the shortest of one group, right or wrong, is over 1.5 times as
 * long as the longest of the other, and over ten characters longer.
 */
function standsOutByLength(predict: Prediction): boolean {
  const lengths = (isRight: boolean): number[] =>
    predict.answers
      .filter((_, index) => correctAnswers(predict).includes(index) === isRight)
      .map(({ length }) => length);
  const [right, wrong] = [lengths(true), lengths(false)];
  const isFarAbove = (long: number[], short: number[]): boolean =>
    Math.min(...long) > Math.max(1.5 * Math.max(...short), Math.max(...short) + 10);
  return wrong.length > 0 && (isFarAbove(right, wrong) || isFarAbove(wrong, right));
}
