/** Finds the line on which a goal, an action or a wrong solution is written. */
import type { Tokens } from 'marked';
import { fenceName, type Located, locateMoves } from './read-blocks.ts';
import { linesBeforeItem } from './read-yaml.ts';

export type ActionBlock = 'setup' | 'run' | 'do' | 'solution' | 'alternative';

export interface StepPart {
  block: ActionBlock | 'goals' | 'wrong';
  /** Counts the actions, the goals or the `wrong` blocks. Without it, the whole block is meant. */
  index?: number;
}

/** `section` is one of `readSections`. A part that it lacks gets the line of its heading. */
export function lineOfPart(section: readonly Located[], { block, index }: StepPart): number {
  const blocks = section.filter((one): one is Located<Tokens.Code> => fenceName(one.token) === block);
  const [first] = blocks;
  if (!first || index === undefined) return (first ?? section[0]!).line;
  if (block === 'goals') return first.line + 1 + linesBeforeItem(first.token.text, index);
  return (block === 'wrong' ? blocks : blocks.flatMap((one) => locateMoves(one, null)))[index]!.line;
}
