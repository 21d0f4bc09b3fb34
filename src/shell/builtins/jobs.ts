/** Job control builtins: `jobs`, `fg`, `bg`, `wait`, `kill`, `disown`, `suspend`. */

import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import { waitInForeground } from '../interpreter/job-control.ts';
import { FIRST_PID, type Job, stateOf } from '../interpreter/jobs.ts';
import { signalShell } from '../interpreter/traps.ts';
import { INTERRUPTED, NOT_FOUND, STOPPED } from '../os/exit-status.ts';
import { signalList, signalName, signalNumber } from '../os/signals.ts';
import { signalProcess } from '../tools/host-processes.ts';
import { builtinOptions, reportError } from './builtin-support.ts';

const tableOf = ({ shell }: BuiltinCall) => shell.services.jobs;

/** Resolves a job specification. `fg 1` means `%1`. */
function jobOf(call: BuiltinCall, spec: string | undefined): Job | undefined {
  return tableOf(call).find(spec?.startsWith('%') ? spec : `%${spec ?? '%'}`);
}

export const jobs: Builtin = (call) => {
  const table = tableOf(call);
  const options = builtinOptions(call, 'lpnrs', 'jobs [-lnprs] [jobspec ...] or jobs -x command [args]');
  if (!options) return 2;
  const args = options.operands;
  let status = 0;
  const wanted: Job[] = [];
  for (const spec of args) {
    const job = jobOf(call, spec);
    if (job) wanted.push(job);
    else status = reportError(call, `${spec}: no such job`);
  }
  for (const job of args.length > 0 ? wanted : table.jobs) {
    if (options.has('r') && stateOf(job) !== 'Running') continue;
    if (options.has('s') && !job.isStopped) continue;
    call.io.stdout.write(options.has('p') ? `${job.pid}\n` : table.line(job, options.has('l')));
  }
  table.takeEnded();
  return status;
};

function hasJobControl(call: BuiltinCall): boolean {
  return tableOf(call).isInteractive || call.shell.state.options.monitor;
}

export const fg: Builtin = async (call) => {
  const table = tableOf(call);
  const [spec] = call.args;
  if (!hasJobControl(call)) return reportError(call, 'no job control');
  const job = jobOf(call, spec);
  if (!job || job.status !== null)
    return reportError(call, job ? 'job has terminated' : `${spec ?? 'current'}: no such job`);
  call.io.stdout.write(`${job.text}\n`);
  table.resume(job);
  // Ctrl-C now goes to the job.
  const onInterrupt = (): void => table.kill(job, 2);
  call.io.signal.addEventListener('abort', onInterrupt);
  const status = await waitInForeground(call.shell, job, call.io);
  call.io.signal.removeEventListener('abort', onInterrupt);
  if (job.status !== null) table.forget(job);
  return call.io.signal.aborted ? INTERRUPTED : status;
};

export const bg: Builtin = (call) => {
  const table = tableOf(call);
  if (!hasJobControl(call)) return reportError(call, 'no job control');
  let status = 0;
  for (const spec of call.args.length > 0 ? call.args : [undefined]) {
    const job = jobOf(call, spec);
    if (!job) status = reportError(call, `${spec ?? 'current'}: no such job`);
    else if (!job.isStopped) status = reportError(call, `job ${job.id} already in background`, 0);
    else {
      const label = table.line(job).slice(0, table.line(job).indexOf(']') + 2);
      table.resume(job);
      call.io.stdout.write(`${label} ${job.text} &\n`);
    }
  }
  return status;
};

export const wait: Builtin = async (call) => {
  const table = tableOf(call);
  const options = builtinOptions(call, 'fnp:', 'wait [-fn] [-p var] [id ...]');
  if (!options) return 2;
  const args = options.operands;
  if (options.has('n')) return waitForAny(call, args, options.value('p'));
  if (args.length === 0) {
    for (const job of [...table.jobs]) {
      if (job.isStopped) continue;
      if ((await table.wait(job, call.io.signal)).kind === 'interrupted') return INTERRUPTED;
      if (!table.isInteractive) table.forget(job);
      if (call.shell.pendingTraps.length > 0) return 128;
    }
    return 0;
  }
  let result = 0;
  for (const spec of args) {
    const status = await waitFor(call, spec);
    if (status === null) return INTERRUPTED;
    result = status;
  }
  return result;
};

