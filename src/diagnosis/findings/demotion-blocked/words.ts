import { plural, t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'demotion-blocked'> = ({ subject: { name: node }, figures: { unreachable } }) => {
  const others = listOf(unreachable);
  return {
    symptom: t`The demotion of ${node} has not taken effect.`,
    cause: t`The leader removes a manager only if a majority of the remaining ones is reachable.`,
    details: plural(unreachable.length, { one: `${others} is Unreachable.`, other: `${others} are Unreachable.` }),
    remedy: t`Bring back or demote the Unreachable managers. The leader keeps trying.`,
  };
};
