import { t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'swarm-unreadable'> = ({ figures }) => ({
  ...unreadableText(figures),
  command: 'docker node ls',
  remedy: t`Check the manager and the connection to it. The picture resumes by itself.`,
});

function unreadableText({ cause, reason, manager, wasRead }: FindingFigures['swarm-unreadable']): {
  symptom: string;
  cause: string;
} {
  switch (cause) {
    case 'stalled':
      return {
        symptom: t`The swarm does not respond.`,
        cause: sentences(
          t`The daemon at ${manager} answers, but requests about the swarm hang.`,
          t`The managers may be electing a leader, or may have lost their quorum.`,
        ),
      };
    case 'unreachable':
      return {
        symptom: t`No response from ${manager}.`,
        cause: sentences(wasRead && t`The swarm itself may still be running.`, reason),
      };
    case 'refused':
      return { symptom: t`The swarm cannot be read from ${manager}.`, cause: reason };
  }
}
