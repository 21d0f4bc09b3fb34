/** Prints the lines with which a command may succeed without effect, and reports them so that the page can say so. */
import { formatDecimalSize } from '../../lib/memory-bytes.ts';
import type { CommandContext } from './command.ts';

export function printReclaimed({ out, reports }: CommandContext, bytes: number): void {
  const line = `Total reclaimed space: ${formatDecimalSize(bytes)}`;
  out(`${line}\n`);
  reports.reportIfUnchanged(line);
}

export function printEmptyStack({ err, reports }: CommandContext, stack: string): void {
  const line = `Nothing found in stack: ${stack}`;
  err(`${line}\n`);
  reports.reportIfUnchanged(line);
}
