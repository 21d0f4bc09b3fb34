/** Files dropped on a terminal: texts of a reasonable size go to its host, anything else is refused with a line that says why. */

import { t } from '@lingui/core/macro';
import { printNote } from '../../state/terminal-sessions.ts';
import { send } from '../../state/worker-client.ts';

/** What is written by hand is far smaller. */
const MOST_BYTES = 1_000_000;
const MOST_FILES = 20;

/** Listens on the element that shows the terminal. Returns the way to stop. */
export function takeDroppedFiles(element: HTMLElement, host: string): () => void {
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
    void take(host, [...event.dataTransfer.files]);
  };
  element.addEventListener('dragover', onDragOver);
  element.addEventListener('dragleave', onDragLeave);
  element.addEventListener('drop', onDrop);
  return () => {
    element.removeEventListener('dragover', onDragOver);
    element.removeEventListener('dragleave', onDragLeave);
    element.removeEventListener('drop', onDrop);
  };
}

async function take(host: string, files: readonly File[]): Promise<void> {
  const texts: { name: string; text: string }[] = [];
  for (const file of files.slice(0, MOST_FILES)) {
    const read = await readText(file);
    if ('text' in read) texts.push({ name: file.name, text: read.text });
    else printNote(host, t`${file.name} was not written: ${read.refused}`);
  }
  if (files.length > MOST_FILES)
    printNote(host, t`only the first ${MOST_FILES} of ${files.length} files were looked at`);
  if (texts.length > 0) send({ type: 'terminal-drop', host, files: texts });
}

async function readText(file: File): Promise<{ text: string } | { refused: string }> {
  if (file.size > MOST_BYTES)
    return { refused: t`${(file.size / 1e6).toFixed(1)} MB is more than the 1 MB that fits here` };
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(await file.arrayBuffer());
    return text.includes('\0') ? { refused: t`it is no text (UTF-8)` } : { text };
  } catch (error) {
    // Bytes that are no UTF-8 are a TypeError; what cannot be read at all is a folder, or is gone.
    return { refused: error instanceof TypeError ? t`it is no text (UTF-8)` : t`it cannot be read (a folder?)` };
  }
}
