/** A button that types a command in the terminal. */

import type { JSX } from 'react';
import { typingHost } from '../../../actions/actions.ts';
import { singlePress } from '../../../components/single-press.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { showTerminal, useDock } from '../../../state/dock.ts';
import { typeCommand } from '../../../state/terminal-sessions.ts';

export function CommandButton({ command }: { command: string }): JSX.Element {
  return (
    <button
      type="button"
      data-destructive
      {...singlePress}
      onClick={() => typeInTerminal(command)}
      className={`${buttonClasses} font-semibold`}
    >
      {command}
    </button>
  );
}

const buttonClasses =
  'min-h-9 max-w-full rounded-control border border-line2 bg-stage px-3 py-1 text-left font-mono text-small break-words hover:bg-raise phone:min-h-11';

function typeInTerminal(command: string): void {
  const { snapshot } = useCluster.getState();
  const host = snapshot && typingHost(snapshot, useDock.getState().terminalHost, command);
  if (!host) return;
  showTerminal(host);
  typeCommand(host, command);
}
