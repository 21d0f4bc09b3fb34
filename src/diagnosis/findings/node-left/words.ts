/** The user-facing text for the finding that a host has left, but is still listed. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import { shortId } from '../../words/docker-terms.ts';
import { removalRemedy } from '../../words/findings/node-words.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import { REMOVE_NODE, runCommand } from '../../words/findings/remedy.ts';
import { type FindingTextBuilder, sentences } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'node-left'> = ({ subject: { id, name: node }, figures }) => {
  const { role, outage, isDown, hasRejoined, twin, isOff, hasNoManager, isBeingDemoted } = figures;
  const symptom = hasRejoined
    ? t`An old entry of ${node} remains, and the host has joined as a new node.`
    : figures.isRefused
      ? t`${node} could not join as a manager, but the swarm lists it.`
      : outageText(node, outage);
  if (hasNoManager) return { symptom, cause: '' };
  // Two entries of one name can only be told apart by id.
  const entry = twin ? shortId(id) : node;
  return {
    symptom,
    cause: isDown
      ? t`The entry stays in the list as Down until you remove it.`
      : t`The managers were not told, so they treat it as a silent node.`,
    details: sentences(
      isOff && outageText(node, 'power'),
      role === 'manager' && t`It still counts as a manager that does not vote.`,
    ),
    remedy: isBeingDemoted
      ? [t`Wait until it is a worker and Down.`, runCommand(REMOVE_NODE, { node: entry, when: 'advice-followed' })]
      : removalRemedy(entry, role, isDown),
  };
};
