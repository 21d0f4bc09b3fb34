/** Reads one step of a Markdown lesson: its visible blocks, and the fenced blocks that hold its settings and checks. */
import { t } from '@lingui/core/macro';
import type { Tokens } from 'marked';
import type { Block } from '../blocks.ts';
import { type Step, solutionOf } from '../lesson.ts';
import { isPuzzleMove } from '../puzzle-rules.ts';
import { LessonMistake } from './mistake.ts';
import { fenceName, type KnownHosts, type Located, readBlock, readMoves } from './read-blocks.ts';
import { readYaml } from './read-yaml.ts';
import { goalsSchema, hintsSchema, predictionSchema, stepSettingsSchema } from './schemas.ts';

type Reader = (block: Located<Tokens.Code>, hosts: KnownHosts) => Partial<Step>;

/** Maps the name of a fenced block to its reader. `line + 1` skips the opening fence. */
const readers: Readonly<Record<string, Reader>> = {
  step({ token, line }) {
    const { view, ...settings } = readYaml(stepSettingsSchema, token.text, line + 1);
    return { ...settings, ...(view && { view }) };
  },
  goals: ({ token, line }) => ({ goals: readYaml(goalsSchema, token.text, line + 1) }),
  hints({ token, line }) {
    const all = readYaml(hintsSchema, token.text, line + 1);
    return {
      // A hint has a condition (`when`), and a clue has none.
      hints: all.flatMap(({ say, when }) => (when ? [{ when, say }] : [])),
      clues: all.flatMap(({ say, when }) => (when ? [] : [say])),
    };
  },
  predict({ token, line }) {
    const { question, answers, ...settings } = readYaml(predictionSchema, token.text, line + 1);
    const correctIndexes = answers.flatMap((answer, index) => (answer.right ? [index] : []));
    const right = correctIndexes.length === 1 ? correctIndexes[0]! : correctIndexes;
    const because = correctIndexes.map((index) => answers[index]!.feedback).join(' ');
    const feedback = answers.map((answer) => answer.feedback ?? because);
    return { predict: { question, answers: answers.map(({ say }) => say), right, because, feedback, ...settings } };
  },
  run: (block, hosts) => ({ run: readMoves(block, hosts) }),
  solution: (block, hosts) => ({ solution: readMoves(block, hosts) }),
  alternative: (block, hosts) => ({ alternative: readMoves(block, hosts) }),
};

/** Builds a step from its heading and the tokens below it. Throws `LessonMistake`. */
export function readStep(heading: Located<Tokens.Heading>, tokens: readonly Located[], hosts: KnownHosts): Step {
  const blocks: Block[] = [];
  const step: Step = { title: heading.token.text, text: [], blocks };
  const seen = new Set<string>();
  for (const { token, line } of tokens) {
    const name = fenceName(token);
    if (token.type === 'code' && name === 'wrong') {
      step.wrong = [...(step.wrong ?? []), readMoves({ token, line }, hosts)];
      continue;
    }
    if (token.type !== 'code' || !Object.hasOwn(readers, name)) {
      blocks.push(readBlock({ token, line }, hosts));
      continue;
    }
    if (seen.has(name)) throw new LessonMistake(line, t`A step can have only one “${name}” block.`);
    seen.add(name);
    Object.assign(step, readers[name]!({ token, line }, hosts));
    if (name === 'predict') blocks.push({ kind: 'question' });
  }
  if (step.kind === 'challenge' && !step.goals?.length)
    throw new LessonMistake(heading.line, t`A challenge needs a “goals” block.`);
  if (step.time === 'decisions' && !step.goals?.length)
    throw new LessonMistake(heading.line, t`A step with “time: decisions” needs a “goals” block.`);
  if (step.puzzle) checkPuzzle(step, heading.line);
  return step;
}

function checkPuzzle(step: Step, line: number): void {
  if (step.kind !== 'challenge' || step.run || !step.solution?.length)
    throw new LessonMistake(line, t`A puzzle is a challenge with a “solution” block and no “run” block.`);
  if (!solutionOf(step).every((move) => move.kind === 'fault' && isPuzzleMove(move.fault)))
    throw new LessonMistake(
      line,
      t`The solution of a puzzle can use only the buttons of the Raft view, while messages are held.`,
    );
}
