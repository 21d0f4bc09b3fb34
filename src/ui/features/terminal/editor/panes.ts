/** Lets an editor's keys call the pane around it. They are part of the document's state, which outlives a pane. */
import type { EditorView } from '@codemirror/view';
import type { EditorProblem } from '../../../../protocol/editor.ts';
import type { EditedText } from './open-editors.ts';

/** The callbacks into the surrounding pane. */
export interface EditorActions {
  /** Saves the file, under `name` if one is given. Resolves to true if it was written. */
  save(name?: string): Promise<boolean>;
  /** Asks for the name to save under, as nano's Write Out does. */
  writeOut(): void;
  /** `force` discards unsaved changes. */
  close(how?: { force?: boolean; exit?: number }): void;
  isModified(): boolean;
  showMessage(message: string): void;
  onChange(text: EditedText): void;
  onProblems(problems: readonly EditorProblem[]): void;
}

export const panes = new WeakMap<EditorView, EditorActions>();

export const paneOf = (view: EditorView): EditorActions => panes.get(view)!;
