/** Leads through an example one step at a time, in a bar that leaves the picture in sight. */

import { t } from '@lingui/core/macro';
import { Play, X } from 'lucide-react';
import { type JSX, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { setTerminalHost } from '../../state/dock.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { causeFault } from '../../state/worker-client.ts';
import { type ExampleStep, useExample } from './examples.ts';

export function ExampleBar(): JSX.Element | null {
  const { example, step: index } = useExample();
  const [error, setError] = useState('');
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
    useExample.setState({ step: index + 1 });
  };
  return (
    <section
      aria-label={t`Try it`}
      className="mx-4 mb-1 flex flex-none items-center gap-x-3 rounded-control bg-accent-soft py-0.5 pr-1 pl-3 text-small"
    >
      <p aria-live="polite" className="flex min-w-0 flex-1 flex-wrap items-baseline gap-x-3">
        <b>{example.title}</b>
        <span>{step ? step.text : example.conclusion}</span>
        {step && 'command' in step && <code className="text-caption break-all text-t2">{step.command}</code>}
        {error && <span className="text-danger">{error}</span>}
      </p>
      {step && (
        <Button size="small" icon={Play} onClick={() => void run(step)}>
          {t`Run step ${number} of ${total}`}
        </Button>
      )}
      <Button
        variant="quiet"
        size="small"
        icon={X}
        aria-label={t`Close these steps`}
        onClick={() => useExample.setState({ example: null })}
      />
    </section>
  );
}
