/** Writes and reads an assignment as a link or a file. The input is untrusted, so its size is limited. */
import { t } from '@lingui/core/macro';
import type { Assignment } from '../../../course/grading/assignment.ts';
import { MAX_ASSIGNMENT, readAssignment, writeAssignment } from '../../../course/grading/assignment-file.ts';
import { unpackLesson } from '../../../course/links/lesson-link.ts';
import { isSheet } from '../../../course/sheets/is-sheet.ts';
import { readScenarioIndex } from '../../../course/sheets/tutorial-pages.ts';
import { slugOf } from '../../../lib/slug.ts';
import { compress, decompress, TooLarge } from '../../../sandbox/saved/link-packing.ts';
import { fetchLinked } from '../../actions/fetch-text.ts';
import { downloadText } from '../../components/download.ts';
import { type LinkedAssignment, urlWithAssignment } from '../../state/requested-session.ts';
import { lessonOfSavedPage } from '../../state/saved-page.ts';
import { courseSource } from '../store/whole-course.ts';
import { withAbsoluteImages } from './absolute-images.ts';
import { forSharing } from './own-assignments.ts';

export const parseAssignment = (text: string): Assignment => readAssignment(text, courseSource);

export async function assignmentLink(assignment: Assignment, page: string): Promise<string> {
  return urlWithAssignment(await compress(writeAssignment(forSharing(assignment))), page);
}

export function downloadAssignment(assignment: Assignment): void {
  downloadText(`${slugOf(assignment.title)}.assignment.md`, writeAssignment(assignment), 'text/markdown');
}

/** Resolves to the assignment and its origin, or to a lab sheet's text. Rejects with a message for the user. */
export async function readLinkedAssignment(
  linked: LinkedAssignment,
  page: string,
  signal: AbortSignal,
): Promise<{ assignment: Assignment; origin: string } | { sheet: string; address: string }> {
  if ('address' in linked) {
    const { text, source: base } = await fetchLinked(linked.address, page, MAX_ASSIGNMENT, signal);
    if (isSheet(text, base.pathname) || readScenarioIndex(text)) return { sheet: text, address: base.href };
    const assignment = parseAssignment(text);
    const items = assignment.items.map(({ id, source }) =>
      source === undefined ? { id } : { id, source: withAbsoluteImages(source, base.href) },
    );
    return { assignment: { ...assignment, items }, origin: base.host };
  }
  if ('lesson' in linked) return unpackLinkedLesson(linked.lesson);
  return { assignment: await unpackAssignment(linked.packed), origin: 'link' };
}

/** `packed` is empty for the lesson of a saved web page. Throws a message for the user. */
export function unpackLinkedLesson(packed: string): { assignment: Assignment; origin: string } {
  const saved = packed === '' ? lessonOfSavedPage() : null;
  const origin = saved === null ? 'lesson-link' : 'saved-page';
  return { assignment: parseAssignment(saved ?? unpackLesson(packed)), origin };
}

export async function unpackAssignment(packed: string): Promise<Assignment> {
  const text = await decompress(packed, MAX_ASSIGNMENT).catch((error: unknown) => {
    throw new Error(
      error instanceof TooLarge
        ? t`The assignment in this link is too large.`
        : t`This link is incomplete or was changed. Copy all of it, or ask for the assignment as a file.`,
    );
  });
  return parseAssignment(text);
}
