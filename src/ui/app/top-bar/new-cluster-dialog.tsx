/** The "New cluster" dialog: a named scenario, a custom size, a copy of a real swarm, or an autosaved cluster. */

import { t } from '@lingui/core/macro';
import { type JSX, useRef, useState } from 'react';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import type { Start } from '../../../protocol/start.ts';
import { Dialog } from '../../components/dialog.tsx';
import SavedClusterList from '../../features/sharing/autosave/saved-cluster-list.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { useOpening } from '../../state/opening.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { loadScenario, send } from '../../state/worker-client.ts';
import { FormingDialog } from './forming-dialog.tsx';
import PasteForm from './paste-form.tsx';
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
  const [failure, setFailure] = useState(() => useOpening.getState().scenarioFailure);
  const [chosenTitle, setChosenTitle] = useState('');
  const isCancelled = useRef(false);
  const close = (): void => {
    closeDialog();
    useOpening.setState({ scenarioFailure: '' });
  };
  const create = (start: Start, command?: string): void => {
    const finish = (): void => {
      close();
      if (command) typeCommand(start.hosts[0]!.name, command);
    };
    setChosenTitle(start.title);
    setFailure('');
    isCancelled.current = false;
    loadScenario(start, { clients: true }).then(finish, (error: Error) => {
      if (!isCancelled.current) setFailure(error.message);
    });
  };
  const cancel = (): void => {
    isCancelled.current = true;
    send({ type: 'open-stop' });
  };
  return (
    <>
      <Dialog title={t`New cluster`} onClose={close} width="w-[760px] xl:w-[1160px]">
        {failure && (
          <p role="alert" className="mb-3 rounded-control bg-danger-soft px-3 py-2 font-semibold text-danger">
            {failure}
          </p>
        )}
        <p className="mb-3 text-t2">{t`Choose a scenario. It replaces the cluster that is running now.`}</p>
        <ul aria-label={t`Scenarios`} className="grid gap-2 xs:grid-cols-2 desktop:grid-cols-3 xl:grid-cols-6">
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
        <PasteForm onCreate={create} />
        <SavedClusterList onOpened={close} />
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
