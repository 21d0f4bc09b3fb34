/**
 * The workspace: a folder of one host, whose files the editor shows as tabs. It is a column beside the picture, or a tab
 * of the dock in the layouts without one. A file is named by its path below the folder, such as `src/app.js`.
 */
import { create } from 'zustand';
import type { EditorProblem } from '../../protocol/editor.ts';
import { isWithin } from '../../protocol/host-files.ts';
import type { PageCall, PageCallResult } from '../../protocol/worker-messages.ts';
import { hasCapability } from './capabilities.ts';
import { closeTab, showTab, useDock } from './dock.ts';
import { terminalHost } from './terminal-host.ts';
import { call } from './worker-client.ts';

/** A line to highlight. A `message` is shown below it. */
export interface LineMark extends Pick<EditorProblem, 'line'> {
  file: string;
  message?: string;
}

export interface WorkspacePlace {
  host: string;
  /** An absolute path. */
  folder: string;
}

/** A text that differs from its file. `path` is absolute. */
export interface Draft {
  host: string;
  path: string;
  text: string;
}

export interface WorkspaceState extends WorkspacePlace {
  /** Where it is a tab, it stays open behind the terminal. `host` and `folder` are empty until it has first opened. */
  isOpen: boolean;
  /** The layout has a column for it. */
  hasColumn: boolean;
  /** The folder's files as they are on the host. */
  files: Readonly<Record<string, string>>;
  /** The files that it has listed before, and that have since been deleted or renamed. */
  goneFiles: readonly string[];
  /** The file in front. It need not exist yet. */
  file: string | null;
  /** The column shows the Browser in place of the file. */
  showsBrowser: boolean;
  /** The unsaved texts of all folders and hosts. */
  drafts: readonly Draft[];
  /** The marks in this folder, by who has set them. */
  marks: Readonly<Record<string, readonly LineMark[]>>;
  /** What the editor does once it shows `file`: it takes the focus, goes to `line`, and shades it up to `lastLine`. */
  request: { line?: number | undefined; lastLine?: number; keepsFocus?: true } | null;
  /** The last message about the file in front, such as why it was not saved. */
  status: string;
  /** The folder that was asked for by name. Without one, the workspace opens where the terminal is. */
  project: WorkspacePlace | null;
}

const CLOSED: Omit<WorkspaceState, 'hasColumn'> = {
  isOpen: false,
  host: '',
  folder: '',
  files: {},
  goneFiles: [],
  file: null,
  showsBrowser: false,
  drafts: [],
  marks: {},
  request: null,
  status: '',
  project: null,
};

export const useWorkspace = create<WorkspaceState>()(() => ({ ...CLOSED, hasColumn: false }));
const { getState: get, setState: set } = useWorkspace;

// --- reading --------------------------------------------------------------------------------------------------------------

export const pathIn = (folder: string, file: string): string => `${folder === '/' ? '' : folder}/${file}`;

/** Returns a file's name in a folder, or null if it is elsewhere. */
export const nameIn = (folder: string, path: string): string | null =>
  isWithin(path, folder) ? path.slice(pathIn(folder, '').length) : null;

export function draftOf({ drafts, host, folder }: WorkspaceState, file: string): Draft | undefined {
  return drafts.find((draft) => draft.host === host && draft.path === pathIn(folder, file));
}

const savedText = ({ files }: WorkspaceState, file: string): string | undefined =>
  Object.hasOwn(files, file) ? files[file] : undefined;

/** Returns a file's text as the editor has it, with unsaved changes. */
export const textOf = (state: WorkspaceState, file: string): string =>
  draftOf(state, file)?.text ?? savedText(state, file) ?? '';

/** Lists the folder's files that have unsaved changes. */
export const unsavedFiles = ({ drafts, host, folder }: WorkspaceState): string[] =>
  drafts.flatMap((draft) => (draft.host === host && nameIn(folder, draft.path)) || []);

// --- opening --------------------------------------------------------------------------------------------------------------

/** Returns true if the workspace's editor is in sight, in its column or as the dock's tab. */
export function useIsWorkspaceShown(): boolean {
  const isInFront = useDock(({ tab, isFolded, isYielding }) => tab === 'editor' && !isFolded && !isYielding);
  return useWorkspace(({ isOpen, hasColumn, showsBrowser }) => isOpen && (hasColumn ? !showsBrowser : isInFront));
}

