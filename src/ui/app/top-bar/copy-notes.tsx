/** The "About this copy" dialog, on how a simulated copy differs from the real swarm. It opens by itself once. */
import { t } from '@lingui/core/macro';
import { Info } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { problemsInCopy } from '../../../stacks/docker-output/problems-in-copy.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { call } from '../../state/worker-client.ts';
import { Differences } from '../new-cluster/differences.tsx';
import { notesOn, storeNotes } from './swarm-copy.ts';

async function problemsInSimulation(): Promise<string[]> {
  const [{ events }, { snapshot }] = await Promise.all([
    call({ call: 'events', limit: Number.MAX_SAFE_INTEGER }),
    call({ call: 'snapshot' }),
  ]);
  return problemsInCopy(events, snapshot);
}

export default function CopyNotes(): JSX.Element | null {
  const start = useCluster((state) => state.start);
  const [notes, setNotes] = useState<string[]>([]);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const stored = start && notesOn(start);
    setNotes(stored?.notes ?? []);
    if (!stored || stored.wereShown) return;
    void problemsInSimulation()
      .catch((error: Error) => [error.message])
      .then((problems) => {
        const all = [...stored.notes, ...problems];
        storeNotes({ notes: all, wereShown: true });
        setNotes(all);
        setOpen(true);
      });
  }, [start]);
  if (notes.length === 0) return null;
  return (
    <>
      <Button
        variant="quiet"
        icon={Info}
        aria-label={t`About this copy`}
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      />
      {isOpen && (
        <Dialog title={t`About this copy`} onClose={() => setOpen(false)}>
          <p className="mb-3">{t`This is a simulation. Nothing that you do here reaches the real swarm.`}</p>
          <Differences notes={notes} />
        </Dialog>
      )}
    </>
  );
}
