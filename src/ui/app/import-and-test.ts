/**
 * Imports the running stack again and runs the failure test: with the user's edits, with a fix, or without the last
 * fix. Unlike a deployment, an import also supplies what a fix newly needs, such as an NFS server.
 */
import { t } from '@lingui/core/macro';
import type { Problem } from '../../protocol/failure-test.ts';
import { openFailureTest, runFailureTest, withTestErrorReport } from '../actions/failure-test.ts';
import { useCluster } from '../state/cluster-store.ts';
import {
  type AppliedFix,
  beginReimport,
  carryOverFixes,
  endReimport,
  setTestError,
  useFailureTest,
} from '../state/failure-test.ts';
import { call } from '../state/worker-client.ts';
import { useWorkspace } from '../state/workspace.ts';
import { openPlan, readPlanAgain, useLastImport } from './new-cluster/open-plan.ts';

interface Rewrite {
  files: Record<string, string>;
  /** The fixes that can be undone afterwards. */
  applied: readonly AppliedFix[];
  /** Rejects if writing the files would lose an edit. */
  guard?(): Promise<void>;
}

export const testEditedFiles = (): Promise<void> => importAndTest(async () => ({ files: {}, applied: [] }));

export const applyFix = ({ id, title }: Problem): Promise<void> =>
  importAndTest(async (applied) => {
    const { before, after } = await call({ call: 'fixed-files', problem: id });
    return {
      files: after,
      applied: [...applied, { title, before, after }],
      guard: () =>
        assertUnedited(before, (name) => t`Nothing was applied, because you have edited ${name} since the test.`),
    };
  });

export const undoFix = (): Promise<void> =>
  importAndTest(async (applied) => {
    const { before, after } = applied.at(-1)!;
    return {
      files: before,
      applied: applied.slice(0, -1),
      guard: () => assertUnedited(after, (name) => t`Nothing was undone, because you have edited ${name} since Apply.`),
    };
  });

/** Rejects if a file differs from its expected text, or if any file has unsaved edits, which the import would lose. */
async function assertUnedited(expected: Record<string, string>, errorMessage: (name: string) => string): Promise<void> {
  const { files } = await call({ call: 'edited-files' });
  const current = { ...useCluster.getState().start?.files, ...files };
  const edited = Object.keys(expected).find((key) => current[key] !== expected[key]);
  if (edited) throw new Error(errorMessage(edited));
  const name = useWorkspace.getState().drafts[0]?.path.split('/').at(-1);
  if (name !== undefined)
    throw new Error(t`Nothing was changed, because ${name} has unsaved edits. Save or discard them first.`);
}

async function importAndTest(prepare: (applied: readonly AppliedFix[]) => Promise<Rewrite>): Promise<void> {
  if (useFailureTest.getState().isImporting) return;
  let { start, sessionNumber } = useCluster.getState();
  const isReplaced = (): boolean => useCluster.getState().sessionNumber !== sessionNumber;
  beginReimport();
  await withTestErrorReport(async () => {
    const { files, applied, guard } = await prepare(useFailureTest.getState().applied);
    const plan = await readPlanAgain(start!, {}, files);
    // The user can go on typing while the import is planned, so this comes last.
    await guard?.();
    if (isReplaced()) return;
    const last = useLastImport.getState();
    const { notes = [], host } = last.sessionNumber === sessionNumber ? last : {};
    await openPlan(plan, notes, host);
    // Every new cluster resets the test's state, and only this one takes over the fixes.
    sessionNumber = useCluster.getState().sessionNumber;
    carryOverFixes(applied);
    openFailureTest();
    const exitCode = await useFailureTest.getState().deployment;
    if (exitCode !== 0 && !isReplaced()) setTestError(t`The stack was not deployed. The terminal shows why.`);
  });
  if (isReplaced()) return;
  endReimport();
  const { isOpen, error } = useFailureTest.getState();
  if (isOpen && !error) await runFailureTest();
}
