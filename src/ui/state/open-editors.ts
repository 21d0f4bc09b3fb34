/**
 * The files that `nano` or `vi` has open in a terminal. The program waits in the worker until its editor is closed, and
 * the workspace shows its file meanwhile. Unsaved text outlives the program and the cluster.
 */

import { create } from 'zustand';
import type { EditorAnswer, EditorDocument, EditorQuestion } from '../../protocol/editor.ts';
import { isAutosaved } from './activity/first-record.ts';
import { watchBypassedDrafts } from './bypassed-drafts.ts';
import { useClusterOwner } from './cluster-owner.ts';
import { readSavedWorkspace } from './saved-workspace.ts';
import { requestTerminalFocus } from './terminal-sessions.ts';
import { protectWork } from './unsaved-work.ts';
import { call, onMessage, onSession, send } from './worker-client.ts';
import {
  closeWorkspace,
  type Draft,
  discardDraft,
  openWorkspace,
  pathIn,
  resetWorkspace,
  showText,
  useWorkspace,
  type WorkspacePlace,
  type WorkspaceState,
} from './workspace.ts';

/** Text that was unsaved when its program or its cluster ended, for example because its host went down. */
export interface RescuedText extends Pick<EditorDocument, 'host' | 'name' | 'text'> {
  /** Absent if no program had the file open. */
  program?: string | undefined;
  /** Unique on this page, whereas each cluster numbers its documents anew. */
  key: number;
  /** The student whose cluster it comes from. */
  student: string | null;
}

export interface OpenDocument extends EditorDocument {
  /** Where the workspace was before the program began, or null if it was closed. */
  returnsTo: WorkspacePlace | null;
}

interface OpenEditors {
  documents: readonly OpenDocument[];
  rescued: readonly RescuedText[];
}

export const useEditors = create<OpenEditors>()(() => ({ documents: [], rescued: [] }));

let lastRescuedKey = 0;
/** The student at whose cluster the user last typed. Another cluster has another owner by the time that it arrives. */
let author: string | null = null;

/** Subscribes to the worker's editor messages. Call it once. */
export function startEditors(): void {
  watchBypassedDrafts();
  onMessage('editor-gone', ({ editor }) => {
    const document = useEditors.getState().documents.find(({ id }) => id === editor);
    if (!document) return;
    const draft = useWorkspace.getState().drafts.find((one) => isAbout(document, one));
    if (draft) rescue(draft);
    forget(document);
  });
  onMessage('editor-open', ({ document }) => {
    const { isOpen, host, folder } = useWorkspace.getState();
    const { documents } = useEditors.getState();
    useEditors.setState({ documents: [...documents, { ...document, returnsTo: isOpen ? { host, folder } : null }] });
    showText(document.place, document.isNew ? null : document.text);
  });
  onSession(({ kept }) => {
    const saved = kept?.is === 'here' && readSavedWorkspace(kept.view.workspace);
    if (saved) resetWorkspace(saved);
  });
  useWorkspace.subscribe(({ drafts }, before) => {
    if (drafts.length > before.drafts.length) author = useClusterOwner.getState().student;
  });
  protectWork(
    () => useEditors.getState().rescued.length > 0 || (!isAutosaved() && useWorkspace.getState().drafts.length > 0),
  );
}

/** Empties the workspace when another cluster is loaded. */
export function forgetEditors(): void {
  for (const draft of useWorkspace.getState().drafts) rescue(draft);
  if (hasFocus()) requestTerminalFocus();
  useEditors.setState({ documents: [] });
  resetWorkspace();
}

const isAbout = ({ place }: EditorDocument, { host, path }: Omit<Draft, 'text'>): boolean =>
  place.host === host && place.path === path;

const hasFocus = (): boolean => Boolean(globalThis.document?.activeElement?.closest('[data-editor]'));

function rescue(draft: Draft): void {
  const { documents, rescued } = useEditors.getState();
  const { host, path, text } = draft;
  const { program, name = path } = documents.find((document) => isAbout(document, draft)) ?? {};
  discardDraft(draft);
  if (text !== '')
    useEditors.setState({
      rescued: [...rescued, { key: ++lastRescuedKey, program, host, name, text, student: author }],
    });
}

export function discardRescued(text: RescuedText): void {
  useEditors.setState(({ rescued }) => ({ rescued: rescued.filter((other) => other !== text) }));
}

/** Leaves the workspace as the program has found it, unless the user has turned to another file. */
function forget(document: OpenDocument): void {
  const shown = useWorkspace.getState();
  const wasInFront = documentInFront(useEditors.getState(), shown)?.id === document.id;
  const documents = useEditors.getState().documents.filter(({ id }) => id !== document.id);
  useEditors.setState({ documents });
  if (!wasInFront) return;
  if (hasFocus() || window.document.activeElement === window.document.body) requestTerminalFocus();
  const { returnsTo } = document;
  if (!returnsTo) closeWorkspace();
  else if (returnsTo.host !== shown.host || returnsTo.folder !== shown.folder || shown.file === '')
    void openWorkspace(returnsTo);
}

function documentInFront({ documents }: OpenEditors, shown: WorkspaceState): OpenDocument | undefined {
  const { isOpen, host, folder, file } = shown;
  if (!isOpen || file === null) return undefined;
  return documents.findLast((document) => isAbout(document, { host, path: pathIn(folder, file) }));
}

/** Returns the program's document if the workspace shows a file that one has open. */
export function useDocumentInFront(): OpenDocument | undefined {
  const editors = useEditors();
  return useWorkspace((shown) => documentInFront(editors, shown));
}

/** Shows the file for which a host's terminal waits, if there is one. */
export function showDocumentOf(terminal: string): void {
  const document = useEditors.getState().documents.findLast(({ host }) => host === terminal);
  if (document) showText(document.place, document.isNew ? null : document.text);
}

/** Sends a request to the editor's program. Resolves to null if the document is no longer open. */
export async function askEditor<Ask extends EditorQuestion['ask']>(
  editorId: number,
  question: Extract<EditorQuestion, { ask: Ask }>,
): Promise<Extract<EditorAnswer, { ask: Ask }> | null> {
  const { answer } = await call({ call: 'editor', editor: editorId, question });
  return answer as Extract<EditorAnswer, { ask: Ask }> | null;
}

/** Closes the document and drops its unsaved text. Its program exits with this status. */
export function closeEditor(editorId: number, exit: number): void {
  const document = useEditors.getState().documents.find(({ id }) => id === editorId);
  if (!document) return;
  discardDraft(document.place);
  forget(document);
  send({ type: 'editor-close', editor: editorId, exit });
}

/** Ends the programs for which a host's terminal waits. The workspace stays as it is, with any unsaved text. */
export function endEditors(terminal: string): void {
  const { documents } = useEditors.getState();
  useEditors.setState({ documents: documents.filter(({ host }) => host !== terminal) });
  for (const { id, host } of documents) if (host === terminal) send({ type: 'editor-close', editor: id, exit: 0 });
}

/** Lets a program go on with the file that it has just written. */
export function continueWith(editorId: number, written: Pick<EditorDocument, 'name' | 'place' | 'text'>): void {
  useEditors.setState(({ documents }) => ({
    documents: documents.map((one) => (one.id === editorId ? { ...one, ...written, isNew: false } : one)),
  }));
}
