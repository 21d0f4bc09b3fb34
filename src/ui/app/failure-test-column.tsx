/** Joins the failure test's panel to the editor and the import, which are other features. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import type { FilePlace } from '../../protocol/failure-test.ts';
import { leaveExperiment, openFailureTest, reportingErrors } from '../actions/failure-test.ts';
import { Button } from '../components/button.tsx';
import { FailureTestPanel, Notice } from '../features/failure-test/failure-test-panel.tsx';
import { useEditors } from '../features/terminal/editor/open-editors.ts';
import { showLine } from '../features/terminal/editor/show-line.ts';
import { useCluster } from '../state/cluster-store.ts';
import { endOf } from '../state/command-ends.ts';
import { useFailureTest } from '../state/failure-test.ts';
import { call } from '../state/worker-client.ts';
import { openPlan, readPlanAgain, useLastImport } from './new-cluster/open-plan.ts';

/** A remedy belongs in the tested cluster, and not in the branch in which one of its nodes was killed. */
const showPlace = (place: FilePlace): void => void leaveExperiment().then(() => showLine(place));

export default function FailureTestColumn(): JSX.Element {
  return <FailureTestPanel onShowPlace={showPlace} notice={<EditedFiles />} />;
}

/** The test runs on the services, so saving a remedy in the file changes nothing by itself. */
function EditedFiles(): JSX.Element | null {
  const [names, setNames] = useState('');
  const [isBusy, setBusy] = useState(false);
  const isImported = useCluster(({ start }) => start?.imported !== undefined);
  const unsaved = useEditors(({ modified }) => modified.size);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the count drops when a file is saved.
  useEffect(() => {
    void reportingErrors(async () => {
      const { files } = await call({ call: 'edited-files' });
      setNames(Object.keys(files).join(', '));
    });
  }, [unsaved]);
  if (!names) return null;
  const importAndTest = (): void => {
    if (isBusy) return;
    setBusy(true);
    void reportingErrors(testEditedFiles).finally(() => setBusy(false));
  };
  return (
    <Notice text={t`You have edited ${names}. An edit counts only once it is deployed.`}>
      {isImported && (
        <Button
          size="small"
          aria-busy={isBusy}
          tooltip={t`This replaces the cluster that is running now.`}
          onClick={importAndTest}
        >
          {t`Import and test`}
        </Button>
      )}
    </Notice>
  );
}

/** An import also supplies what a remedy newly needs, such as an NFS server, and a deployment would not. */
async function testEditedFiles(): Promise<void> {
  const { start, sessionNumber } = useCluster.getState();
  useFailureTest.setState({ error: '' });
  const plan = await readPlanAgain(start!);
  if (useCluster.getState().sessionNumber !== sessionNumber) return;
  const deployed = endOf(plan.start.hosts[0]!.name, plan.command!);
  const last = useLastImport.getState();
  const { notes = [], host } = last.sessionNumber === sessionNumber ? last : {};
  await openPlan(plan, notes, host);
  await deployed;
  openFailureTest();
}
