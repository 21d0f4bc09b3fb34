/** Collects the output and shell state after a lab sheet's command, from which its success is judged. */
import { variablesOf } from '../../course/sheets/running/missing-dependencies.ts';
import type { CommandTrace } from '../../protocol/sheet-trial.ts';
import { Screen } from '../../shell/text/screen.ts';
import type { HostTerminal } from './host-terminal.ts';
import type { TerminalSessions } from './terminal-sessions.ts';

const COLUMNS = 400;

export function traceOf(terminals: TerminalSessions, terminal: HostTerminal, line: string): CommandTrace {
  const screen = new Screen(COLUMNS);
  screen.write(terminal.typedOutput);
  const shells = terminals.states();
  const shell = shells[terminal.host];
  // List the variables that the line uses and this shell lacks, with the values that other hosts' shells have.
  const unset = variablesOf(line)
    .filter((name) => !shell?.variables.some(([one, value]) => one === name && value !== ''))
    .map((name) => {
      const values = Object.values(shells).map(({ variables }) => variables.find(([one]) => one === name)?.[1]);
      return { name, elsewhere: [...new Set(values.flatMap((value) => value || []))] };
    });
  return {
    lines: screen.lines().filter((one) => one.trim() !== ''),
    directory: shell?.cwd ?? '',
    unset,
    facts: [...terminal.facts],
    isUnsaved: terminal.isEditUnsaved,
  };
}
