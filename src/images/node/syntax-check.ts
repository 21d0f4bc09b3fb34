/** Compiles a program's main file without running it. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { derived } from '../servers/derived-context.ts';
import type { NodeCommand } from './command-line.ts';
import { machines } from './machines.ts';
import { newRun } from './process-state.ts';
import { startEvent } from './start-event.ts';
import { Turn } from './turn.ts';

/** Returns true if Node.js would refuse the file before it loads any package. */
export function hasSyntaxError(context: ProgramContext, command: NodeCommand): boolean {
  if (!('file' in command.main) || command.options.some((option) => /^--(require|import)=/.test(option))) return false;
  let output = '';
  const ignore = (): void => undefined;
  const silent = derived(context, { write: (_, text) => void (output += text), log: ignore, schedule: ignore });
  const pool = machines();
  const memory = pool.newMemory();
  const machine = pool.machineFor(memory);
  const event = startEvent(context, { ...command, options: ['--check'] }, 1);
  machine.deliver(event, new Turn(silent, newRun('', memory), machine).host());
  pool.discard(memory);
  return /^SyntaxError\b/m.test(output);
}
