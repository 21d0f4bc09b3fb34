/** Turns the current state of a watched swarm into a scenario and opens it in the simulator, where failures can be tried safely. */
import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { scenarioFromDocker } from '../../../content/import/scenario-from-docker.ts';
import { Button } from '../../components/button.tsx';
import { IMPORTED_SCENARIO_KEY } from '../../state/requested-scenario.ts';
import { call } from '../../state/worker-client.ts';

export default function SimulateButton() {
  const [failure, setFailure] = useState('');
  const simulate = async () => {
    const read = async (path: string) =>
      (await call<'request'>({ call: 'request', host: '', request: { method: 'GET', path } })).response.body;
    const [nodes, services, networks] = await Promise.all(['/nodes', '/services', '/networks'].map(read));
    const result = scenarioFromDocker({ nodes, services, networks });
    if (!result.ok) throw new Error(result.message);
    sessionStorage.setItem(IMPORTED_SCENARIO_KEY, JSON.stringify(result.start));
    location.assign('?simulate');
  };
  return (
    <Button
      tooltip={failure || t`Copies this swarm into the simulator, where you can try anything safely`}
      onClick={() => void simulate().catch((error: Error) => setFailure(error.message))}
      className="mr-1"
    >
      {failure ? t`Could not copy the swarm` : t`Continue in the simulator`}
    </Button>
  );
}
