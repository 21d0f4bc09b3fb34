/** The user-facing text for the finding that a real swarm cannot be read. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { forceNewClusterAdvice } from '../../words/findings/cluster-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'swarm-unreadable'> = ({
  figures: { cause, reason: error, manager, wasRead },
}) => {
  const remedy = t`Check the manager and the connection to it. The picture resumes by itself.`;
  if (cause === 'no-leader')
    return {
      symptom: t`The manager at ${manager} knows of no leader.`,
      cause: t`The managers may be electing a leader, or may have lost their quorum.`,
      details: t`Docker reports the same error in both cases, and also if only this manager is cut off.`,
      remedy: [
        t`An election ends by itself. If this lasts, bring back enough managers for a majority.`,
        forceNewClusterAdvice(),
      ],
    };
  if (cause === 'stalled')
    return {
      symptom: t`The swarm does not respond.`,
      cause: t`The managers may be electing a leader, or may have lost their quorum.`,
      details: t`The daemon at ${manager} answers, but requests about the swarm hang.`,
      remedy,
    };
  return {
    symptom: cause === 'refused' ? t`The swarm cannot be read from ${manager}.` : t`No response from ${manager}.`,
    cause: error && t`Last error: “${error}”.`,
    details: cause === 'unreachable' && wasRead && t`The swarm itself may still be running.`,
    remedy,
  };
};
