/** Backs up the learner's files on the hosts, and restores them after a lesson has replaced them or its cluster. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { SavedFile } from '../../../protocol/autosave.ts';
import { useClusterOwner } from '../../state/cluster-owner.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { call, isLoadingCluster } from '../../state/worker-client.ts';
import { useLesson } from '../store/lesson-store.ts';
import { type FileOwner, isSameOwner, latestFiles, readFiles, writeFiles } from '../store/stored-files.ts';

interface KeptFiles {
  /** The `host:path` of each file that was restored to another path than its own. */
  moved: readonly string[];
  failure: string | null;
}

const nothing: KeptFiles = { moved: [], failure: null };

export const useKeptFiles = create<KeptFiles>()(() => nothing);

/** The files are backed up at this interval. Later changes are only in the autosave. */
const COPY_MS = 1000;

interface Copy {
  owner: FileOwner;
  /** The learner's files, newest first. It resolves when the pending listings have arrived. */
  files: Promise<SavedFile[]>;
  /** The files that the lesson itself has written while it built the cluster. */
  given: Promise<SavedFile[]>;
  /** The furthest step, and the one that was stored with the files. */
  step: number;
  storedStep: number;
  /** The `sessionNumber` of the cluster from before the lesson, whose files are neither backed up nor restored. */
  foreignSession: number | null;
  /**
   * Set while a restore is pending. `session` is the cluster that the files come from. With `isAfresh`, they must not
   * return to their own paths. `lacksRoom` means that local storage could not hold them.
   */
  held: { session: number | null; isAfresh: boolean; lacksRoom?: boolean } | null;
}

/** The current backup. It outlasts its lesson for as long as the cluster does. */
let current: Copy | null = null;

const session = (): number => useCluster.getState().sessionNumber;
const keyOf = ({ host, path, text }: SavedFile): string => `${host}\0${path}\0${text}`;

function without(files: readonly SavedFile[], others: readonly SavedFile[]): SavedFile[] {
  const known = new Set(others.map(keyOf));
  return files.filter((file) => !known.has(keyOf(file)));
}

function report(error: unknown): null {
  useKeptFiles.setState({ failure: error instanceof Error ? error.message : String(error) });
  return null;
}

const listFiles = (): Promise<SavedFile[] | null> => call({ call: 'list-files' }).then(({ files }) => files, report);

export function noteGivenFiles(): void {
  if (current) current.given = listFiles().then((files) => files ?? []);
}

/** Updates the backup from the hosts, and stores it. */
export async function copyFiles(): Promise<void> {
  const copy = current;
  if (!copy || copy.foreignSession === session() || isLoadingCluster() || useLesson.getState().busy === 'beginning')
    return;
  const { owner, held, step } = copy;
  copy.files = Promise.all([listFiles(), copy.given, copy.files]).then(([all, given, before]) => {
    if (!all || useClusterOwner.getState().deleted.some((id) => id === owner.student)) return before;
    const own = without(all, given);
    const files = held ? [...own, ...without(before, own)] : own;
    // Only this tab's changes are stored. A file that another tab has changed too is kept in both versions.
    const added = without(files, before);
    const changed = [...added, ...without(before, files)];
    const hasMoved = step !== copy.storedStep;
    if (changed.length > 0 || (files.length > 0 && hasMoved))
      writeFiles({
        ...owner,
        step: hasMoved ? step : (readFiles(owner)?.step ?? step),
        files: [...added, ...without(latestFiles(owner, before), changed)],
      });
    copy.storedStep = step;
    return files;
  });
  await copy.files;
}

/** Loads the backup of a lesson that is about to open. If it opens at an earlier step, files go to other paths. */
export function openFiles(owner: FileOwner, step: number, cluster: 'new' | 'repeated' | 'restored'): void {
  void copyFiles();
  const same = current && isSameOwner(current.owner, owner) ? current : null;
  const stored = readFiles(owner);
  const storedStep = same?.step ?? stored?.step ?? step;
  const isNew = cluster !== 'restored';
  const isRepeated = same !== null && cluster === 'repeated';
  current = {
    owner,
    files: same?.files.then((known) => latestFiles(owner, known)) ?? Promise.resolve(stored?.files ?? []),
    given: Promise.resolve([]),
    step,
    storedStep,
    foreignSession: isNew ? session() : null,
    held: {
      session: null,
      isAfresh: isNew && (isRepeated || step < storedStep),
      lacksRoom: isNew && !same && stored?.files === null,
    },
  };
  useKeptFiles.setState(nothing);
}

/** Runs an action, and then restores the files. If another action interrupts it, that one restores them. */
export async function keepingFiles(action: () => Promise<unknown>): Promise<void> {
  useKeptFiles.setState(nothing);
  void copyFiles();
  if (current) current.held = { session: session(), isAfresh: false, ...current.held };
  try {
    await action();
  } finally {
    if (useLesson.getState().busy === null) await returnFiles();
  }
}

export async function returnFiles(): Promise<void> {
  const copy = current;
  if (!copy?.held || copy.foreignSession === session()) return;
  const { held } = copy;
  const files = await copy.files;
  if (copy !== current || copy.held !== held || isLoadingCluster()) return;
  if (held.lacksRoom) report(t`there was no room to store them`);
  if (files.length > 0) {
    // In the same cluster, a file is missing only because the lesson has removed it on purpose.
    const inPlace = !held.isAfresh && held.session !== session();
    const done = await call({ call: 'return-files', files, inPlace }).catch(report);
    if (!done || copy !== current || copy.held !== held) return;
    useKeptFiles.setState({ moved: done.moved });
  }
  copy.held = null;
  void copyFiles();
}

/** Stops backing up, because the cluster is no longer the lesson's. The stored backup stays. */
export function closeFiles(): void {
  current = null;
}

let timer: ReturnType<typeof setInterval> | undefined;

useLesson.subscribe(({ lesson, reached }, before) => {
  if (reached !== before.reached) useKeptFiles.setState(nothing);
  if (current && lesson) current.step = reached;
  if (lesson === before.lesson) return;
  clearInterval(timer);
  if (lesson) timer = setInterval(() => void (current?.held || copyFiles()), COPY_MS);
});
