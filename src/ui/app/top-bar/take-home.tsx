/**
 * From a watched swarm into a simulated one: what the daemon tells at this moment becomes a start, which the same page then begins by itself, away from the
 * real swarm. There a failure can be tried before it happens.
 */
import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { startFromDocker } from '../../../scenarios/start-from-docker.ts';
import { TAKEN_HOME } from '../../state/requested-start.ts';
import { call } from '../../state/worker-client.ts';

export default function TakeHomeButton() {
  const [failure, setFailure] = useState('');
  const takeHome = async () => {
    const read = async (path: string) =>
      (await call<'request'>({ call: 'request', host: '', request: { method: 'GET', path } })).response.body;
    const [nodes, services, networks] = await Promise.all(['/nodes', '/services', '/networks'].map(read));
    const result = startFromDocker({ nodes, services, networks });
    if (!result.ok) throw new Error(result.message);
    sessionStorage.setItem(TAKEN_HOME, JSON.stringify(result.start));
    location.assign('?simulate');
  };
  return (
    <button
      type="button"
      title={failure || t`The same cluster as a simulation, where anything may be tried`}
      onClick={() => void takeHome().catch((error: Error) => setFailure(error.message))}
      className="mr-1 h-8 rounded-control border border-line2 px-3 font-semibold whitespace-nowrap text-t1 hover:bg-raise"
    >
      {failure ? t`Cannot be taken home` : t`Continue in the simulator`}
    </button>
  );
}
