/** A swarm of one's own: what docker prints of it is pasted, and the same cluster stands on the stage. Nothing leaves the browser. */
import { t } from '@lingui/core/macro';
import { type FormEvent, useId, useState } from 'react';
import type { Start } from '../../../protocol/start.ts';
import { MAX_PASTED, readDockerOutput } from '../../../scenarios/read-docker-output.ts';
import { deployCommand, startFromCompose } from '../../../scenarios/start-from-compose.ts';
import { startFromDocker } from '../../../scenarios/start-from-docker.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { useWorld } from '../../state/world.ts';

const COMMANDS = [
  'docker node inspect $(docker node ls -q)',
  'docker service inspect $(docker service ls -q)',
  'docker network inspect $(docker network ls -qf driver=overlay)',
];

export default function PasteForm({ onBegin }: { onBegin: (start: Start) => void }) {
  const [pasted, setPasted] = useState('');
  const [failure, setFailure] = useState('');
  const [made, setMade] = useState<{ start: Start; notes: string[] } | null>(null);
  const id = useId();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const stack = startFromCompose(pasted);
    if (stack) {
      onBegin(stack);
      typeWhenLoaded(stack.hosts[0]!.name, deployCommand);
      return;
    }
    const read = readDockerOutput(pasted);
    const result = read.ok ? startFromDocker(read.objects) : read;
    if (!result.ok) {
      setFailure(result.message);
      return;
    }
    // What could not be taken along is read before the world begins.
    if (result.notes.length === 0) onBegin(result.start);
    else setMade(result);
  };
  return (
    <details className="mt-4 border-t border-line pt-3">
      <summary className="cursor-pointer font-[650]">{t`Bring your own swarm`}</summary>
      <form onSubmit={submit} className="mt-2 flex flex-col gap-2">
        <label htmlFor={id} className="text-small text-t2">
          {t`Paste what these print, one after the other, or the table of`} <code>docker node ls</code>
          {t`, or a compose file. It stays in your browser.`}
        </label>
        <pre className="overflow-x-auto rounded-control border border-line bg-stage p-2 font-mono text-caption select-all">
          {COMMANDS.join('\n')}
        </pre>
        <textarea
          id={id}
          value={pasted}
          maxLength={MAX_PASTED}
          onChange={(event) => {
            setPasted(event.target.value);
            setFailure('');
            setMade(null);
          }}
          rows={5}
          spellCheck={false}
          className="w-full rounded-control border border-line2 bg-stage p-2 font-mono text-caption"
        />
        {failure && (
          <p role="alert" className="border-l-2 border-t1 pl-3 font-semibold">
            {failure}
          </p>
        )}
        {made ? (
          <div role="status" className="flex flex-col gap-2">
            <ul className="list-disc pl-5 text-small text-t2">
              {made.notes.slice(0, 8).map((note) => (
                <li key={note}>{note}</li>
              ))}
            </ul>
            <button type="button" onClick={() => onBegin(made.start)} className={button}>
              {t`Begin all the same`}
            </button>
          </div>
        ) : (
          <button type="submit" disabled={pasted.trim() === ''} className={button}>
            {t`Stand it up`}
          </button>
        )}
      </form>
    </details>
  );
}

/** The terminal of the world that is being made is another one. */
function typeWhenLoaded(host: string, command: string): void {
  const stop = useWorld.subscribe((state, before) => {
    if (state.worldNumber === before.worldNumber) return;
    stop();
    typeCommand(host, command);
  });
}

const button =
  'h-9 self-start rounded-control bg-inverse px-4 font-semibold text-on-inverse disabled:opacity-50 max-[720px]:h-11';
