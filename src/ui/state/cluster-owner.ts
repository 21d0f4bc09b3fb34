/**
 * Separates the work of students who share a browser. An assignment's cluster belongs to the student who takes it, even
 * after the lesson. While another student is at work, it is neither shown nor listed, but it is not deleted.
 */

import { create } from 'zustand';
import { defaultScenario } from '../../content/scenarios/scenarios.ts';
import { studentOf } from '../../protocol/autosave.ts';
import { setReplacedClusters } from './activity/activity.ts';
import { onNewSession } from './cluster-store.ts';
import { onSettingFromOtherTab, readSetting, writeSetting } from './settings.ts';
import { call, hasOwnWorker, loadScenario, onSession } from './worker-client.ts';

/** The list is stored, because it is needed before the assignments have loaded. */
const STORAGE_KEY = 'swarmscope.absent-students';

interface ClusterOwner {
  /** The id of the student whose cluster is shown, if it is a student's. */
  student: string | null;
  /** The ids of the students other than the current one. */
  absent: readonly string[];
  /** The ids of the students whose work this tab has deleted. It may still hold their unsaved texts. */
  deleted: readonly string[];
}

export const useClusterOwner = create<ClusterOwner>()(() => ({
  student: null,
  absent: readSetting(STORAGE_KEY)?.split(' ') ?? [],
  deleted: [],
}));

export function isAbsent(student: string | null, { absent, deleted } = useClusterOwner.getState()): boolean {
  return student !== null && [...absent, ...deleted].includes(student);
}

export const setClusterOwner = (student: string | null): void => useClusterOwner.setState({ student });

export function setAbsentStudents(absent: readonly string[]): void {
  if (absent.join() === useClusterOwner.getState().absent.join()) return;
  writeSetting(STORAGE_KEY, absent.join(' '));
  useClusterOwner.setState({ absent });
}

let replacing: Promise<void> | null = null;

/** Replaces the cluster, and with it the terminals, their history, the files and the editors. */
export function replaceWithDefaultCluster(): Promise<void> {
  replacing ??= loadScenario(defaultScenario, { clients: true }).finally(() => {
    replacing = null;
    // Undo must not bring it back.
    setReplacedClusters([]);
  });
  return replacing;
}

/** Deletes the autosaves of students whose assignment is deleted, which would otherwise be listed for everybody. */
export async function deleteClustersOf(students: readonly string[]): Promise<void> {
  useClusterOwner.setState(({ deleted }) => ({ deleted: [...deleted, ...students] }));
  await replacing;
  if (!hasOwnWorker()) return;
  const { list } = await call({ call: 'kept', ask: 'list' });
  for (const { id, elsewhere } of list.filter(({ student }) => student !== null && students.includes(student)))
    if (!elsewhere) await call({ call: 'kept', ask: { drop: id } });
}

onNewSession(() => setClusterOwner(null));

onSession(({ kept }) => {
  if (kept?.is === 'here') setClusterOwner(studentOf(kept.view));
});

// Another tab has changed the student, or this one has restored an earlier student's cluster.
useClusterOwner.subscribe(({ student }) => {
  if (isAbsent(student)) void replaceWithDefaultCluster();
});

onSettingFromOtherTab(STORAGE_KEY, (value) => useClusterOwner.setState({ absent: value?.split(' ') ?? [] }));
