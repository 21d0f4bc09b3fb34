/** The user-facing text for the finding that a node's clock is wrong. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'clock-wrong'> = ({
  subject: { name: node },
  figures: { rate, aheadSeconds, silences },
}) => {
  const seconds = String(Math.round(Math.abs(aheadSeconds)));
  const percent = String(Math.round(rate * 100));
  const time =
    aheadSeconds > 0 ? t`The clock of ${node} is ${seconds} s ahead.` : t`The clock of ${node} is ${seconds} s behind.`;
  return {
    symptom: rate === 1 ? time : t`The clock of ${node} runs at ${percent}% of the true speed.`,
    cause:
      rate === 1
        ? t`Its timestamps are wrong, and a certificate can seem expired or not valid yet.`
        : silences
          ? t`The leader expects heartbeats too soon, so it can mark a working node Down.`
          : t`Its heartbeats and timeouts follow that clock.`,
    command: 'date',
    host: node,
    remedy: { is: 'set-clock', node },
  };
};
