/** Loads the assignment file when this page runs inside a SCORM package. */
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { readAssignment } from '../../../../course/grading/assignment-file.ts';
import { retrying } from '../../../../lib/retry.ts';

/** The file is Markdown, but some servers refuse extensions that they do not know. */
export const ASSIGNMENT_FILE = 'assignment.txt';

export async function fetchPackagedAssignment(): Promise<Assignment> {
  // A teacher may have replaced the package under the same address.
  const response = await retrying(() => fetch(ASSIGNMENT_FILE, { cache: 'no-cache' }));
  if (!response.ok) throw new Error(`${ASSIGNMENT_FILE}: HTTP ${response.status}`);
  return readAssignment(await response.text(), () => undefined);
}
