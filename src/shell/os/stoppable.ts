/** Lets the host end a command line or a background job, whatever it does about Ctrl-C. */
import type { CancelSignal } from '../../protocol/api.ts';
import type { HostContext, OutputStream } from '../process.ts';
import { CancelSource } from './cancel.ts';

export function stoppable(
  { watchCommand }: HostContext,
  { signal, stderr }: { signal: CancelSignal; stderr: OutputStream },
  run: (signal: CancelSignal) => Promise<number>,
): Promise<number> {
  if (!watchCommand) return run(signal);
  const source = new CancelSource(signal);
  const forget = watchCommand((reason) => {
    stderr.write(`swarmscope: ${reason}\n`);
    source.abort();
  });
  return run(source.signal).finally(() => {
    forget();
    source.release();
  });
}
