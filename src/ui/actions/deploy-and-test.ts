/** Deploys the stack's files again and runs the failure test: with the user's edits, with a fix, or without the last fix. */
import { t } from '@lingui/core/macro';
import type { FixedFiles } from '../../protocol/checklist.ts';
import type { Problem } from '../../protocol/failure-test.ts';
import { homePath } from '../../protocol/host-files.ts';
import { useCluster } from '../state/cluster-store.ts';
import { waitForCommandEnd } from '../state/command-ends.ts';
import { keepLowUntil } from '../state/dock.ts';
import {
  type AppliedFix,
  beginRedeployment,
  endRedeployment,
  noteFixes,
  useFailureTest,
} from '../state/failure-test.ts';
import { endEditors } from '../state/open-editors.ts';
import { typeCommand } from '../state/terminal-sessions.ts';
import { call } from '../state/worker-client.ts';
import { refreshFiles, useWorkspace } from '../state/workspace.ts';
import { leaveExperiment, runFailureTest, withTestErrorReport } from './failure-test.ts';
import { setPlayingMeanwhile } from './time-control.ts';

interface Rewrite extends FixedFiles {
  /** The fixes that can be undone afterwards. */
  applied: readonly AppliedFix[];
  /** The error for a file that no longer has the text `before`. */
  refusal?(name: string): string;
}

export const testEditedFiles = (): Promise<void> => deployAndTest(async () => ({ before: {}, after: {}, applied: [] }));

export const applyFix = ({ id, title }: Problem): Promise<void> =>
  deployAndTest(async (applied) => {
    const files = await call({ call: 'fixed-files', problem: id });
    return {
      ...files,
      applied: [...applied, { title, ...files }],
      refusal: (name) => t`Nothing was applied, because you have edited ${name} since the test.`,
    };
  });

export const undoFix = (): Promise<void> =>
  deployAndTest(async (applied) => ({
    before: applied.at(-1)!.after,
    after: applied.at(-1)!.before,
    applied: applied.slice(0, -1),
    refusal: (name) => t`Nothing was undone, because you have edited ${name} since Apply.`,
  }));

async function deployAndTest(prepare: (applied: readonly AppliedFix[]) => Promise<Rewrite>): Promise<void> {
  if (useFailureTest.getState().isDeploying) return;
  const { sessionNumber } = useCluster.getState();
  beginRedeployment();
  await withTestErrorReport(async () => {
    const { before, after, applied, refusal } = await prepare(useFailureTest.getState().applied);
    await leaveExperiment();
    const { host, command, texts } = await call({ call: 'stack-source' });
    const files = Object.keys(after);
    const edited = files.find((file) => texts[file] !== before[file]);
    if (edited) throw new Error(refusal!(edited));
    const { drafts } = useWorkspace.getState();
    const name = files.find((file) => drafts.some((draft) => draft.host === host && draft.path === homePath(file)));
    if (name) throw new Error(t`Nothing was changed, because ${name} has unsaved edits. Save or discard them first.`);
    for (const file of files) {
      const { failure } = await call({ call: 'write-file', host, path: homePath(file), text: after[file]! });
      if (failure !== null) throw new Error(failure);
    }
    noteFixes(applied);
    await refreshFiles();
    const end = waitForCommandEnd(host, command);
    keepLowUntil(end);
    endEditors(host);
    typeCommand(host, command);
    // A deployment takes time, and the test waits for it.
    const restorePlayback = setPlayingMeanwhile(true);
    if ((await end.finally(restorePlayback)) !== 0)
      throw new Error(t`The stack was not deployed. The terminal shows why.`);
  });
  if (useCluster.getState().sessionNumber !== sessionNumber) return;
  endRedeployment();
  const { isOpen, error } = useFailureTest.getState();
  if (isOpen && !error) await runFailureTest();
}
