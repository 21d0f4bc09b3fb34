/** Marks the cause of a broken promise in the editor. */
import { useEffect } from 'react';
import { homePath } from '../../../protocol/host-files.ts';
import { markedBreach, useChecklist } from '../../state/checklist.ts';
import { markLines, nameIn, textOf, useWorkspace } from '../../state/workspace.ts';

/** Returns where a line of the tested text is after an edit, or 0 if it has changed or cannot be told from another. */
export function lineAfterEdit(tested: string, edited: string, line: number): number {
  const [before, after] = [tested, edited].map((text) => text.split(/\r\n?|\n/)) as [string[], string[]];
  const [at, text] = [line - 1, before[line - 1]];
  if (before.slice(0, line).every((one, index) => one === after[index])) return line;
  const shift = after.length - before.length;
  if (before.slice(at).every((one, index) => one === after[at + shift + index])) return line + shift;
  return text !== undefined && after.indexOf(text) === after.lastIndexOf(text) ? after.indexOf(text) + 1 : 0;
}

export function useMarkOfCause(): void {
  const place = useChecklist((state) => markedBreach(state)?.place);
  const host = useChecklist(({ checklist }) => checklist?.host);
  const tested = useChecklist(({ checklist }) => place && checklist?.project[place.file]);
  const file = useWorkspace((state) =>
    place && state.host === host ? nameIn(state.folder, homePath(place.file)) : null,
  );
  const line = useWorkspace((state) =>
    place && file !== null ? (tested ? lineAfterEdit(tested, textOf(state, file), place.line) : place.line) : 0,
  );
  useEffect(() => {
    markLines('checklist', file && line ? [{ file, line }] : []);
    return () => markLines('checklist', []);
  }, [file, line]);
}
