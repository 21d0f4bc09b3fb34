/** The user-facing text for the finding that a lost manager counts beside its replacement. rule.ts supplies `figures`. */
import { plural, t } from '@lingui/core/macro';
import { DEMOTE, runCommand } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'manager-still-counts'> = ({ figures: { lost, added, quorum } }) => {
  const { reachable, needed, total } = quorum;
  const nodes = shortList(lost);
  return {
    symptom: plural(lost.length, {
      one: `${added} is a manager now, but ${nodes} still counts until it is demoted.`,
      other: `${added} is a manager now, but ${nodes} still count.`,
    }),
    cause: plural(reachable - needed, {
      0: `The quorum is ${needed} of ${total}, so no other manager may fail.`,
      one: `The quorum is ${needed} of ${total}, so only one more may fail.`,
      other: `The quorum is ${needed} of ${total}, so # more may fail.`,
    }),
    details: t`The quorum is a majority of all managers, including the Unreachable ones.`,
    remedy: lost.map((node) => runCommand(DEMOTE, { node })),
  };
};
