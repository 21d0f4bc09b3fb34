/** The caption's button that applies the suggested fix for a problem: it adds workers, runs a command, or both. */
import { type JSX, useState } from 'react';
import type { QuickFix } from '../../../diagnosis/words/wording.ts';
import { runEffect } from '../../actions/effects.ts';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';

/** All steps are one action for Undo. The terminal shows the error of a step that fails. */
async function applyFix({ nodes = 0, command }: QuickFix): Promise<void> {
  const { sessionNumber } = useCluster.getState();
  const joins = Array.from({ length: nodes }, (_, index) => runEffect({ type: 'join', role: 'worker' }, index > 0));
  const haveJoined = (await Promise.all(joins)).every(({ exit }) => exit === 0);
  if (command && haveJoined && useCluster.getState().sessionNumber === sessionNumber)
    await runEffect({ type: 'command', host: null, command }, nodes > 0);
}

export function FixButton({ fix }: { fix: QuickFix }): JSX.Element {
  const [isBusy, setIsBusy] = useState(false);
  const apply = async (): Promise<void> => {
    setIsBusy(true);
    await applyFix(fix);
    setIsBusy(false);
  };
  return (
    <Button
      variant="primary"
      data-control="problems"
      aria-disabled={isBusy}
      tooltip={fix.command ? <span translate="no">{fix.command}</span> : undefined}
      size="large"
      onClick={() => isBusy || void apply()}
    >
      {fix.label}
    </Button>
  );
}
