/** Finds the hosts that a lab sheet's text means without naming them, as in "on both machines" or "on each worker". */
import { BEFORE_ON, sentencesOf } from './prose-hosts.ts';

const GROUP =
  /(both|beiden|all|allen|each|every|jedem)(?: of)?(?: the| your| our)?(?: two| three| four| five)?(?: (them|workers?|managers?|(?:node|host|machine|server|vm)s?|rechnern?|knoten))?(?: (?:node|host|machine)s?)?/
    .source;
const OPENS_CLAUSE = new RegExp(`${BEFORE_ON}${GROUP}(?= ?[,:.(]|$| (?:to|run|aus)\\b)`);
/** "The service runs on both nodes:" says where something is, and an instruction begins with its verb. */
const ENDS_INSTRUCTION = new RegExp(
  `^\\W*(?:(?:now|then|next|first),? )?(?:run|execute|make|create|install|pull|open|prepare|do|repeat) .* on ${GROUP}:?$`,
);

export interface Groups {
  all: readonly string[];
  workers: readonly string[];
  managers: readonly string[];
  /** The two hosts that the text has named together last. */
  pair: readonly string[];
}

/** Reads the text's last sentence. Returns no hosts if it means no group, or not clearly one. */
export function groupInProse(text: string, { all, workers, managers, pair }: Groups): readonly string[] {
  const sentence = sentencesOf(text).at(-1)!.slice(0, 300).toLowerCase().replace(/[*`]/g, '');
  const [, quantifier, noun = ''] = OPENS_CLAUSE.exec(sentence) ?? ENDS_INSTRUCTION.exec(sentence) ?? [];
  if (!quantifier) return [];
  if (noun.startsWith('worker')) return workers;
  if (noun.startsWith('manager')) return managers;
  if (/both|beiden/.test(quantifier)) return [all, pair, workers].find(({ length }) => length === 2) ?? [];
  return noun === 'them' ? [] : all;
}
