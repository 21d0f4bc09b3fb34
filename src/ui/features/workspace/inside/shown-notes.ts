/** Draws the notes beside their lines. Their text is in attributes, so that it is no part of the file's. */
import { type Range, StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import type { LineNote } from './line-notes.ts';

/** About as many characters as the workspace's column has. Notes that need more go below their line. */
const COLUMNS = 48;

class Notes extends WidgetType {
  readonly #notes: readonly LineNote[];
  readonly #className: string;

  constructor(notes: readonly LineNote[], className: string) {
    super();
    this.#notes = notes;
    this.#className = className;
  }

  override eq(other: Notes): boolean {
    return JSON.stringify([other.#notes, other.#className]) === JSON.stringify([this.#notes, this.#className]);
  }

  toDOM(): HTMLElement {
    const row = Object.assign(document.createElement('span'), { className: this.#className });
    row.append(...this.#notes.map(() => Object.assign(document.createElement('span'), { role: 'note' })));
    this.updateDOM(row);
    return row;
  }

  override updateDOM(row: HTMLElement): boolean {
    if (row.className !== this.#className || row.children.length !== this.#notes.length) return false;
    this.#notes.forEach(({ text, title = '', tone }, index) => {
      const note = row.children[index]!;
      note.toggleAttribute('data-private', tone === 'value');
      for (const [name, value] of Object.entries({ 'aria-label': text, title, 'data-tone': tone }))
        if (note.getAttribute(name) !== value) note.setAttribute(name, value);
    });
    return true;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}

function decorate(doc: Text, notes: readonly LineNote[]): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  for (const [number, all] of Map.groupBy(notes, ({ line }) => line)) {
    if (number < 1 || number > doc.lines) continue;
    const { from, to, length } = doc.line(number);
    const fits = all.reduce((width, { text }) => width + text.length + 2, length) <= COLUMNS;
    if (all.some(({ tone }) => tone === 'fault')) ranges.push(Decoration.line({ class: 'cm-held' }).range(from));
    else if (all.some(({ tone }) => tone === 'current'))
      ranges.push(Decoration.line({ class: 'cm-followed' }).range(from));
    const widget = new Notes(all, fits ? 'cm-notes' : 'cm-notes-below');
    ranges.push(Decoration.widget({ widget, block: !fits, side: 1 }).range(to));
  }
  return Decoration.set(ranges, true);
}

const setNotes = StateEffect.define<readonly LineNote[]>();

/** Any edit ends the notes, because no task runs the new text. */
export const shownNotes = StateField.define({
  create: () => ({ given: '[]', shown: Decoration.none }),
  update(before, { docChanged, effects, newDoc }) {
    const notes = effects.find((effect) => effect.is(setNotes))?.value ?? (docChanged ? [] : null);
    return notes ? { given: JSON.stringify(notes), shown: decorate(newDoc, notes) } : before;
  },
  provide: (field) => EditorView.decorations.from(field, ({ shown }) => shown),
});

export function showNotes(view: EditorView, notes: readonly LineNote[]): void {
  if (JSON.stringify(notes) !== view.state.field(shownNotes).given) view.dispatch({ effects: setNotes.of(notes) });
}
