/** Copies the current state of a real swarm into the simulator, where failures can be tried safely. */
import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import type { ApiResponse } from '../../../protocol/api.ts';
import { copyWatchedSwarm } from '../../../stacks/docker-output/copy-watched-swarm.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { call } from '../../state/worker-client.ts';
import { storeCopy } from './swarm-copy.ts';

const get = async (path: string): Promise<ApiResponse> =>
  (await call({ call: 'request', host: '', request: { method: 'GET', path } })).response;

export default function SimulateButton(): JSX.Element {
  const [failure, setFailure] = useState<string | null>(null);
  const [isReading, setReading] = useState(false);
  const simulate = (): void => {
    setFailure(null);
    setReading(true);
    copyWatchedSwarm(get, useCluster.getState().snapshot?.stale?.cause)
      .then((copy) => {
        storeCopy(copy);
        location.assign('?simulate');
      })
      .catch((error: Error) => setFailure(error.message))
      .finally(() => setReading(false));
  };
  return (
    <>
      <Button
        tooltip={t`Copies this swarm into the simulator, where you can try anything safely`}
        onClick={simulate}
        disabled={isReading}
        className="mr-1"
      >
        {isReading ? t`Reading the swarm…` : t`Continue in the simulator`}
      </Button>
      {failure !== null && (
        <Dialog title={t`Could not copy the swarm`} onClose={() => setFailure(null)}>
          <Alert message={failure} className={`${dangerNote} mb-3 text-danger`} />
          <Button variant="primary" onClick={simulate}>{t`Try again`}</Button>
        </Dialog>
      )}
    </>
  );
}
