/** `sleep`, in virtual time. */
import { parseInterval } from '../../lib/sleep-interval.ts';
import { type HostTool, INTERRUPTED } from './tool-input.ts';

export const sleep: HostTool = async (process) => {
  if (process.args.length === 0) return process.usageError('missing operand');
  let seconds = 0;
  for (const argument of process.args) {
    const interval = parseInterval(argument);
    if (interval === null) return process.usageError(`invalid time interval ‘${argument}’`);
    seconds += interval;
  }
  await process.host.clock.sleep(seconds * 1000, process.signal);
  return process.signal.aborted ? INTERRUPTED : 0;
};
