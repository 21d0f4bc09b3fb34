/** Loads the assignment file when this page runs inside a SCORM package. */

import type { Assignment } from '../../../../course/grading/assignment.ts';
import { readAssignment } from '../../../../course/grading/assignment-file.ts';
import { decodeTextFile, encodingProblem } from '../../../../course/opening/text-file.ts';
import { retrying } from '../../../../lib/retry.ts';

/** The file is Markdown, but some servers refuse extensions that they do not know. */
export const ASSIGNMENT_FILE = 'assignment.txt';

export async function fetchPackagedAssignment(): Promise<Assignment> {
  // A teacher may have replaced the package under the same address.
  const response = await retrying(() => fetch(ASSIGNMENT_FILE, { cache: 'no-cache' }));
  if (!response.ok) throw new Error(`${ASSIGNMENT_FILE}: HTTP ${response.status}`);
  const text = decodeTextFile(new Uint8Array(await response.arrayBuffer()));
  if (text === null) throw new Error(`${ASSIGNMENT_FILE}: ${encodingProblem()}`);
  return readAssignment(text, () => undefined);
}

/** The name of the `<meta>` element that repeats the manifest's pass mark, which a platform need not pass on. */
export const PASS_MARK = 'swarmscope-pass-mark';

export function packagedPassMark(): number | null {
  const meta = document.querySelector<HTMLMetaElement>(`meta[name="${PASS_MARK}"]`);
  return meta && Number(meta.content);
}
