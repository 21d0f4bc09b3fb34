import { t } from '@lingui/core/macro';
import { NODE_LS, removal } from '../../words/findings/node-words.ts';
import { outageReason, outageText } from '../../words/findings/outage-text.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'node-left'> = ({
  subject: { id, name: node },
  figures: { role, outage, isDown, hasRejoined, twin, isOff, hasNoManager, isBeingDemoted },
}) => {
  // Two entries of one name can only be told apart by id.
  const entry = twin ? id.slice(0, 12) : node;
  return {
    symptom: hasRejoined
      ? t`An old entry of ${node} remains, and the host has joined as a new node.`
      : outageText(node, outage),
    cause: sentences(
      isOff && outageReason('power'),
      isDown
        ? t`The entry stays in the list as Down until you remove it.`
        : !hasNoManager && t`The managers were not told, so they treat it as a silent node.`,
      role === 'manager' &&
        !hasNoManager &&
        (isBeingDemoted
          ? t`Its demotion is unfinished, so it still counts as a manager that does not vote.`
          : t`It was not demoted, so it still counts as a manager that does not vote.`),
    ),
    command: NODE_LS,
    remedy: hasNoManager
      ? ''
      : isBeingDemoted
        ? t`Once it is a worker and Down, run docker node rm ${entry}.`
        : removal(entry, role, isDown),
  };
};
