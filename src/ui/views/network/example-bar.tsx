/** The bar that runs one of the guided examples (see examples.ts) step by step, without covering the diagram. */

import { t } from '@lingui/core/macro';
import { Play, X } from 'lucide-react';
import { type JSX, useState } from 'react';
import { hasSettled } from '../../../course/goals/settled.ts';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { setTerminalHost } from '../../state/dock.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { causeFault } from '../../state/worker-client.ts';
import { closeExample, type ExampleStep, goToExampleStep, useExample } from './examples.ts';

export function ExampleBar({ className = '' }: { className?: string }): JSX.Element | null {
  const { example, step: index } = useExample();
  const [error, setError] = useState('');
  // A step that ran before the last one has taken effect would show something else than its text says.
  const isReady = useCluster(
    ({ snapshot, actions }) => snapshot !== null && hasSettled(snapshot, actions.runningSince),
  );
  if (!example) return null;
  const step = example.steps[index];
  const [number, total] = [index + 1, example.steps.length];
  const run = async (next: ExampleStep) => {
    setError('');
    if ('command' in next) {
      setTerminalHost(next.host);
      typeCommand(next.host, next.command);
    } else {
      const result = await causeFault(next.fault);
      if (!result.ok) return setError(result.error.message);
    }
    goToExampleStep(index + 1);
  };
  return (
    <section
      aria-label={t`Try it`}
      data-view-controls
      className={`flex flex-none flex-wrap items-center justify-between gap-x-3 rounded-card bg-accent-soft py-1 pr-1 pl-2.5 text-small/4 ${className}`}
    >
      <p aria-live="polite" className="flex min-w-0 flex-1 basis-44 flex-wrap items-baseline gap-x-3">
        <b>{example.title}</b>
        <span>{step ? step.text : example.conclusion}</span>
        {step && 'command' in step && <code className="text-caption break-words text-t2">{step.command}</code>}
        {error && <span className="text-danger">{error}</span>}
      </p>
      {step && (
        <Button size="small" icon={Play} disabled={index > 0 && !isReady} onClick={() => void run(step)}>
          {t`Run step ${number} of ${total}`}
        </Button>
      )}
      <Button variant="quiet" size="small" icon={X} aria-label={t`Close these steps`} onClick={closeExample} />
    </section>
  );
}
