/** Creates a cluster from a pasted Compose file, or from what docker prints about a real swarm. Nothing leaves the browser. */
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { type FormEvent, type JSX, useEffect, useId, useRef, useState } from 'react';
import type { Start } from '../../../protocol/start.ts';
import type { ImportPlan } from '../../../protocol/worker-messages.ts';
import { Button } from '../../components/button.tsx';
import { call } from '../../state/worker-client.ts';
import { Differences } from './differences.tsx';

const COMMANDS = [
  'docker node inspect $(docker node ls -q)',
  'docker service inspect $(docker service ls -q)',
  'docker network inspect $(docker network ls -qf driver=overlay)',
];

/** `onCreate` runs `command`, if there is one, on the new cluster's first node. */
export default function PasteForm({ onCreate }: { onCreate: (start: Start, command?: string) => void }): JSX.Element {
  const [pasted, setPasted] = useState('');
  const [failure, setFailure] = useState('');
  const [inexact, setInexact] = useState<ImportPlan | null>(null);
  const [isReading, setReading] = useState(false);
  const id = useId();
  const form = useRef<HTMLFormElement>(null);
  // The form is at the end of a scrolling dialog, and grows with each answer.
  const reveal = (): void => form.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  // biome-ignore lint/correctness/useExhaustiveDependencies: `reveal` only reads a ref.
  useEffect(() => {
    if (failure || inexact) reveal();
  }, [failure, inexact]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (inexact) {
      onCreate(inexact.start, inexact.command);
      return;
    }
    setReading(true);
    call<'read-import'>({ call: 'read-import', text: pasted })
      .then(({ plan }) => (plan.notes.length === 0 ? onCreate(plan.start, plan.command) : setInexact(plan)))
      .catch((error: Error) => setFailure(error.message))
      .finally(() => setReading(false));
  };
  return (
    <details onToggle={reveal} className="mt-4 border-t border-line pt-2">
      <summary className="cursor-pointer py-1 font-[650] phone:py-3">{t`Import a Compose file or a real swarm`}</summary>
      <form ref={form} onSubmit={submit} className="mt-1 flex flex-col gap-2">
        <label htmlFor={id} className="text-small text-t2">
          <Trans>
            Paste a Compose file, the output of <code>docker node ls</code> and <code>docker service ls</code>, or the
            output of the commands below. Nothing leaves your browser.
          </Trans>
        </label>
        <pre className="rounded-control bg-raise p-2 font-mono text-caption whitespace-pre-wrap select-all">
          {COMMANDS.join('\n')}
        </pre>
        <textarea
          id={id}
          value={pasted}
          readOnly={isReading}
          onChange={(event) => {
            setPasted(event.target.value);
            setFailure('');
            setInexact(null);
          }}
          rows={5}
          spellCheck={false}
          className="w-full rounded-control border border-line2 bg-stage p-2 font-mono text-caption"
        />
        {failure && (
          <p role="alert" className="rounded-control bg-danger-soft px-3 py-2 whitespace-pre-wrap text-danger">
            {failure}
          </p>
        )}
        {inexact && <Differences notes={inexact.notes} />}
        <Button
          type="submit"
          variant="primary"
          className="scroll-mb-4 self-start"
          disabled={isReading || pasted.trim() === ''}
        >
          {inexact ? t`Import anyway` : t`Import`}
        </Button>
      </form>
    </details>
  );
}
