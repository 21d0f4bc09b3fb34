/** Runs the lines of a change on a copy: shell commands, `HOST: COMMAND`, `!FAULT` and `wait SECONDS`. */

import { t } from '@lingui/core/macro';
import { CallError } from '../../../protocol/call-error.ts';
import { readFault } from '../../../protocol/fault-syntax.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { fieldsOf } from '../../../protocol/fields-of.ts';
import { COMMAND_MINUTES } from '../../../protocol/what-if.ts';
import type { CommandRunner } from '../../commands/command-runner.ts';
import { refuseLarge } from '../../copy/run-copies.ts';
import { SECOND, type Trial, type TrialPlatform } from '../../copy/trial.ts';
import { conditionOf } from '../../observer/condition.ts';
import type { SessionInput } from '../../simulation/recording.ts';
import { WorldDriver } from '../../simulation/world-driver.ts';

/** Gives the hosts of a copy their shells and files. */
export type Shells = (driver: WorldDriver) => CommandRunner;

/** An update that never converges keeps its client waiting, which then gets Ctrl-C. */
const COMMAND_SECONDS = 60 * COMMAND_MINUTES;
const COLUMNS = 400;
/** Creating more tasks would take long, only to find that the cluster is too large. */
const MAX_REPLICAS = 3500;

export interface LinesResult {
  /** The background jobs that have not ended. */
  jobs: string[];
  /** The first line that was interrupted with its work undone. */
  interrupted: string | undefined;
}

/** Such a client only waits for the swarm, which goes on without it. */
const ONLY_WAITS = /^docker (service (create|update|scale|rollback)|stack deploy) [^;&\n]*$/;

/** Throws `CallError` with the output of the first line that fails. */
export async function runLines(
  trial: Trial,
  lines: readonly string[],
  shells: Shells,
  platform: TrialPlatform,
): Promise<LinesResult> {
  let isTooLarge = false;
  let interrupted: string | undefined;
  const onInput = (input: SessionInput): void => {
    trial.note(input);
    isTooLarge ||= replicasIn(input) > MAX_REPLICAS;
  };
  const driver = new WorldDriver(trial.world, { turn: () => platform.turn(), onInput });
  let runner: CommandRunner | undefined;
  const hosts = new Set<string>();

  async function runCommand(line: string): Promise<string | null> {
    runner ??= shells(driver);
    const [, named = '', rest = ''] = /^([\w.-]+):\s+(.*)$/s.exec(line) ?? [];
    const [host, command] = named ? [named, rest] : [managerOf(trial), line];
    const running = runner.start(host, command, COLUMNS, COMMAND_SECONDS, { isTyped: true });
    if (!running) return t`no host is named "${host}"`;
    hosts.add(host);
    let hasEnded = false;
    const ended = running.ended.finally(() => (hasEnded = true));
    while (!hasEnded) {
      await driver.advance(trial.world.now + SECOND, () => hasEnded || isTooLarge);
      refuseLarge({ isLarge: isTooLarge || trial.world.isLarge });
      await trial.step(0);
    }
    const { exit, timedOut, stderr, stdout } = await ended;
    if (timedOut && !ONLY_WAITS.test(command)) interrupted ??= line;
    return exit === 0 || timedOut ? null : stderr.trim() || stdout.trim() || `exit status ${exit}`;
  }

  for (const line of lines.map((one) => one.trim())) {
    const seconds = /^wait (\d+(?:\.\d+)?)$/.exec(line)?.[1];
    if (seconds) await trial.advance(Math.round(Math.min(Number(seconds), COMMAND_SECONDS) * SECOND));
    if (Number(seconds) > COMMAND_SECONDS) interrupted ??= line;
    if (seconds || line === '') continue;
    const error = /^![a-z]/i.test(line) ? causeFault(trial, line.slice(1)) : await runCommand(line);
    if (error !== null) throw new CallError(`${line}\n${error}`);
  }
  const jobs = [...hosts].flatMap((host) => runner?.scriptShell(host)?.jobs.jobs ?? []);
  return { jobs: jobs.filter(({ status }) => status === null).map(({ text }) => text), interrupted };
}

function causeFault(trial: Trial, text: string): string | null {
  let fault: Fault;
  try {
    fault = readFault(text);
  } catch (error) {
    if (error instanceof TypeError) return error.message;
    throw error;
  }
  const result = trial.fault(fault);
  return result.ok ? null : result.error.message;
}

/** Without a leader, a manager gives Docker's own error. */
function managerOf({ world }: Trial): string {
  const snapshot = world.snapshot();
  const running = snapshot.machines.filter(({ power, daemon }) => power && daemon === 'running');
  const fallback = running.find(({ role }) => role === 'manager') ?? running[0] ?? snapshot.machines[0];
  return conditionOf(snapshot).leader ?? fallback?.name ?? '';
}

function replicasIn(input: SessionInput): number {
  const { Replicated } = fieldsOf(fieldsOf(input.kind === 'request' && input.request.body).Mode);
  return Number(fieldsOf(Replicated).Replicas ?? 0);
}
