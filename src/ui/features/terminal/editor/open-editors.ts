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

let lastRescuedKey = 0;

/** The editor state of each document, by id. */
const savedStates = new Map<number, unknown>();

/** Subscribes to the worker's editor messages. Call it once. */
export function startEditors(): void {
  onMessage('editor-gone', ({ editor: editorId }) => rescueAndForget(editorId));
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

function rescueAndForget(editorId: number): void {
  const { documents, modified, rescued } = useEditors.getState();
  const document = documents.find(({ id }) => id === editorId);
  const text = modified.get(editorId)?.toString();
  if (document && text) {
    const { program, host, name, student } = document;
    useEditors.setState({ rescued: [...rescued, { key: ++lastRescuedKey, program, host, name, text, student }] });
  }
  const hadFocus = document !== undefined && window.document.activeElement?.closest('[data-editor]');
  forget(editorId);
  if (hadFocus) requestTerminalFocus();
}

export function discardRescued(text: RescuedText): void {
  useEditors.setState(({ rescued }) => ({ rescued: rescued.filter((other) => other !== text) }));
}

function leaveEditorTab(): void {
  if (useDock.getState().tab === 'editor') closeTab();
}

function forget(editorId: number): void {
  const { documents } = useEditors.getState();
  savedStates.delete(editorId);
  setUnsaved(editorId, null);
  useEditors.setState({ documents: documents.filter(({ id }) => id !== editorId) });
  if (documents.some(({ id }) => id === editorId)) leaveEditorTab();
}

/** Returns the newest document that is open in a host's terminal, or else in any terminal. */
export function useEditorOf(host: string | null): EditorDocument | null {
  return useEditors(
    ({ documents }) => documents.findLast((document) => document.host === host) ?? documents.at(-1) ?? null,
  );
}

/** Sends a request to the editor's program. Resolves to null if the document is no longer open. */
export async function askEditor<Ask extends EditorQuestion['ask']>(
  editorId: number,
  question: Extract<EditorQuestion, { ask: Ask }>,
): Promise<Extract<EditorAnswer, { ask: Ask }> | null> {
  const { answer } = await call({ call: 'editor', editor: editorId, question });
  return answer as Extract<EditorAnswer, { ask: Ask }> | null;
}

/** Closes the document; its program exits with this status. */
export function closeEditor(editorId: number, exit: number): void {
  forget(editorId);
  send({ type: 'editor-close', editor: editorId, exit });
}

/** Records a document's unsaved text, or clears it if `text` is null. */
export function setUnsaved(editorId: number, text: EditedText | null): void {
  const modified = new Map(useEditors.getState().modified);
  if (text) modified.set(editorId, text);
  else modified.delete(editorId);
  useEditors.setState({ modified });
}

export function renameDocument(editorId: number, name: string): void {
  useEditors.setState(({ documents }) => ({
    documents: documents.map((document) => (document.id === editorId ? { ...document, name } : document)),
  }));
}

export function saveState(editorId: number, state: unknown): void {
  if (useEditors.getState().documents.some(({ id }) => id === editorId)) savedStates.set(editorId, state);
}

export function savedState(editorId: number): unknown {
  return savedStates.get(editorId);
}
