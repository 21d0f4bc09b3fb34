/** Says what a key of a stack file means, when the pointer rests on it, a finger taps it, or F1 is pressed on its line. */
import type { Extension } from '@codemirror/state';
import { activateHover, EditorView, hoverTooltip, keymap } from '@codemirror/view';
import { meaningOfKey } from '../../../course/glossary/word-meanings.ts';
import type { StackKey } from '../../../protocol/word-help.ts';

/** `keyAt` asks the worker for the key at an offset of the text. */
export function keyMeanings(keyAt: (text: string, at: number) => Promise<StackKey | null>): Extension {
  const tooltip = hoverTooltip(
    async (view, at) => {
      const key = await keyAt(view.state.doc.toString(), at);
      const meaning = key && meaningOfKey(key);
      return meaning ? { pos: key.from, end: key.to, above: true, create: () => ({ dom: noteOf(meaning) }) } : null;
    },
    { hideOnChange: true },
  );
  const showAt = (view: EditorView, at: number): void =>
    activateHover(view, at, 1, {
      tooltip,
      until: ({ docChanged, selection }) => docChanged || !isAt(selection?.main.head, at, view),
    });
  const explainLine = (view: EditorView): boolean => {
    const line = view.state.doc.lineAt(view.state.selection.main.head);
    showAt(view, line.from + Math.max(0, line.text.search(/[^\s-]/)));
    return true;
  };
  return [
    tooltip,
    keymap.of(['F1', 'Alt-h'].map((key) => ({ key, run: explainLine }))),
    EditorView.domEventObservers({
      pointerup: ({ pointerType, clientX: x, clientY: y }, view) => {
        const at = pointerType === 'touch' ? view.posAtCoords({ x, y }) : null;
        if (at !== null) showAt(view, at);
      },
    }),
  ];
}

/** Returns true unless the cursor has moved to another line than that of `at`. */
function isAt(cursor: number | undefined, at: number, { state: { doc } }: EditorView): boolean {
  return cursor === undefined || doc.lineAt(cursor).number === doc.lineAt(at).number;
}

function noteOf(meaning: string): HTMLElement {
  const note = document.createElement('div');
  note.role = 'status';
  note.className = 'max-w-[min(380px,100vw-24px)] px-2 py-1 text-small whitespace-pre-line';
  note.textContent = meaning;
  return note;
}
