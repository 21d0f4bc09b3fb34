/** The button that switches an arrow's inferred calls (those guessed from the service's definition) off and on. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { switchCommand } from '../../../stacks/report/inferred-calls.ts';
import { runEffect } from '../../actions/effects.ts';
import { useCanChange } from '../../actions/quick-actions.ts';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { inferredCallsOf, type Link } from './diagram.ts';

export function InferredSwitch({ link }: { link: Link }): JSX.Element | null {
  // One label switches all calls between two services.
  const [call] = inferredCallsOf(link);
  const command = useCluster(({ snapshot }) => call && snapshot && switchCommand(call, !call.isOff, snapshot));
  const canChange = useCanChange();
  if (!call || !command || !canChange) return null;
  return (
    <Button
      size="small"
      tooltip={<span translate="no">{command}</span>}
      onClick={() => void runEffect({ type: 'command', host: null, command })}
    >
      {call.isOff ? t`Switch on` : t`Switch off`}
    </Button>
  );
}
