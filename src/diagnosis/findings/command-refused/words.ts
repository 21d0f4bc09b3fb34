import { t } from '@lingui/core/macro';
import type { Refusal } from '../../../protocol/finding.ts';
import { failedText } from '../../words/findings/refusal-words.ts';
import type { Words } from '../../words/findings/words.ts';
import { misfitWords } from './misfit-words.ts';
import { explainRefusal } from './refusal-words.ts';

/** The swarm that got the command lacks an object, which the one on the page may have. */
const MISSING_FROM_SWARM: ReadonlySet<Refusal> = new Set([
  'no-service',
  'no-node',
  'no-stack',
  'no-network',
  'external-network',
  'no-secret',
  'no-config',
]);

export const words: Words<'command-refused'> = ({ subject: { name: node }, figures }) => {
  const { command } = figures;
  const isOtherSwarm = figures.isElsewhere && MISSING_FROM_SWARM.has(figures.reason);
  return {
    symptom: figures.isPartial ? t`\`${command}\` made only some of its changes.` : failedText(command, node),
    ...(figures.misfit ? misfitWords(command, figures.misfit) : explainRefusal(figures, node)),
    ...(isOtherSwarm && {
      cause: t`${node} is in a separate swarm, which the page does not show.`,
      remedy: t`To reach the swarm on the page, run the command on one of its managers.`,
    }),
  };
};
