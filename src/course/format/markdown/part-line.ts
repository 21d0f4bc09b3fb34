/** Finds the line on which a goal, an action or a wrong solution is written, for the messages of the playtest. */
import type { Tokens } from 'marked';
import { fenceName, type Located, locateMoves } from './read-blocks.ts';
import { linesBeforeItem } from './read-yaml.ts';

export type ActionBlock = 'setup' | 'run' | 'do' | 'solution' | 'alternative';

export interface StepPart {
  block: ActionBlock | 'goals' | 'wrong';
  /** The index of the action, goal or `wrong` block. Without it, the whole block is meant. */
  index?: number;
}

/** Returns the line of a part in a section from `readSections`, or that of the heading if the part is missing. */
export function lineOfPart(section: readonly Located[], { block, index }: StepPart): number {
  const blocks = section.filter((one): one is Located<Tokens.Code> => fenceName(one.token) === block);
  const [first] = blocks;
  if (!first || index === undefined) return (first ?? section[0]!).line;
  if (block === 'goals') return first.line + 1 + linesBeforeItem(first.token.text, index);
  return (block === 'wrong' ? blocks : blocks.flatMap((one) => locateMoves(one, null)))[index]!.line;
}
