/** Sentences that the dialog, the list of assignments and the lesson's panel share. */

import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import type { Homework } from './homework-store.ts';

export function pointsText(grade: { points: number; total: number }): string {
  const [points, total] = [grade.points.toLocaleString(i18n.locale), grade.total];
  return total === 0 ? t`No points` : t`Points: ${points} of ${total}`;
}

/** Completes "comes from …". A stored origin must not depend on the page's language. */
export function originName(origin: string): string {
  if (origin === 'lesson-link') return t`a shared link`;
  return origin === 'saved-page' ? t`a saved web page` : origin;
}

/** Says where an assignment comes from, and warns that Swarmscope has not checked its content. */
export function originText(homework: Homework): string {
  if (homework.isOnPlatform)
    return t`This assignment comes from your learning platform. Swarmscope has not checked it.`;
  if (homework.origin === null) return t`Made in this browser.`;
  if (homework.origin === 'link') return t`This assignment comes from a link. Swarmscope has not checked it.`;
  const origin = originName(homework.origin);
  return t`This assignment comes from ${origin}. Swarmscope has not checked it.`;
}
