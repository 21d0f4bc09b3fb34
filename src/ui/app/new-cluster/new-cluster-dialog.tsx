/** The "New cluster" dialog: a named scenario, a custom size, an imported stack or swarm, or an autosaved cluster. */

import { t } from '@lingui/core/macro';
import { FileUp } from 'lucide-react';
import { type JSX, useRef, useState } from 'react';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import type { Start } from '../../../protocol/start.ts';
import { Alert } from '../../components/alert.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { WorkList } from '../../features/sharing/autosave/my-work.tsx';
import { isAutosaved } from '../../state/activity/first-record.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog, openDialog, useDialog } from '../../state/dialog.ts';
import { clientsFromMenu } from '../../state/requested-scenario.ts';
import { loadScenario, send } from '../../state/worker-client.ts';
import { FormingDialog } from './forming-dialog.tsx';
import { ImportForm } from './import-form.tsx';
import { cancelImport } from './import-state.ts';
import { SizeForm } from './size-form.tsx';

const descriptions: Readonly<Record<string, string>> = {
  'first-swarm': t`Five nodes run six replicas of a web server. Start here.`,
  'voting-app': t`Five services call each other over two networks.`,
  drupal: t`A web site finds its database by name.`,
  blog: t`A stack with MySQL. Write a post in the Browser tab.`,
  microservices: t`A shop of nine services behind a gateway.`,
  laptop: t`Only your laptop. Create machines with docker-machine.`,
  blank: t`Five hosts with Docker. You create the swarm yourself.`,
  tutorial: t`Blank hosts named as in Docker's manual.`,
  '1+2': t`No services yet. Without its one manager, nothing can be changed.`,
  '3+2': t`No services yet. Tolerates one manager failure.`,
  '5+5': t`No services yet. Tolerates two manager failures.`,
};

export default function NewClusterDialog(): JSX.Element {
  const current = useCluster((state) => state.start?.name);
  const isImporting = useDialog((state) => state.dialog === 'import');
  const canReplace = useCapability('scenarios');
  const [failure, setFailure] = useState(() => useDialog.getState().failure);
  const [chosenTitle, setChosenTitle] = useState('');
  const isCancelled = useRef(false);
  const close = (): void => {
    cancelImport();
    closeDialog();
  };
  const create = (start: Start): void => {
    setChosenTitle(start.title);
    setFailure('');
    isCancelled.current = false;
    loadScenario(start, { clients: clientsFromMenu(start) }).then(close, (error: Error) => {
      if (!isCancelled.current) setFailure(error.message);
    });
  };
  const cancel = (): void => {
    isCancelled.current = true;
    cancelImport();
    send({ type: 'open-stop' });
  };
  if (isImporting)
    return (
      <>
        <Dialog title={t`New cluster: import your stack`} onClose={close} width="w-[860px]">
          {canReplace ? <ImportForm /> : <p role="alert">{t`This page shows a real swarm, so it imports no stack.`}</p>}
        </Dialog>
        <FormingDialog title={t`New cluster`} onCancel={cancel} />
      </>
    );
  return (
    <>
      <Dialog title={t`New cluster`} onClose={close} width="w-[760px] xl:w-[1160px]">
        <Alert message={failure} className="mb-3 rounded-control bg-danger-soft px-3 py-2 font-semibold text-danger" />
        <button
          type="button"
          onClick={() => openDialog('import')}
          className="mb-3 flex w-full flex-wrap items-center gap-x-3 rounded-card border border-line2 bg-stage px-3 py-2 text-left hover:bg-raise"
        >
          <FileUp size={18} aria-hidden="true" className="text-accent" />
          <span className="text-large font-bold">{t`Import your stack`}</span>
          <span className="text-small text-t2">{t`Import a Compose file or a real swarm: from text, files, a folder or an address.`}</span>
        </button>
        <p className="mb-2 text-t2">{t`Choose a scenario. It replaces the cluster that is running now.`}</p>
        <ul aria-label={t`Scenarios`} className="grid gap-2 xs:grid-cols-2 desktop:max-xl:grid-cols-3 xl:grid-cols-6">
          {scenarios.map((start) => (
            <li key={start.name} className="flex">
              <button
                type="button"
                onClick={() => create(start)}
                aria-current={start.name === current ? 'true' : undefined}
                className="flex w-full flex-col gap-1 rounded-card border border-line2 bg-stage px-3 py-2.5 text-left hover:bg-raise aria-[current]:border-accent aria-[current]:ring-1 aria-[current]:ring-accent"
              >
                <span className="text-large font-bold">{start.title}</span>
                <span className="flex-1 text-small text-t2">{descriptions[start.name]}</span>
                <Hosts start={start} />
              </button>
            </li>
          ))}
        </ul>
        <SizeForm onCreate={create} />
        {isAutosaved() && (
          <section aria-labelledby="my-work" className="mt-4">
            <h3 id="my-work" className="mb-1 font-[650]">{t`My work`}</h3>
            <WorkList />
          </section>
        )}
      </Dialog>
      <FormingDialog title={chosenTitle || t`New cluster`} onCancel={cancel} />
    </>
  );
}

/** One square per host: filled for a manager, outlined for a worker, dashed outside the swarm. */
function Hosts({ start: { hosts, managers, workers } }: { start: Start }): JSX.Element {
  const lookOf = (index: number): string =>
    index < managers
      ? 'border-accent bg-accent'
      : index < managers + workers
        ? 'border-line2'
        : 'border-dashed border-line2';
  return (
    <span aria-hidden="true" className="flex gap-1">
      {hosts.map(({ name }, index) => (
        <span key={name} className={`size-3.5 rounded-[3px] border-[1.5px] ${lookOf(index)}`} />
      ))}
    </span>
  );
}