async function waitFor(call: BuiltinCall, spec: string): Promise<number | null> {
  const table = tableOf(call);
  const job = table.find(spec);
  if (!job) {
    const remembered = /^\d+$/.test(spec) ? table.rememberedStatus(Number(spec)) : undefined;
    if (remembered !== undefined) return remembered;
    const isNumber = /^\d+$/.test(spec);
    if (!isNumber && !spec.startsWith('%')) return reportError(call, `\`${spec}': not a pid or valid job spec`);
    return reportError(call, isNumber ? `pid ${spec} is not a child of this shell` : `${spec}: no such job`, NOT_FOUND);
  }
  for (;;) {
    const event = await table.wait(job, call.io.signal);
    if (event.kind === 'interrupted') return null;
    if (event.kind === 'stopped') return STOPPED;
    table.forget(job);
    return event.status;
  }
}

async function waitForAny(call: BuiltinCall, specs: readonly string[], variable: string | null): Promise<number> {
  const table = tableOf(call);
  const chosen =
    specs.length > 0 ? specs.map((spec) => table.find(spec)).filter((job) => job !== undefined) : [...table.jobs];
  if (chosen.length === 0) return NOT_FOUND;
  const alreadyEnded = chosen.find(({ status }) => status !== null);
  const ended =
    alreadyEnded ??
    (await Promise.race([
      ...chosen.map(async (job) => ((await table.wait(job, call.io.signal)).kind === 'ended' ? job : null)),
    ]));
  if (!ended || ended.status === null) return INTERRUPTED;
  table.forget(ended);
  if (variable) call.shell.state.set(variable, String(ended.pid));
  return ended.status;
}

const killUsage = 'kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n';

export const kill: Builtin = async (call) => {
  const args = [...call.args];
  if (args[0] === '-l' || args[0] === '-L') return listSignals(call, args.slice(1));
  let signal = 15;
  const option = args[0]?.startsWith('-') && args[0] !== '--' ? args.shift()! : null;
  if (option !== null) {
    const name = option === '-s' || option === '-n' ? (args.shift() ?? '') : option.slice(1);
    const number = signalNumber(name);
    if (number === null) return reportError(call, `${name}: invalid signal specification`);
    signal = number;
  }
  if (args[0] === '--') args.shift();
  if (args.length === 0) {
    call.io.stderr.write(killUsage);
    return 2;
  }
  let status = 0;
  for (const spec of args) {
    const sent = killOne(call, spec, signal);
    // A job must not run between the signals of one command.
    const problem = sent instanceof Promise ? await sent : sent;
    if (problem !== null) status = reportError(call, problem);
  }
  return call.shell.unwinding ? call.shell.state.lastStatus : status;
};

function killOne(call: BuiltinCall, spec: string, signal: number): Promise<string | null> | string | null {
  const table = tableOf(call);
  // Tries a job of this shell, then a shell by its PID, then a host process. Those have PIDs below `FIRST_PID`.
  const job = table.find(spec.replace(/^-(?=\d)/, ''));
  if (job && job.status === null) {
    table.kill(job, signal);
    return null;
  }
  if (spec.startsWith('%')) return `${spec}: no such job`;
  if (!/^-?\d+$/.test(spec)) return `${spec}: arguments must be process or job IDs`;
  const shell =
    Number(spec) === call.shell.state.shellPid && call.shell.state.depth === 0
      ? call.shell
      : call.shell.services.shells.get(Number(spec));
  if (!shell && Number(spec) < FIRST_PID) return signalProcess(call.shell.services.host, Number(spec), signal);
  if (!shell) return `(${spec}) - No such process`;
  if (signal !== 0) signalShell(shell, signal);
  return null;
}

function listSignals(call: BuiltinCall, wanted: readonly string[]): number {
  if (wanted.length === 0) call.io.stdout.write(signalList);
  for (const each of wanted) {
    // A number above 128 is the exit status of a killed process: 128 plus the signal.
    const number = signalNumber(/^\d+$/.test(each) && Number(each) > 128 ? String(Number(each) - 128) : each);
    if (number === null) return reportError(call, `${each}: invalid signal specification`);
    call.io.stdout.write(`${/^\d+$/.test(each) ? signalName(number) : number}\n`);
  }
  return 0;
}

export const disown: Builtin = (call) => {
  const table = tableOf(call);
  const specs = call.args.filter((arg) => !arg.startsWith('-'));
  const chosen = call.args.includes('-a')
    ? [...table.jobs]
    : (specs.length > 0 ? specs : ['%%']).map((spec) => table.find(spec));
  if (chosen.some((job) => job === undefined)) return reportError(call, `${specs[0] ?? 'current'}: no such job`);
  for (const job of chosen) if (job) table.forget(job);
  return 0;
};
