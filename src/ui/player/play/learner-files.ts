/**
 * Backs up the learner's files on the hosts, and restores them after a lesson has replaced them or its cluster. For
 * example, a stack file that the learner has edited survives a restart of the step.
 */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { SavedFile } from '../../../protocol/autosave.ts';
import { useClusterOwner } from '../../state/cluster-owner.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { call, isLoadingCluster } from '../../state/worker-client.ts';
import { useLesson } from '../store/lesson-store.ts';
import { type FileOwner, isSameOwner, latestFiles, readFiles, writeFiles } from '../store/stored-files.ts';

interface RestoreNotice {
  /** The `host:path` of each file that was restored to another path than its own. */
  moved: readonly string[];
  failure: string | null;
}

const NO_NOTICE: RestoreNotice = { moved: [], failure: null };

export const useRestoreNotice = create<RestoreNotice>()(() => NO_NOTICE);

/** The files are backed up at this interval. Later changes are only in the autosave. */
const BACKUP_INTERVAL_MS = 1000;

interface FileBackup {
  owner: FileOwner;
  /** The learner's files, newest first. It resolves when the pending listings have arrived. */
  files: Promise<SavedFile[]>;
  /** The files that the lesson itself has written while it built the cluster. */
  lessonFiles: Promise<SavedFile[]>;
  /** The furthest step, and the one that was stored with the files. */
  step: number;
  storedStep: number;
  /** The `sessionNumber` of the cluster from before the lesson, whose files are neither backed up nor restored. */
  foreignSession: number | null;
  /**
   * Set while a restore is pending. `session` is the cluster that the files come from. With `isAfresh`, they must not
   * return to their own paths. `lacksRoom` means that local storage could not hold them.
   */
  pendingRestore: { session: number | null; isAfresh: boolean; lacksRoom?: boolean } | null;
}

/** The current backup. It outlasts its lesson for as long as the cluster does. */
let current: FileBackup | null = null;

const session = (): number => useCluster.getState().sessionNumber;
const keyOf = ({ host, path, text }: SavedFile): string => `${host}\0${path}\0${text}`;

function without(files: readonly SavedFile[], others: readonly SavedFile[]): SavedFile[] {
  const known = new Set(others.map(keyOf));
  return files.filter((file) => !known.has(keyOf(file)));
}

function reportFailure(error: unknown): null {
  useRestoreNotice.setState({ failure: error instanceof Error ? error.message : String(error) });
  return null;
}

const listFiles = (): Promise<SavedFile[] | null> =>
  call({ call: 'list-files' }).then(({ files }) => files, reportFailure);

/** Records the files now on the hosts as the lesson's own, so that they are not backed up as the learner's. */
export function noteLessonFiles(): void {
  if (current) current.lessonFiles = listFiles().then((files) => files ?? []);
}

/** Updates the backup from the hosts, and stores it. */
export async function backUpFiles(): Promise<void> {
  const backup = current;
  if (!backup || backup.foreignSession === session() || isLoadingCluster() || useLesson.getState().busy === 'beginning')
    return;
  const { owner, pendingRestore, step } = backup;
  backup.files = Promise.all([listFiles(), backup.lessonFiles, backup.files]).then(([onHosts, fromLesson, before]) => {
    if (!onHosts || useClusterOwner.getState().deleted.some((id) => id === owner.student)) return before;
    const learnerFiles = without(onHosts, fromLesson);
    // Until the restore, the hosts may lack files of the backup, which must not count as deleted.
    const files = pendingRestore ? [...learnerFiles, ...without(before, learnerFiles)] : learnerFiles;
    // Only this tab's changes are stored. A file that another tab has changed too is kept in both versions.
    const added = without(files, before);
    const changed = [...added, ...without(before, files)];
    const hasStepChanged = step !== backup.storedStep;
    if (changed.length > 0 || (files.length > 0 && hasStepChanged))
      writeFiles({
        ...owner,
        step: hasStepChanged ? step : (readFiles(owner)?.step ?? step),
        files: [...added, ...without(latestFiles(owner, before), changed)],
      });
    backup.storedStep = step;
    return files;
  });
  await backup.files;
}

/**
 * Loads the backup of a lesson that is about to open. If it opens at an earlier step, files go to other paths.
 * `cluster` says whether the lesson builds a `new` one, is `repeated` from its start, or has a `restored` autosave.
 */
export function openFileBackup(owner: FileOwner, step: number, cluster: 'new' | 'repeated' | 'restored'): void {
  void backUpFiles();
  const ownersBackup = current && isSameOwner(current.owner, owner) ? current : null;
  const stored = readFiles(owner);
  const storedStep = ownersBackup?.step ?? stored?.step ?? step;
  const isNew = cluster !== 'restored';
  const isRepeated = ownersBackup !== null && cluster === 'repeated';
  current = {
    owner,
    files: ownersBackup?.files.then((known) => latestFiles(owner, known)) ?? Promise.resolve(stored?.files ?? []),
    lessonFiles: Promise.resolve([]),
    step,
    storedStep,
    foreignSession: isNew ? session() : null,
    pendingRestore: {
      session: null,
      isAfresh: isNew && (isRepeated || step < storedStep),
      lacksRoom: isNew && !ownersBackup && stored?.files === null,
    },
  };
  useRestoreNotice.setState(NO_NOTICE);
}

/** Runs an action, and then restores the files. If another action interrupts it, that one restores them. */
export async function withFilesPreserved(action: () => Promise<unknown>): Promise<void> {
  useRestoreNotice.setState(NO_NOTICE);
  void backUpFiles();
  if (current) current.pendingRestore = { session: session(), isAfresh: false, ...current.pendingRestore };
  try {
    await action();
  } finally {
    if (useLesson.getState().busy === null) await restoreFiles();
  }
}

/** Writes the backup to the hosts if a restore is pending. It gives up if another restore or lesson has taken over. */
export async function restoreFiles(): Promise<void> {
  const backup = current;
  if (!backup?.pendingRestore || backup.foreignSession === session()) return;
  const { pendingRestore } = backup;
  const files = await backup.files;
  if (backup !== current || backup.pendingRestore !== pendingRestore || isLoadingCluster()) return;
  if (pendingRestore.lacksRoom) reportFailure(t`there was no room to store them`);
  if (files.length > 0) {
    // In the same cluster, a file is missing only because the lesson has removed it on purpose.
    const inPlace = !pendingRestore.isAfresh && pendingRestore.session !== session();
    const done = await call({ call: 'return-files', files, inPlace }).catch(reportFailure);
    if (!done || backup !== current || backup.pendingRestore !== pendingRestore) return;
    useRestoreNotice.setState({ moved: done.moved });
  }
  backup.pendingRestore = null;
  void backUpFiles();
}

/** Stops backing up, because the cluster is no longer the lesson's. The stored backup stays. */
export function closeFileBackup(): void {
  current = null;
}

function backUpUnlessRestoring(): void {
  if (!current?.pendingRestore) void backUpFiles();
}

let timer: ReturnType<typeof setInterval> | undefined;

useLesson.subscribe(({ lesson, reached }, before) => {
  if (reached !== before.reached) useRestoreNotice.setState(NO_NOTICE);
  if (current && lesson) current.step = reached;
  if (lesson === before.lesson) return;
  clearInterval(timer);
  if (lesson) timer = setInterval(backUpUnlessRestoring, BACKUP_INTERVAL_MS);
});
