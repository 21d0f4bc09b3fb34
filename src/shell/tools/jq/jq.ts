/**
 * `jq` is the real program, compiled to WebAssembly. That cannot be suspended, so a run that lacks input or has used up
 * its fuel is abandoned, and repeated with more. Between runs the simulation goes on, and Ctrl-C gets through.
 *
 * Simplified: jq computes for about a second at most, and then only waits.
 */
import { CancelSource, whenAborted } from '../../os/cancel.ts';
import { BROKEN_PIPE, INTERRUPTED, NOT_EXECUTABLE } from '../../os/exit-status.ts';
import { rest } from '../../os/throttle.ts';
import type { Process, Program } from '../../process.ts';
import { type Executable, loadExecutable } from './executable.ts';
import { Journal } from './journal.ts';

/** The fuel of a command's first run, which grows by this factor up to the limit. */
const FIRST_FUEL = 2 ** 21;
const FUEL_GROWTH = 4;
const MAX_FUEL = 2 ** 27;
/** Roughly, in real time. */
const FUEL_PER_MILLISECOND = 200_000;
/** Input is collected for this many times as long as the last run took, so that a stream causes little load. */
const BATCH_FACTOR = 10;
const SEGMENTATION_FAULT = 139;

const TOO_LONG = 'swarmscope: so long a computation is not simulated, and jq only waits. Ctrl-C ends it.\n';

export async function loadJq(): Promise<Program> {
  const executable = await loadExecutable();
  return (process) => runToEnd(executable, process);
}

async function runToEnd(executable: Executable, process: Process): Promise<number> {
  const { args, host, signal, stdout, stderr } = process;
  if (!executable.accepts(args)) {
    stderr.write('bash: /usr/bin/jq: Argument list too long\n');
    return NOT_EXECUTABLE;
  }
  const journal = new Journal(process);
  let fuel = FIRST_FUEL;
  while (!signal.aborted) {
    const ending = executable.run(journal.rewind(), fuel);
    const milliseconds = Math.ceil(ending.fuelUsed / FUEL_PER_MILLISECOND);
    journal.flush();
    if (ending.kind === 'exited') {
      await rest(host, signal);
      return ending.status;
    }
    if (ending.kind === 'crashed') {
      stderr.write('Segmentation fault\n');
      return SEGMENTATION_FAULT;
    }
    // Otherwise the next write would end it.
    if (stdout.closed && ending.kind === 'needs-fuel') return BROKEN_PIPE;
    await stdout.whenReady?.(signal);
    if (ending.kind === 'needs-input') await collectInput(process, journal, milliseconds * BATCH_FACTOR);
    else if (fuel < MAX_FUEL) {
      fuel *= FUEL_GROWTH;
      await host.clock.sleep(milliseconds, signal);
    } else if (!signal.aborted) {
      stderr.write(TOO_LONG);
      await whenAborted(signal).promise;
    }
  }
  return INTERRUPTED;
}

/** Waits for input, and then takes all that follows within the time. The end of the input ends the wait. */
async function collectInput({ stdin, host, signal }: Process, journal: Journal, milliseconds: number): Promise<void> {
  let text = await stdin.read(signal);
  const batch = new CancelSource(signal);
  void host.clock.sleep(milliseconds, batch.signal).then(() => batch.abort());
  for (; text !== null; text = batch.signal.aborted ? null : await stdin.read(batch.signal)) journal.addInput(text);
  if (!batch.signal.aborted) journal.addInput(null);
  batch.abort();
}
