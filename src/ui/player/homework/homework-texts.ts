/** Sentences that the dialog, the list of assignments and the lesson's panel share. */

import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import type { Homework } from './homework-store.ts';

export function pointsText(grade: { points: number; total: number }): string {
  const [points, total] = [grade.points.toLocaleString(i18n.locale), grade.total];
  return total === 0 ? t`No points` : t`Points: ${points} of ${total}`;
}

/** Says where an assignment comes from, and warns that Swarmscope has not checked its content. */
export function originText({ origin, isOnPlatform }: Homework): string {
  if (isOnPlatform) return t`This assignment comes from your learning platform. Swarmscope has not checked it.`;
  if (origin === null) return t`Made in this browser.`;
  return origin === 'link'
    ? t`This assignment comes from a link. Swarmscope has not checked it.`
    : t`This assignment comes from ${origin}. Swarmscope has not checked it.`;
}
