/** Saved work is reopened by replaying its inputs. This describes how the result differs from what was saved. */
import { t } from '@lingui/core/macro';
import type { ReplayDifference } from '../../../protocol/replay.ts';
import { timeText } from '../../narration/time-text.ts';

/** Causes come before their effects, and the coarse before the fine. */
const PRIORITY: readonly ReplayDifference['code'][] = [
  'input-failed',
  'leader',
  'node',
  'service',
  'task',
  'time',
  'details',
];

/** Returns one sentence for each difference, the most important first. */
export function differenceTexts(differences: readonly ReplayDifference[]): string[] {
  const sorted = differences.toSorted((a, b) => PRIORITY.indexOf(a.code) - PRIORITY.indexOf(b.code));
  const texts = sorted.map((difference) => {
    const { branch } = difference;
    const sentence = differenceText(difference);
    return branch === undefined ? sentence : t`Branch ${branch}: ${sentence}`;
  });
  return [...new Set(texts)];
}

function differenceText(difference: ReplayDifference): string {
  switch (difference.code) {
    case 'leader': {
      const { saved, now } = difference;
      if (now === null) return saved === null ? t`There is no leader.` : t`There is no leader now. It was ${saved}.`;
      return saved === null
        ? t`${now} is the leader now. There was none.`
        : t`${now} is the leader now. It was ${saved}.`;
    }
    case 'node': {
      const { name, saved, now } = withReadableStates(difference);
      if (now === null) return t`Node ${name} is no longer in the swarm.`;
      return saved === null ? t`Node ${name} is new.` : t`Node ${name} is now “${now}”. It was “${saved}”.`;
    }
    case 'service': {
      const { name, saved, now } = withReadableStates(difference);
      if (now === null) return t`Service ${name} no longer exists.`;
      return saved === null ? t`Service ${name} is new.` : t`Service ${name} is now “${now}”. It was “${saved}”.`;
    }
    case 'task': {
      const { name, saved, now } = withReadableStates(difference);
      if (now === null) return t`Task ${name} no longer exists.`;
      return saved === null ? t`Task ${name} is new.` : t`Task ${name} is now “${now}”. It was “${saved}”.`;
    }
    case 'time': {
      const [saved, now] = [timeText(difference.saved, 1), timeText(difference.now, 1)];
      return t`The clock shows ${now} instead of ${saved}.`;
    }
    case 'input-failed': {
      const { input, message } = difference;
      const time = timeText(difference.at, 1);
      return t`The step at ${time} (${input}) now fails: ${message}`;
    }
    case 'details':
      return t`Some details differ, such as IDs or earlier tasks.`;
  }
}

/** A state is a list of Docker's words, such as `ready active manager`. */
function withReadableStates({ name, saved, now }: Extract<ReplayDifference, { name: string }>) {
  return { name, saved: saved?.replaceAll(' ', ', ') ?? null, now: now?.replaceAll(' ', ', ') ?? null };
}
