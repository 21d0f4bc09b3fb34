/**
 * Texts that programs of the terminals (`nano`, `vi`) have open: the program waits in the worker until its editor here is closed. A text
 * outlives its pane, because panes come and go with tabs and with the shape of the page.
 */
import { create } from 'zustand';
import type { EditorAnswer, EditorDocument, EditorQuestion } from '../../../../protocol/editor.ts';
import { call, onEditor, send } from '../../../state/worker-client.ts';

interface OpenEditors {
  documents: EditorDocument[];
  /** Ids of those whose text has not been written since it was changed. */
  modified: ReadonlySet<number>;
}

export const useEditors = create<OpenEditors>()(() => ({ documents: [], modified: new Set() }));

/** What panes keep of their documents: the state of an editor, by the document's id. */
const savedStates = new Map<number, unknown>();

/** Starts to listen; called once. */
export function startEditors(): void {
  onEditor((message) => {
    const { documents } = useEditors.getState();
    if (message.type === 'editor-open') useEditors.setState({ documents: [...documents, message.document] });
    else forget(message.editor);
  });
  addEventListener('beforeunload', (event) => {
    if (useEditors.getState().modified.size > 0) event.preventDefault();
  });
}

/** Another world: what was open is gone with the one before. */
export function forgetEditors(): void {
  savedStates.clear();
  useEditors.setState({ documents: [], modified: new Set() });
}

function forget(editor: number): void {
  const { documents } = useEditors.getState();
  savedStates.delete(editor);
  setModified(editor, false);
  useEditors.setState({ documents: documents.filter(({ id }) => id !== editor) });
}

/** The text that is open in a host's terminal: the newest one, if jobs have opened several. */
export function useEditorOf(host: string | null): EditorDocument | null {
  return useEditors(({ documents }) => documents.findLast((document) => document.host === host) ?? null);
}

/** Null: it is not open any more. */
export async function askEditor<Ask extends EditorQuestion['ask']>(
  editor: number,
  question: Extract<EditorQuestion, { ask: Ask }>,
): Promise<Extract<EditorAnswer, { ask: Ask }> | null> {
  const { answer } = await call<'editor'>({ call: 'editor', editor, question });
  return answer as Extract<EditorAnswer, { ask: Ask }> | null;
}

/** The program goes on, and ends with this status. */
export function closeEditor(editor: number, exit: number): void {
  forget(editor);
  send({ type: 'editor-close', editor, exit });
}

export function setModified(editor: number, isModified: boolean): void {
  const { modified } = useEditors.getState();
  if (modified.has(editor) === isModified) return;
  const next = new Set(modified);
  if (isModified) next.add(editor);
  else next.delete(editor);
  useEditors.setState({ modified: next });
}

export function saveState(editor: number, state: unknown): void {
  if (useEditors.getState().documents.some(({ id }) => id === editor)) savedStates.set(editor, state);
}

export function savedState(editor: number): unknown {
  return savedStates.get(editor);
}