/** Says that the layout shows the workspace as a column. Returns a function that takes it back. */
export function provideColumn(): () => void {
  set({ hasColumn: true });
  if (useDock.getState().tab === 'editor') closeTab();
  return () => set({ hasColumn: false, showsBrowser: false });
}

export interface OpenRequest {
  host?: string;
  /** Absolute, below `~`, or relative to the terminal's directory. */
  folder?: string;
  /** Absolute, below `~`, or relative to the folder. A file outside the folder opens its own. */
  file?: string;
  line?: number;
}

/** Counts the changes of place, so that a late listing of an earlier one is dropped. */
let moves = 0;
/** Identifies the listing that `files` holds. */
let stamp: string | undefined;

/** Opens the workspace, and resolves once it has the folder's files. With a `file`, the editor takes the focus. */
export async function openWorkspace(wanted: OpenRequest = {}): Promise<void> {
  const before = get();
  const last = before.isOpen ? before : before.project;
  const host = wanted.host ?? last?.host ?? terminalHost() ?? '';
  const folder = wanted.folder ?? (last?.host === host ? last.folder : undefined);
  if (!hasCapability('shells')) return showPlace({ host, folder: folder ?? '' }, before.files, before.file, null);
  const move = ++moves;
  const listing = await readFolder({ host, folder, file: wanted.file });
  if (!listing || move !== moves) return;
  const place = { host, folder: listing.folder };
  const files = listing.files ?? {};
  const file = listing.file ?? ((isAt(place) && get().file) || null) ?? Object.keys(files)[0] ?? null;
  if (wanted.folder !== undefined) set({ project: place });
  showPlace(place, files, file, wanted.file === undefined ? null : { line: wanted.line });
}

/** Opens the directory that the terminal is in. */
export const openAtTerminal = (): Promise<void> => openWorkspace({ host: terminalHost() ?? '', folder: '.' });

/** Resolves to null if the host or the cluster is gone, which the status then says. */
function readFolder(wanted: Omit<PageCall<'folder'>, 'call'>): Promise<PageCallResult<'folder'> | null> {
  return call({ call: 'folder', ...wanted }).catch((error: Error) => {
    setStatus(error.message);
    return null;
  });
}

/** Shows a text that a program has read itself. The workspace keeps its folder if it is open and has the file. */
export function showText({ host, path }: Omit<Draft, 'text'>, text: string | null): void {
  const before = get();
  const stays = before.isOpen && before.host === host && nameIn(before.folder, path) !== null;
  const place = { host, folder: stays ? before.folder : path.slice(0, path.lastIndexOf('/')) || '/' };
  const file = nameIn(place.folder, path)!;
  showPlace(place, { ...(isAt(place) && before.files), ...(text !== null && { [file]: text }) }, file, null);
  void refreshFiles();
}

const isAt = ({ host, folder }: WorkspacePlace): boolean => get().host === host && get().folder === folder;

function showPlace(
  place: WorkspacePlace,
  files: WorkspaceState['files'],
  file: string | null,
  request: WorkspaceState['request'],
): void {
  moves++;
  stamp = undefined;
  set({
    ...place,
    isOpen: true,
    files,
    file,
    request,
    status: '',
    showsBrowser: false,
    ...(!isAt(place) && { marks: {}, goneFiles: [] }),
  });
  if (!get().hasColumn) showTab('editor');
}

/** Unsaved texts stay. */
export function closeWorkspace(): void {
  moves++;
  set({ isOpen: false, showsBrowser: false, request: null });
  if (useDock.getState().tab === 'editor') closeTab();
}

export const chooseFile = (file: string, request: WorkspaceState['request'] = null): void =>
  set({ file, request, status: '', showsBrowser: false });

export const setBrowserInColumn = (showsBrowser: boolean): void => set({ showsBrowser });

/** Returns the waiting request, once. */
export function takeRequest(): WorkspaceState['request'] {
  const { request } = get();
  if (request) set({ request: null });
  return request;
}

