/** The link that holds a lesson. */
import { t } from '@lingui/core/macro';
import { RECAP_MARK, withoutDerived } from '../../../course/format/markdown/derived-parts.ts';
import { packLesson } from '../../../course/links/lesson-link.ts';
import { isScormPackage } from '../../state/is-scorm-package.ts';
import { urlWithPackedLesson } from '../../state/requested-session.ts';
import { servedSession } from '../../state/server-connection.ts';

/** An `output` block that an author has written is part of the lesson's text. */
export const hasRecordedOutput = (file: string): boolean => file.includes(RECAP_MARK);

/** The recorded output and recaps are left out, because playing the lesson gives them again. */
export function lessonAddress(file: string, page: string, query = ''): string {
  return urlWithPackedLesson(packLesson(hasRecordedOutput(file) ? withoutDerived(file) : file), page, query);
}

/** Returns the reason why a link to this page, or a frame with it, would not play a lesson. Null if it would. */
export function whyNoLinks(): string | null {
  if (servedSession() !== null) return t`This page belongs to a served cluster. Export from Swarmscope on a website.`;
  return isScormPackage() ? t`This page is itself part of a package. Export from Swarmscope on a website.` : null;
}
