// @module-tag slow
/** A learner who looks only at the length, the position or the punctuation of the answers scores about as chance does. */
import { describe, expect, test } from 'vitest';
import { completeLanguages } from '../../content/locales/catalog.ts';
import { plainText } from '../../course/format/blocks.ts';
import { correctAnswers } from '../../course/format/lesson.ts';
import { readInline } from '../../course/format/markdown/read-inline.ts';
import { answerOrder } from '../../course/steps/answer-order.ts';
import { courseFiles, lessonVariants } from './course-files.ts';

/** In percentage points. Far below chance is a tell too, because the learner can then avoid that answer. */
const TOLERANCE = 10;

/** Returns each question once, with its answers in the order in which its first attempt shows them. */
function questionsIn(language) {
  const questions = new Map();
  for (const [lesson, source] of courseFiles(language))
    for (const { attempt = 0, steps } of lessonVariants(source, lesson))
      for (const [index, { predict, position: step = index }] of steps.entries()) {
        if (!predict || questions.has(`${lesson} ${step}`)) continue;
        const shown = answerOrder(predict.answers.length, { lesson, attempt, step }).map((at, position) => ({
          text: plainText(readInline(predict.answers[at])),
          hasCode: predict.answers[at].includes('`'),
          position,
          isRight: correctAnswers(predict).includes(at),
        }));
        questions.set(`${lesson} ${step}`, shown);
      }
  return [...questions.values()];
}

/** Returns the expected percentage of a guesser who picks at random among the answers that rank highest. */
function scoreBy(rank, questions) {
  const hits = questions.map((answers) => {
    const highest = Math.max(...answers.map(rank));
    const picked = answers.filter((answer) => rank(answer) === highest);
    return picked.filter(({ isRight }) => isRight).length / picked.length;
  });
  return (100 * hits.reduce((sum, hit) => sum + hit, 0)) / hits.length;
}

const count =
  (pattern) =>
  ({ text }) =>
    text.match(pattern)?.length ?? 0;

/** Each measure gives two guessers: one picks the most of it, and one the least. */
const MEASURES = {
  characters: ({ text }) => text.length,
  words: count(/\S+/g),
  position: ({ position }) => position,
  commas: count(/,/g),
  punctuation: count(/[,;:.!?()–—]/g),
  reasons: count(/\b(because|since|so|weil|denn|da|also)\b/gi),
  code: ({ hasCode }) => Number(hasCode),
};

const guessers = [
  ...Object.entries(MEASURES).flatMap(([name, measure]) => [
    [`most: ${name}`, measure],
    [`least: ${name}`, (answer) => -measure(answer)],
  ]),
  ['the second answer', ({ position }) => Number(position === 1)],
  ['the third answer', ({ position }) => Number(position === 2)],
];

describe.each(['en', ...completeLanguages])('guessing in "%s"', (language) => {
  const questions = questionsIn(language);
  const chance = scoreBy(() => 0, questions);

  test.each(guessers)('by %s scores as chance does', (_, rank) => {
    const score = scoreBy(rank, questions);
    const figures = `${score.toFixed(1)} % of ${questions.length} questions, where chance is ${chance.toFixed(1)} %`;
    expect(Math.abs(score - chance), figures).toBeLessThanOrEqual(TOLERANCE);
  });
});
