/** Carries out a change in the user's own cluster. */
import { quoteForReading } from '../../../lib/text/quoting.ts';
import { readFault } from '../../../protocol/fault-syntax.ts';
import { commandHost, runEffect, shownTerminal } from '../../actions/effects.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { showTerminal } from '../../state/dock.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';

/** The lines have just run on copies, so they are valid. Commands are typed, as one line, on a manager. */
export function makeChange(lines: readonly string[]): void {
  closeDialog();
  const commands: string[] = [];
  for (const line of lines) {
    if (/^![a-z]/i.test(line)) void runEffect({ type: 'fault', fault: readFault(line.slice(1)) });
    else commands.push(line.replace(/^wait (?=\d)/, 'sleep ').replace(/^([\w.-]+):\s+(.*)$/s, onHost));
  }
  const { snapshot } = useCluster.getState();
  if (commands.length === 0 || !snapshot) return;
  showTerminal(commandHost(snapshot, shownTerminal()) ?? shownTerminal());
  typeCommand(shownTerminal(), commands.join(' && '));
}

const onHost = (_: string, host: string, command: string): string =>
  `docker-machine ssh ${host} ${quoteForReading(command)}`;
