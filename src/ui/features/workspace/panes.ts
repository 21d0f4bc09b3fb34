/**
 * Maps each CodeMirror view to the callbacks of the React pane around it. Key bindings look the pane up here instead of
 * capturing it, because they are part of the editor's state, which is reused when the pane is remounted.
 */
import type { EditorView } from '@codemirror/view';
import type { EditorProblem } from '../../../protocol/editor.ts';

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
  onProblems(problems: readonly EditorProblem[]): void;
}

export const panes = new WeakMap<EditorView, EditorActions>();

export const paneOf = (view: EditorView): EditorActions => panes.get(view)!;
