/** Holds the learner's files while a lesson rebuilds its cluster or runs commands that can overwrite them, and then returns them. */
import { create } from 'zustand';
import type { SavedFile } from '../../../protocol/autosave.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { call } from '../../state/worker-client.ts';
import { useLesson } from './lesson-store.ts';

interface KeptFiles {
  /** The `host:path` of each file that could not return to its place. */
  moved: readonly string[];
  failure: string | null;
}

const nothing: KeptFiles = { moved: [], failure: null };

export const useKeptFiles = create<KeptFiles>()(() => nothing);

/** The listings that wait to be returned, the newest first, with the cluster that the oldest comes from. */
let held: { listings: Promise<SavedFile[]>[]; sessionNumber: number; isAfresh: boolean } | null = null;
/** The files that the lesson itself has written while it built the cluster. */
let given: Promise<SavedFile[]> = Promise.resolve([]);

function report(error: unknown): never[] {
  useKeptFiles.setState({ failure: error instanceof Error ? error.message : String(error) });
  return [];
}

const listFiles = (): Promise<SavedFile[]> =>
  call<'list-files'>({ call: 'list-files' }).then(({ files }) => files, report);
const keyOf = ({ host, path, text }: SavedFile): string => `${host}\0${path}\0${text}`;

async function listOwnFiles(): Promise<SavedFile[]> {
  const [all, ofLesson] = await Promise.all([listFiles(), given]);
  const known = new Set(ofLesson.map(keyOf));
  return all.filter((file) => !known.has(keyOf(file)));
}

export function noteGivenFiles(): void {
  given = listFiles();
}

/**
 * Runs an action and returns the files afterwards. If another action interrupts it, that one returns them. With `isAfresh` the
 * lesson begins again, so they stay out of its way.
 */
export async function keepingFiles(action: () => Promise<unknown>, isAfresh = false): Promise<void> {
  useKeptFiles.setState(nothing);
  held ??= { listings: [], sessionNumber: useCluster.getState().sessionNumber, isAfresh };
  if (useLesson.getState().busy !== 'beginning') held.listings.unshift(listOwnFiles());
  try {
    await action();
  } finally {
    if (useLesson.getState().busy === null) await returnFiles();
  }
}

export async function returnFiles(): Promise<void> {
  if (!held) return;
  const { listings, sessionNumber, isAfresh } = held;
  held = null;
  // In the same cluster, a file is missing only because the lesson has removed it on purpose.
  const inPlace = !isAfresh && sessionNumber !== useCluster.getState().sessionNumber;
  const files = (await Promise.all(listings)).flat();
  if (files.length === 0) return;
  const moved = await call<'return-files'>({ call: 'return-files', files, inPlace }).then((done) => done.moved, report);
  useKeptFiles.setState({ moved });
}

/** Another lesson, cluster or student must not get the files. They remain in the autosave of their cluster. */
export function forgetFiles(): void {
  held = null;
  given = Promise.resolve([]);
  useKeptFiles.setState(nothing);
}

useLesson.subscribe(({ reached }, before) => {
  if (reached !== before.reached) useKeptFiles.setState(nothing);
});