/** Reads the folder again, which commands may have changed. */
export async function refreshFiles(): Promise<void> {
  const { host, folder, file } = get();
  if (folder === '' || !hasCapability('shells')) return;
  const move = moves;
  const listing = await readFolder({ host, folder, file: file || undefined, known: stamp });
  if (move !== moves || !listing?.files) return;
  stamp = listing.stamp;
  const before = get();
  const isKept = (name: string): boolean =>
    Object.hasOwn(listing.files!, name) || savedText(before, name) === undefined || draftOf(before, name) !== undefined;
  const shown = before.file !== null && isKept(before.file) ? before.file : Object.keys(listing.files)[0];
  const listed = [...before.goneFiles, ...Object.keys(before.files)];
  const goneFiles = listed.filter((name) => !Object.hasOwn(listing.files!, name));
  set({ files: listing.files, goneFiles, file: shown ?? null });
}

// --- editing --------------------------------------------------------------------------------------------------------------

/** Replaces a file's text in the editor, where Undo takes it back. It is unsaved until `saveFile` or `saveAllFiles`. */
export function replaceText(file: string, text: string): void {
  const state = get();
  const isSaved = text === (savedText(state, file) ?? '').replace(/\r\n?/g, '\n');
  const others = state.drafts.filter((draft) => draft !== draftOf(state, file));
  const draft = { host: state.host, path: pathIn(state.folder, file), text };
  set({ drafts: isSaved ? others : [...others, draft], status: '' });
}

export function discardDraft({ host, path }: Omit<Draft, 'text'>): void {
  set({ drafts: get().drafts.filter((draft) => draft.host !== host || draft.path !== path) });
}

/** Records that a file now has this text. What was typed during the write stays unsaved. */
export function noteSaved({ host, path, text }: Draft): void {
  const state = get();
  const file = state.host === host ? nameIn(state.folder, path) : null;
  const drafts = state.drafts.filter((draft) => draft.host !== host || draft.path !== path || draft.text !== text);
  set({ drafts, ...(file !== null && { files: { ...state.files, [file]: text } }) });
}

/** Records that a file has another name, or none. Its unsaved text follows it, and a deleted file's neighbour comes to the front. */
export function noteMoved(place: WorkspacePlace, file: string, to: string | null): void {
  const { host, folder } = place;
  const drafts = get().drafts.flatMap((draft) => {
    if (draft.host !== host || draft.path !== pathIn(folder, file)) return draft;
    return to === null ? [] : { ...draft, path: pathIn(folder, to) };
  });
  if (!isAt(place)) return set({ drafts });
  const { files: before, file: shown } = get();
  const files = Object.fromEntries(
    Object.entries(before).flatMap(([name, text]) =>
      name !== file ? [[name, text]] : to === null ? [] : [[to, text]],
    ),
  );
  const neighbour = Object.keys(files)[Math.max(0, Object.keys(before).indexOf(file) - 1)];
  moves++;
  stamp = undefined;
  set({
    drafts,
    files,
    goneFiles: [...get().goneFiles, file],
    ...(shown === file && { file: to ?? neighbour ?? null }),
  });
}

/** Keeps a text as unsaved, even an empty one whose file does not exist. */
export function keepDraft(draft: Draft): void {
  discardDraft(draft);
  set({ drafts: [...get().drafts, draft] });
}

/** Resolves to why the file was not written, which the workspace shows too, or to null. */
export async function saveFile(file: string): Promise<string | null> {
  const state = get();
  const saved = { host: state.host, path: pathIn(state.folder, file), text: textOf(state, file) };
  const { failure } = await call({ call: 'write-file', ...saved });
  if (failure === null) noteSaved(saved);
  setStatus(failure ?? '');
  return failure;
}

/** Saves the folder's unsaved files. Resolves to the first failure, or to null. */
export async function saveAllFiles(): Promise<string | null> {
  const failures = await Promise.all(unsavedFiles(get()).map(saveFile));
  const first = failures.find((failure) => failure !== null) ?? null;
  setStatus(first ?? '');
  return first;
}

export const setStatus = (status: string): void => set({ status });

/** Replaces the marks that `source` has set before. They follow their lines while the user types. */
export function markLines(source: string, marks: readonly LineMark[]): void {
  const all = get().marks;
  if (JSON.stringify(all[source] ?? []) !== JSON.stringify(marks)) set({ marks: { ...all, [source]: marks } });
}

// --- another cluster ------------------------------------------------------------------------------------------------------

/** Empties the workspace for another cluster, or gives it the state that was saved with that one. */
export function resetWorkspace(saved?: Partial<WorkspaceState>): void {
  closeWorkspace();
  stamp = undefined;
  set({ ...CLOSED, ...saved });
}
