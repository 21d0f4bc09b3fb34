/** The user-facing text for the finding that Docker has refused a command. `figures` is the data from rule.ts. */

import { t } from '@lingui/core/macro';
import { onlyReads } from '../../../protocol/command-report.ts';
import type { FindingFigures, Refusal } from '../../../protocol/finding.ts';
import { failedText } from '../../words/findings/refusal-words.ts';
import type { FindingText, FindingTextBuilder } from '../../words/findings/words.ts';
import { fileMismatchText } from '../../words/mismatches/file-text.ts';
import { explainMismatch } from '../../words/mismatches/mismatch-text.ts';
import { explainScope } from '../../words/mismatches/scope-text.ts';
import { backoffText } from '../../words/wait-text.ts';
import { quoted } from '../../words/wording.ts';
import { usageErrorText } from './misfit-words.ts';
import { explainRefusal } from './refusal-words.ts';

/** The swarm that got the command lacks an object, which the one on the page may have. */
const MISSING_FROM_SWARM: ReadonlySet<Refusal> = new Set([
  'no-service',
  'no-node',
  'no-stack',
  'empty-stack',
  'no-network',
  'external-network',
  'no-secret',
  'no-config',
]);

export const words: FindingTextBuilder<'command-refused'> = ({ subject: { name: node }, figures }) => {
  const { command } = figures;
  const isOtherSwarm = figures.isElsewhere && MISSING_FROM_SWARM.has(figures.reason);
  return {
    symptom: symptomOf(figures, node),
    ...(figures.misfit ? usageErrorText(command, figures.misfit) : explainRefusal(figures, node)),
    ...mismatchText(figures, node),
    ...(figures.isBackedOff && { cause: backoffText() }),
    ...(isOtherSwarm && {
      cause: t`${node} is in a separate swarm, which the page does not show.`,
      remedy: t`To reach the swarm on the page, run the command on one of its managers.`,
    }),
  };
};

function mismatchText(
  { mismatch, command, reason }: FindingFigures['command-refused'],
  node: string,
): Partial<FindingText> {
  // These reasons say more about the same line.
  if (!mismatch || reason === 'env-not-read' || reason === 'depends-on-condition') return {};
  if (mismatch.of === 'file') return { ...fileMismatchText(mismatch), host: node };
  const explanation = mismatch.of === 'scope' ? explainScope(mismatch, command, node) : explainMismatch(mismatch);
  return { remedy: null, host: undefined, ...explanation };
}

function symptomOf({ command, reason, isPartial, noEffect }: FindingFigures['command-refused'], node: string): string {
  if (isPartial) return t`\`${command}\` made only some of its changes.`;
  if (noEffect === undefined) return failedText(command, node);
  if (reason === 'empty-list') return t`\`${command}\` listed nothing on ${node}.`;
  if (noEffect === '') return t`\`${command}\` did nothing on ${node}.`;
  const answer = quoted(noEffect);
  return onlyReads(command) ? t`\`${command}\` listed nothing: ${answer}.` : t`\`${command}\` did nothing: ${answer}.`;
}
