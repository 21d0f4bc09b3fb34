/** The "New cluster" dialog: a named scenario or a custom size. */

import { t } from '@lingui/core/macro';
import { type JSX, useRef, useState } from 'react';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import type { Start } from '../../../protocol/start.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { PictureCard } from '../../components/picture-card.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog, openDialog, useDialog } from '../../state/dialog.ts';
import { clientsFromMenu } from '../../state/requested-scenario.ts';
import { loadScenario } from '../../state/worker-client.ts';
import { FormingDialog } from './forming-dialog.tsx';
import { SizeForm } from './size-form.tsx';

const descriptions: Readonly<Record<string, string>> = {
  'first-swarm': t`Five nodes run six replicas of a web server. Start here.`,
  'my-app': t`Build a Node.js app, and make it survive failures.`,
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
  const theme = useCluster((state) => state.theme);
  const [hasSizes, setHasSizes] = useState(false);
  const [failure, setFailure] = useState(() => useDialog.getState().failure);
  const [chosenTitle, setChosenTitle] = useState('');
  const isCancelled = useRef(false);
  const create = (start: Start): void => {
    setChosenTitle(start.title);
    setFailure('');
    isCancelled.current = false;
    loadScenario(start, { clients: clientsFromMenu(start) }).then(closeDialog, (error: Error) => {
      if (!isCancelled.current) setFailure(error.message);
    });
  };
  const cancel = (): void => {
    isCancelled.current = true;
  };
  return (
    <>
      <Dialog title={t`New cluster`} onClose={closeDialog} width="w-[1300px]">
        <Alert message={failure} className={`${dangerNote} mb-3 font-semibold text-danger`} />
        <div className="mb-2 flex flex-wrap items-center justify-between gap-2">
          <p className="text-t2">{t`Choose a scenario. It replaces the cluster that is running now.`}</p>
          <Button onClick={() => openDialog('open')}>{t`Open your own stack or cluster`}</Button>
        </div>
        <ul aria-label={t`Scenarios`} className="grid grid-cols-2 gap-2 sm:grid-cols-4 lg:grid-cols-7">
          {scenarios.map((start) => (
            <li key={start.name}>
              <PictureCard
                picture={`scenario-${start.name}`}
                theme={theme}
                onClick={() => create(start)}
                aria-current={start.name === current || undefined}
              >
                <CardText title={start.title} about={descriptions[start.name]} />
              </PictureCard>
            </li>
          ))}
          <li>
            <PictureCard picture="sizes" theme={theme} aria-expanded={hasSizes} onClick={() => setHasSizes(!hasSizes)}>
              <CardText title={t`Another size…`} about={t`Choose the number of nodes, or a large cluster.`} />
            </PictureCard>
          </li>
        </ul>
        {hasSizes && <SizeForm onCreate={create} />}
      </Dialog>
      <FormingDialog title={chosenTitle || t`New cluster`} onCancel={cancel} />
    </>
  );
}

function CardText({ title, about }: { title: string; about?: string }): JSX.Element {
  return (
    <span className="px-2.5 py-1.5">
      <span className="block text-prominent font-bold">{title}</span>{' '}
      <span className="block text-small text-t2">{about}</span>
    </span>
  );
}
