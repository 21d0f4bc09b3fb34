/** The user-facing text for the finding that a link is slow or lossy. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { undoTcAdvice } from '../../words/findings/network-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'link-degraded'> = ({ figures }) => {
  const { link, pairs, isClogged, isOneWay } = figures;
  const [from, to] = link;
  return {
    symptom:
      isOneWay || isClogged
        ? t`The link from ${from} to ${to} is degraded.`
        : t`The link between ${from} and ${to} is degraded.`,
    cause: isClogged ? t`It is clogged.` : qualityText(figures),
    details: pairs > 1 && plural(pairs - 1, { one: 'One more link is degraded.', other: '# more links are degraded.' }),
    command: `ping -c 10 ${to}`,
    host: from,
    remedy: [{ is: 'restore-links' }, !isClogged && undoTcAdvice()],
  };
};

/** Beside packet loss, a shorter delay would only distract. */
const WORTH_NAMING_MS = 100;

function qualityText({ loss, delayMs, jitterMs = 0 }: FindingFigures['link-degraded']): string {
  const [percent, most] = [Number((loss * 100).toFixed(3)), Math.round(delayMs + jitterMs)];
  if (loss === 0) return t`It delays each packet by up to ${most} ms.`;
  return most < WORTH_NAMING_MS
    ? t`It loses ${percent}% of its packets.`
    : t`It loses ${percent}% of its packets, and delays each by up to ${most} ms.`;
}
