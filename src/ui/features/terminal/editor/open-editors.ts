/**
 * The documents that `nano` or `vi` has open in a terminal. The program waits in the worker until its editor is closed.
 * A document outlives its pane, because panes are remounted when the tab or the layout changes.
 */

import { create } from 'zustand';
import type { EditorAnswer, EditorDocument, EditorQuestion } from '../../../../protocol/editor.ts';
import { showTab, useDock } from '../../../state/dock.ts';
import { call, onEditor, send } from '../../../state/worker-client.ts';

interface OpenEditors {
  documents: EditorDocument[];
  /** The ids of the documents with unsaved changes. */
  modified: ReadonlySet<number>;
}

export const useEditors = create<OpenEditors>()(() => ({ documents: [], modified: new Set() }));

/** The editor state of each document, by id. */
const savedStates = new Map<number, unknown>();

/** Starts to listen; called once. */
export function startEditors(): void {
  onEditor((message) => {
    const { documents } = useEditors.getState();
    if (message.type !== 'editor-open') return forget(message.editor);
    useEditors.setState({ documents: [...documents, message.document] });
    showTab('editor');
  });
  addEventListener('beforeunload', (event) => {
    if (useEditors.getState().modified.size > 0) event.preventDefault();
  });
}

/** Drops all documents when another cluster is loaded. */
export function forgetEditors(): void {
  savedStates.clear();
  useEditors.setState({ documents: [], modified: new Set() });
  leaveEditorTab();
}

function leaveEditorTab(): void {
  if (useDock.getState().tab === 'editor') useDock.setState({ tab: 'terminal' });
}

function forget(editor: number): void {
  const { documents } = useEditors.getState();
  savedStates.delete(editor);
  setModified(editor, false);
  useEditors.setState({ documents: documents.filter(({ id }) => id !== editor) });
  if (documents.some(({ id }) => id === editor)) leaveEditorTab();
}

/** Returns the newest document that is open in a host's terminal, or else in any terminal. */
export function useEditorOf(host: string | null): EditorDocument | null {
  return useEditors(
    ({ documents }) => documents.findLast((document) => document.host === host) ?? documents.at(-1) ?? null,
  );
}

/** Sends a request to the editor's program. Resolves to null if the document is no longer open. */
export async function askEditor<Ask extends EditorQuestion['ask']>(
  editor: number,
  question: Extract<EditorQuestion, { ask: Ask }>,
): Promise<Extract<EditorAnswer, { ask: Ask }> | null> {
  const { answer } = await call<'editor'>({ call: 'editor', editor, question });
  return answer as Extract<EditorAnswer, { ask: Ask }> | null;
}

/** Closes the document; its program exits with this status. */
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
