import { t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'swarm-unreadable'> = ({ figures: { cause, reason: error, manager, wasRead } }) => {
  const remedy = t`Check the manager and the connection to it. The picture resumes by itself.`;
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
