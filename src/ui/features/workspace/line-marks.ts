/** Tints the lines that the workspace has marked, and shows a mark's message below its line. */
import { type EditorState, type Range, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import type { LineMark } from '../../state/workspace.ts';

class Message extends WidgetType {
  readonly #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  override eq(other: Message): boolean {
    return other.#text === this.#text;
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('div'), { className: 'cm-message', textContent: this.#text });
  }
}

function decorate({ doc }: EditorState, marks: readonly LineMark[]): DecorationSet {
  const ranges = marks.flatMap(({ line: number, message }): Range<Decoration>[] => {
    if (number < 1 || number > doc.lines) return [];
    const line = doc.line(number);
    const tint = Decoration.line({ class: 'cm-marked' }).range(line.from);
    if (!message) return [tint];
    return [tint, Decoration.widget({ widget: new Message(message), block: true, side: 1 }).range(line.to)];
  });
  return Decoration.set(ranges, true);
}

export const setMarks = StateEffect.define<readonly LineMark[]>();

/** A mark follows its line, and ends when that line is edited. Setting the same marks again does not bring it back. */
export const lineMarks = StateField.define({
  create: () => ({ given: '[]', shown: Decoration.none }),
  update({ given, shown }, { changes, effects, startState, state }) {
    const marks = effects.find((effect) => effect.is(setMarks))?.value;
    if (marks && JSON.stringify(marks) !== given)
      return { given: JSON.stringify(marks), shown: decorate(state, marks) };
    const isUntouched = (at: number): boolean => {
      const { from, to } = startState.doc.lineAt(at);
      return !changes.touchesRange(from, to);
    };
    return { given, shown: shown.update({ filter: isUntouched }).map(changes) };
  },
  provide: (field) => EditorView.decorations.from(field, ({ shown }) => shown),
});

export const shadeLines = StateEffect.define<[first: number, last: number]>();

/** Shows which lines were asked for, until the user moves the cursor or types. */
export const shadedLines = StateField.define({
  create: () => Decoration.none,
  update(shown, { effects, newDoc, docChanged, selection }) {
    const [first, last] = effects.find((effect) => effect.is(shadeLines))?.value ?? [];
    if (!first || !last) return docChanged || selection ? Decoration.none : shown;
    const lines = Array.from({ length: Math.min(last, newDoc.lines) - first + 1 }, (_, n) => newDoc.line(first + n));
    return Decoration.set(lines.map(({ from }) => Decoration.line({ class: 'cm-shaded' }).range(from)));
  },
  provide: (field) => EditorView.decorations.from(field),
});
