/**
 * The documents that `nano` or `vi` has open in a terminal. The program waits in the worker until its editor is closed.
 * A document outlives its pane, because panes are remounted when the tab or the layout changes. Its unsaved text even
 * outlives the program and the cluster.
 */

import { create } from 'zustand';
import type { EditorAnswer, EditorDocument, EditorQuestion } from '../../../../protocol/editor.ts';
import { useClusterOwner } from '../../../state/cluster-owner.ts';
import { closeTab, showTab, useDock } from '../../../state/dock.ts';
import { requestTerminalFocus } from '../../../state/terminal-sessions.ts';
import { protectWork } from '../../../state/unsaved-work.ts';
import { call, onMessage, send } from '../../../state/worker-client.ts';

/** The editor's immutable text. It becomes a string only when one is needed. */
export interface EditedText {
  toString(): string;
}

/** The unsaved text of an editor that ended without the user closing it, for example when its host went down. */
export interface RescuedText extends Pick<EditorDocument, 'program' | 'host' | 'name' | 'text'> {
  /** Unique on this page, whereas each cluster numbers its documents anew. */
  key: number;
  /** The student whose cluster it comes from. */
  student: string | null;
}

interface OpenEditors {
  documents: (EditorDocument & Pick<RescuedText, 'student'>)[];
  /** The text of each document with unsaved changes, by id. */
  modified: ReadonlyMap<number, EditedText>;
  rescued: readonly RescuedText[];
}

export const useEditors = create<OpenEditors>()(() => ({ documents: [], modified: new Map(), rescued: [] }));

let lastRescued = 0;

/** The editor state of each document, by id. */
const savedStates = new Map<number, unknown>();

/** Subscribes to the worker's editor messages. Call it once. */
export function startEditors(): void {
  onMessage('editor-gone', ({ editor }) => rescueAndForget(editor));
  onMessage('editor-open', (message) => {
    const { documents } = useEditors.getState();
    const { student } = useClusterOwner.getState();
    useEditors.setState({ documents: [...documents, { ...message.document, student }] });
    showTab('editor');
  });
  protectWork(() => {
    const { modified, rescued } = useEditors.getState();
    return modified.size > 0 || rescued.length > 0;
  });
}

/** Drops all documents when another cluster is loaded. */
export function forgetEditors(): void {
  for (const { id } of useEditors.getState().documents) rescueAndForget(id);
  leaveEditorTab();
}

function rescueAndForget(editor: number): void {
  const { documents, modified, rescued } = useEditors.getState();
  const document = documents.find(({ id }) => id === editor);
  const text = modified.get(editor)?.toString();
  if (document && text) {
    const { program, host, name, student } = document;
    useEditors.setState({ rescued: [...rescued, { key: ++lastRescued, program, host, name, text, student }] });
  }
  const hadFocus = document !== undefined && window.document.activeElement?.closest('[data-editor]');
  forget(editor);
  if (hadFocus) requestTerminalFocus();
}

export function discardRescued(text: RescuedText): void {
  useEditors.setState(({ rescued }) => ({ rescued: rescued.filter((other) => other !== text) }));
}

function leaveEditorTab(): void {
  if (useDock.getState().tab === 'editor') closeTab();
}

function forget(editor: number): void {
  const { documents } = useEditors.getState();
  savedStates.delete(editor);
  setUnsaved(editor, null);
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
  const { answer } = await call({ call: 'editor', editor, question });
  return answer as Extract<EditorAnswer, { ask: Ask }> | null;
}

/** Closes the document; its program exits with this status. */
export function closeEditor(editor: number, exit: number): void {
  forget(editor);
  send({ type: 'editor-close', editor, exit });
}

/** Records a document's unsaved text, or clears it if `text` is null. */
export function setUnsaved(editor: number, text: EditedText | null): void {
  const modified = new Map(useEditors.getState().modified);
  if (text) modified.set(editor, text);
  else modified.delete(editor);
  useEditors.setState({ modified });
}

export function renameDocument(editor: number, name: string): void {
  useEditors.setState(({ documents }) => ({
    documents: documents.map((document) => (document.id === editor ? { ...document, name } : document)),
  }));
}

export function saveState(editor: number, state: unknown): void {
  if (useEditors.getState().documents.some(({ id }) => id === editor)) savedStates.set(editor, state);
}

export function savedState(editor: number): unknown {
  return savedStates.get(editor);
}
