/** Pipelines: stages that run at the same time, `!` and `time`. */
import type { Pipeline } from 'unbash';
import { CancelSource } from '../os/cancel.ts';
import { BROKEN_PIPE } from '../os/exit-status.ts';
import { Pipe } from '../os/streams.ts';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';
import { inForeground } from './job-control.ts';
import { mayFork } from './pace.ts';
import { cannotFork, untilFinished } from './subshell.ts';

export async function runPipeline(shell: Interpreter, node: Pipeline, io: Io): Promise<number> {
  const startedAt = shell.services.host.clock.now();
  const text = shell.at.source.slice(node.pos, node.end);
  const run = (): Promise<number> =>
    node.commands.length === 1
      ? shell.runCommand(node.commands[0]!, io)
      : inForeground(shell, text, io, (own, inner) => runStages(own, node, inner, shell));
  if (node.commands.length === 0) return isNegated(node) ? 1 : 0;
  const status = isNegated(node) ? Number((await shell.runCondition(run)) === 0) : await run();
  if (node.prefixes.some((prefix) => prefix.type === 'Time'))
    io.stderr.write(timeReport(shell.services.host.clock.now() - startedAt));
  return status;
}

/** All stages run at once, each in a subshell; a stage's end closes its pipes on both sides. `last` runs the last one if `lastpipe` is on. */
async function runStages(shell: Interpreter, node: Pipeline, io: Io, last: Interpreter): Promise<number> {
  const sources = node.commands.map(() => new CancelSource(io.signal));
  const pipes = node.operators.map((_, index) => new Pipe(() => sources[index]!.abort()));
  if (!mayFork(shell, node.commands.length)) return cannotFork(shell, io);
  const keepsLast = shell.state.shopt.has('lastpipe') && !shell.services.jobs.isInteractive && last === shell;
  const statuses = await Promise.all(
    node.commands.map(async (command, index) => {
      const stdout = pipes[index] ?? io.stdout;
      const stageIo: Io = {
        ...io,
        stdin: pipes[index - 1] ?? io.stdin,
        stdout,
        stderr: node.operators[index] === '|&' ? stdout : io.stderr,
        signal: sources[index]!.signal,
      };
      const isHere = keepsLast && index === node.commands.length - 1;
      const stage = isHere ? shell : shell.fork();
      const status = isHere
        ? await shell.run(command, stageIo)
        : await untilFinished(stage, stageIo, (own) => stage.run(command, own));
      pipes[index]?.end();
      pipes[index - 1]?.closeReader();
      sources[index]!.release();
      return stageIo.signal.aborted && !io.signal.aborted ? BROKEN_PIPE : status;
    }),
  );
  shell.state.pipeStatuses = statuses;
  const failed = statuses.findLast((status) => status !== 0) ?? 0;
  return shell.state.options.pipefail ? failed : statuses.at(-1)!;
}

/** An odd number of `!`. */
export function isNegated(node: Pipeline): boolean {
  return node.prefixes.filter((prefix) => prefix.type === 'Negation').length % 2 === 1;
}

/** Formats the report of `time`. Simplified: commands use no CPU time. */
function timeReport(elapsedMs: number): string {
  const seconds = (elapsedMs % 60000) / 1000;
  return `\nreal\t${Math.floor(elapsedMs / 60000)}m${seconds.toFixed(3)}s\nuser\t0m0.000s\nsys\t0m0.000s\n`;
}
