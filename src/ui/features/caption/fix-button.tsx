/** The caption's button that carries out a finding's remedy. */
import { type JSX, useState } from 'react';
import type { QuickFix } from '../../../diagnosis/words/wording.ts';
import { type Effect, perform } from '../../actions/effects.ts';
import { Button } from '../../components/button.tsx';

const effectsOf = (fix: QuickFix): Effect[] =>
  'command' in fix
    ? [{ type: 'command', host: null, command: fix.command }]
    : Array.from({ length: fix.nodes }, () => ({ type: 'join', role: 'worker' }));

export function FixButton({ fix }: { fix: QuickFix }): JSX.Element {
  const [isBusy, setIsBusy] = useState(false);
  const apply = async (): Promise<void> => {
    setIsBusy(true);
    await Promise.all(effectsOf(fix).map((effect, index) => perform(effect, index > 0)));
    setIsBusy(false);
  };
  return (
    <Button
      variant="primary"
      data-control="problems"
      aria-disabled={isBusy}
      tooltip={'command' in fix ? <span translate="no">{fix.command}</span> : undefined}
      size="large"
      onClick={() => isBusy || void apply()}
    >
      {fix.label}
    </Button>
  );
}
