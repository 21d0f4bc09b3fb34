/** Presentation mode has no terminal, so it shows the last command, whether it was typed or run by a button. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import { shownTerminal } from '../actions/effects.ts';
import { faultCommand } from '../actions/fault-command.ts';
import { useCluster } from '../state/cluster-store.ts';
import { onCommandRun, onFaultCaused, onTerminalOutput } from '../state/worker-client.ts';

interface Command {
  host: string;
  command: string;
}

function useLastCommand(): Command | null {
  const [last, setLast] = useState<Command | null>(null);
  useEffect(() => onCommandRun((host, command) => setLast({ host, command })), []);
  useEffect(
    () =>
      onFaultCaused((fault) => {
        const { snapshot } = useCluster.getState();
        const host = shownTerminal();
        const command = snapshot && faultCommand(fault, snapshot, host);
        if (command) setLast({ host, command });
      }),
    [],
  );
  useEffect(
    () => useCluster.subscribe((state, before) => state.sessionNumber !== before.sessionNumber && setLast(null)),
    [],
  );
  return last;
}

function CommandLine({ host, command }: Command): JSX.Element {
  return (
    <>
      <span className="sr-only">{t`Last command:`} </span>
      <span className="text-t2">{host} $</span> <b>{command}</b>
    </>
  );
}

export function LastCommand(): JSX.Element {
  const last = useLastCommand();
  return <p className="min-w-0 flex-1 truncate text-right font-mono text-body">{last && <CommandLine {...last} />}</p>;
}

const ESCAPES = /\u001b\[[0-9;?]*[A-Za-z]|\r/g;
const MAX_OUTPUT = 2000;

/** A scene's commands have results that the class must see, so it also gets the last line of output. */
export function CommandAndResult(): JSX.Element {
  const last = useLastCommand();
  const [output, setOutput] = useState('');
  useEffect(() => {
    setOutput('');
    return onTerminalOutput((host, text) => {
      if (host === last?.host) setOutput((before) => (before + text).slice(-MAX_OUTPUT));
    });
  }, [last]);
  const lines = output.replace(ESCAPES, '').split('\n').slice(0, -1);
  const result = lines.findLast((line) => line.trim() !== '' && !line.includes(last?.command ?? ''));
  return (
    <div className="h-10 flex-none border-t border-line bg-chrome px-3 font-mono text-small leading-[19px]">
      <p className="truncate">{last && <CommandLine {...last} />}</p>
      <p className="truncate text-t2">{result}</p>
    </div>
  );
}
