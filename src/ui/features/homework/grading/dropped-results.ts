/** Detects students' result files among opened files, also in a zip, without loading the grading code. */

import { unpackFiles } from '../../../../course/grading/unpack.ts';
import { recognise } from '../../../../course/opening/recognise.ts';
import { decodeTextFile } from '../../../../course/opening/text-file.ts';
import { bytesOf } from '../../../../lib/blob-bytes.ts';
import { retrying } from '../../../../lib/retry.ts';
import type { ChosenFile } from '../../../components/chosen-files.ts';
import { openDialog } from '../../../state/dialog.ts';

/** The field that identifies a result file comes first, so this many bytes are enough. */
const HEAD_BYTES = 100;

export async function openResults(files: readonly ChosenFile[]): Promise<void> {
  const { addFiles } = await retrying(() => import('./class-files.ts'));
  void addFiles(Promise.resolve(files), { mayBeAnotherClass: true });
  openDialog('class-results');
}

export async function containsResultFile(files: readonly ChosenFile[]): Promise<boolean> {
  for await (const entry of unpackFiles(files)) {
    const head = 'blob' in entry && (await bytesOf(entry.blob.slice(0, HEAD_BYTES)));
    if (head && recognise(decodeTextFile(head, { isCut: true }) ?? '')[0] === 'results') return true;
  }
  return false;
}
