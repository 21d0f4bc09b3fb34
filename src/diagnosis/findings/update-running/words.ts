/** The user-facing text for the finding that an update or rollback is under way. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { forceUpdate } from '../../words/findings/remedy.ts';
import { waitText } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'update-running'> = ({
  subject: { name: service },
  figures: { isRollback, hasLeader, awaits, isUnreported, isIdle },
  severity,
}) => {
  const isStuck = severity === 'problem';
  if (isIdle)
    return {
      symptom: t`The rollback of ${service} has no task to replace.`,
      cause: t`Its tasks already have the restored spec, so Docker never reports it as completed.`,
    };
  if (isUnreported && !isStuck)
    return {
      symptom: t`The update of ${service} is unfinished.`,
      cause: t`A later command has cleared its status, so Docker reports neither its end nor a pause.`,
      remedy: [t`Check that no more tasks are being replaced.`, forceUpdate(service, 'advice-followed')],
    };
  const going = isRollback ? t`${service} is being rolled back.` : t`${service} is being updated.`;
  return {
    symptom: isStuck
      ? isRollback
        ? t`The rollback of ${service} is stuck.`
        : t`The update of ${service} is stuck.`
      : hasLeader
        ? going
        : t`The update of ${service} waits for a leader.`,
    cause: awaits ? waitText(awaits.node) : '',
    details: isStuck && t`A replacement on another node does not count.`,
    remedy: isStuck && forceUpdate(service, 'node-suits'),
  };
};
