/** Creates a cluster from a pasted Compose file, or from what docker prints about a real swarm. Nothing leaves the browser. */
import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { type FormEvent, type JSX, useId, useState } from 'react';
import { MAX_PASTED, readDockerOutput } from '../../../content/scenarios/read-docker-output.ts';
import { deployCommand, scenarioFromCompose } from '../../../content/scenarios/scenario-from-compose.ts';
import { scenarioFromDocker } from '../../../content/scenarios/scenario-from-docker.ts';
import type { Start } from '../../../protocol/start.ts';
import { Button } from '../../components/button.tsx';

const COMMANDS = [
  'docker node inspect $(docker node ls -q)',
  'docker service inspect $(docker service ls -q)',
  'docker network inspect $(docker network ls -qf driver=overlay)',
];
const NOTES_SHOWN = 8;

/** `onCreate` runs `command`, if there is one, on the new cluster's first node. */
export default function PasteForm({ onCreate }: { onCreate: (start: Start, command?: string) => void }): JSX.Element {
  const [pasted, setPasted] = useState('');
  const [failure, setFailure] = useState('');
  const [inexact, setInexact] = useState<{ notes: string[] } | null>(null);
  const id = useId();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const stack = scenarioFromCompose(pasted);
    if (stack) {
      onCreate(stack, deployCommand);
      return;
    }
    const read = readDockerOutput(pasted);
    const result = read.ok ? scenarioFromDocker(read.objects) : read;
    if (!result.ok) setFailure(result.message);
    else if (inexact || result.notes.length === 0) onCreate(result.start);
    else setInexact(result);
  };
  return (
    <details className="mt-4 border-t border-line pt-2">
      <summary className="cursor-pointer py-1 font-[650] max-[720px]:py-3">{t`Import a Compose file or a real swarm`}</summary>
      <form onSubmit={submit} className="mt-1 flex flex-col gap-2">
        <label htmlFor={id} className="text-small text-t2">
          <Trans>
            Paste a Compose file, the output of <code>docker node ls</code>, or the output of the commands below.
            Nothing leaves your browser.
          </Trans>
        </label>
        <pre className="rounded-control bg-raise p-2 font-mono text-caption whitespace-pre-wrap select-all">
          {COMMANDS.join('\n')}
        </pre>
        <textarea
          id={id}
          value={pasted}
          maxLength={MAX_PASTED}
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
          <p role="alert" className="rounded-control bg-danger-soft px-3 py-2 text-danger">
            {failure}
          </p>
        )}
        {inexact && <Differences notes={inexact.notes} />}
        <Button type="submit" variant="primary" className="self-start" disabled={pasted.trim() === ''}>
          {inexact ? t`Import anyway` : t`Import`}
        </Button>
      </form>
    </details>
  );
}

function Differences({ notes }: { notes: readonly string[] }): JSX.Element {
  const distinct = [...new Set(notes)];
  const more = distinct.length - NOTES_SHOWN;
  return (
    <div role="status" className="text-small">
      <p className="font-semibold">{t`The copy will differ from your swarm:`}</p>
      <ul className="list-disc pl-5 text-t2">
        {distinct.slice(0, NOTES_SHOWN).map((note) => (
          <li key={note}>{note}</li>
        ))}
        {more > 0 && (
          <li>{plural(more, { one: 'There is # more difference.', other: 'There are # more differences.' })}</li>
        )}
      </ul>
    </div>
  );
}
