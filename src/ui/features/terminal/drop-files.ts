/** Copies text files that are dropped on a terminal to its host. Binary and oversized files get an error message. */

import { t } from '@lingui/core/macro';
import { decodeTextFile } from '../../../course/opening/text-file.ts';
import { bytesOf } from '../../../lib/blob-bytes.ts';
import { printNote } from '../../state/terminal-sessions.ts';
import { send } from '../../state/worker-client.ts';

/** Hand-written files are far smaller than this. */
const MAX_BYTES = 1_000_000;
const MAX_FILES = 20;

export function acceptDroppedFiles(element: HTMLElement, host: string): void {
  const onDragOver = (event: DragEvent) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = 'copy';
    element.dataset.dropping = '';
  };
  const onDragLeave = () => {
    delete element.dataset.dropping;
  };
  const onDrop = (event: DragEvent) => {
    onDragLeave();
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    void copyToHost(host, [...event.dataTransfer.files]);
  };
  element.addEventListener('dragover', onDragOver);
  element.addEventListener('dragleave', onDragLeave);
  element.addEventListener('drop', onDrop);
}

async function copyToHost(host: string, files: readonly File[]): Promise<void> {
  const texts: { name: string; text: string }[] = [];
  for (const file of files.slice(0, MAX_FILES)) {
    const read = await readText(file);
    const { name } = file;
    if ('text' in read) texts.push({ name, text: read.text });
    else printNote(host, read.refusal);
  }
  const count = files.length;
  if (count > MAX_FILES) printNote(host, t`Only the first ${MAX_FILES} of ${count} files were read.`);
  if (texts.length > 0) send({ type: 'terminal-drop', host, files: texts });
}

async function readText(file: File): Promise<{ text: string } | { refusal: string }> {
  const { name } = file;
  if (file.size > MAX_BYTES) return { refusal: t`${name} was not written: it is larger than 1 MB.` };
  const bytes = await bytesOf(file);
  if (!bytes) return { refusal: t`${name} was not written: it cannot be read. Is it a folder?` };
  const text = decodeTextFile(bytes);
  if (text !== null) return { text };
  return { refusal: t`${name} was not written: it is not text, or its encoding is not UTF-8 or UTF-16.` };
}
