/** Carries out a change in the user's own cluster. */
import { t } from '@lingui/core/macro';
import { quoteForReading } from '../../../lib/text/quoting.ts';
import { readFault } from '../../../protocol/fault-syntax.ts';
import { type Effect, reportRefusal, runEffect, shownTerminal } from '../../actions/effects.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { showTerminal } from '../../state/dock.ts';
import { printNote } from '../../state/terminal-sessions.ts';
import { call } from '../../state/worker-client.ts';
import type { Rewind } from './rewind.ts';

/** Each step waits for the one before it, as on the copies, and one that fails ends the change. */
export async function makeChange(lines: readonly string[], rewind: Rewind | null): Promise<void> {
  try {
    // The branch has to begin first, because time may go on as soon as the screen closes.
    if (rewind) await call({ call: 'look', target: rewind, startsOver: true });
  } catch (error) {
    reportRefusal((error as Error).message);
    return;
  } finally {
    closeDialog();
    showTerminal();
  }
  if (rewind)
    printNote(
      shownTerminal(),
      t`This new branch begins just before the action. Repeat it after the change to see the difference.`,
    );
  const { sessionNumber } = useCluster.getState();
  for (const [index, effect] of effectsOf(lines).entries()) {
    const { exit } = await runEffect(effect, index > 0);
    if (exit !== 0 || useCluster.getState().sessionNumber !== sessionNumber) return;
  }
}

/** The lines have just run on copies, so they are valid. Commands that follow each other share a manager's shell. */
function effectsOf(lines: readonly string[]): Effect[] {
  const effects: Effect[] = [];
  for (const line of lines) {
    const last = effects.at(-1);
    const command = line.replace(/^wait (?=\d)/, 'sleep ').replace(/^([\w.-]+):\s+(.*)$/s, onHost);
    if (/^![a-z]/i.test(line)) effects.push({ type: 'fault', fault: readFault(line.slice(1)) });
    else if (last?.type === 'command') last.command += ` && ${command}`;
    else effects.push({ type: 'command', host: null, command });
  }
  return effects;
}

const onHost = (_: string, host: string, command: string): string =>
  `docker-machine ssh ${host} ${quoteForReading(command)}`;
