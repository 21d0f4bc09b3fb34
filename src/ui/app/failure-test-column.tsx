/** Connects the failure test's panel to the editor, since features cannot import each other. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import type { FilePlace } from '../../protocol/failure-test.ts';
import { homePath } from '../../protocol/host-files.ts';
import { applyFix, testEditedFiles, undoFix } from '../actions/deploy-and-test.ts';
import { leaveExperiment, withTestErrorReport } from '../actions/failure-test.ts';
import { Button } from '../components/button.tsx';
import { FailureTestPanel, Notice } from '../features/failure-test/failure-test-panel.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { useFailureTest } from '../state/failure-test.ts';
import { call } from '../state/worker-client.ts';
import { markLines, openWorkspace, useWorkspace } from '../state/workspace.ts';

/** Opens a line in the editor, after leaving the experiment's branch: a fix belongs in the tested cluster. */
async function showPlace({ file, line }: FilePlace): Promise<void> {
  await leaveExperiment();
  await openWorkspace({ host: useCluster.getState().snapshot?.commands?.file?.host, file: homePath(file), line });
  markLines('failure-test', [{ file: useWorkspace.getState().file ?? file, line }]);
}

export default function FailureTestColumn(): JSX.Element {
  return (
    <FailureTestPanel
      onShowPlace={showPlace}
      onApply={(problem) => void applyFix(problem)}
      notice={
        <>
          <LastFix />
          <EditedFiles />
        </>
      }
    />
  );
}

function LastFix(): JSX.Element | null {
  const title = useFailureTest(({ applied }) => applied.at(-1)?.title);
  if (!title) return null;
  return (
    <Notice text={t`Applied the remedy for "${title}".`}>
      <Button size="small" onClick={() => void undoFix()}>
        {t({ message: 'Undo', context: 'remedy' })}
      </Button>
    </Notice>
  );
}

/** Names the edits that are not deployed. The test runs on the deployed services, so saving a file changes nothing. */
function EditedFiles(): JSX.Element | null {
  const [names, setNames] = useState('');
  const unsaved = useWorkspace(({ drafts }) => drafts.length);
  const deployedAt = useCluster(({ snapshot }) => snapshot?.commands?.file?.at);
  const report = useFailureTest(({ result }) => result?.report);
  // biome-ignore lint/correctness/useExhaustiveDependencies: saving, deploying and testing each ask again.
  useEffect(() => {
    void withTestErrorReport(async () => setNames((await call({ call: 'edited-files' })).undeployed.join(', ')));
  }, [unsaved, deployedAt, report]);
  if (!names) return null;
  return (
    <Notice text={t`You have edited ${names}. An edit counts only once it is deployed.`}>
      <Button size="small" onClick={() => void testEditedFiles()}>{t`Deploy and test`}</Button>
    </Notice>
  );
}
