/** The user-facing text for the finding that a manager cannot be demoted yet. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'demotion-blocked'> = ({
  subject: { name: node },
  figures: { unreachable },
}) => {
  const others = shortList(unreachable);
  const symptom = t`The demotion of ${node} has not taken effect.`;
  if (unreachable.length === 0)
    return {
      symptom,
      cause: t`It is the last manager, and a swarm needs one.`,
      remedy: t`To withdraw the demotion, run \`docker node promote ${node}\`.`,
    };
  return {
    symptom,
    cause: t`The leader removes a manager only if a majority of the remaining ones is reachable.`,
    details: plural(unreachable.length, { one: `${others} is Unreachable.`, other: `${others} are Unreachable.` }),
    remedy: t`Bring back or demote the Unreachable managers. The leader keeps trying.`,
  };
};
