/** Indents the new line when Enter is pressed in YAML. */
import { EditorSelection } from '@codemirror/state';
import type { Command } from '@codemirror/view';

/** Returns the indentation of the next line, given the text before the cursor. */
export function nextIndent(before: string): number {
  const [, spaces = '', dashes = '', rest = ''] = /^(\s*)((?:- +)*)(.*)$/.exec(before) ?? [];
  if (rest === '') return spaces.length;
  const opensBlock = /:\s*(?:[|>][-+\d]*)?\s*(?:#.*)?$/.test(rest) && !/^["'].*[^"']:$/.test(rest);
  const isKey = /^[^\s"'[{#][^:]*:(?:\s|$)/.test(rest);
  // A scalar list item is followed by another item; a key inside an item is followed by the item's next key.
  const column = isKey ? spaces.length + dashes.length : spaces.length;
  return column + (opensBlock ? 2 : 0);
}

export const newlineInYaml: Command = ({ state, dispatch }) => {
  if (state.readOnly) return false;
  const change = state.changeByRange((range) => {
    const line = state.doc.lineAt(range.from);
    const insert = `\n${' '.repeat(nextIndent(state.sliceDoc(line.from, range.from)))}`;
    const at = range.from + insert.length;
    return { changes: { from: range.from, to: range.to, insert }, range: EditorSelection.cursor(at) };
  });
  dispatch(state.update(change, { scrollIntoView: true, userEvent: 'input' }));
  return true;
};
