/** Commands that run other commands: `env`, `watch`, `time`, `timeout`, `sh`. */

import { takeFlags } from '../../lib/shell/flags.ts';
import { parseInterval } from '../../lib/sleep-interval.ts';
import { formatDate } from '../../lib/text/date-format.ts';
import { parseOptions } from '../../lib/text/getopt.ts';
import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { JobTable } from '../interpreter/jobs.ts';
import { runFork, runToEnd } from '../interpreter/subshell.ts';
import { CancelSource } from '../os/cancel.ts';
import { readAll } from '../os/line-reader.ts';
import { resolvePath } from '../os/paths.ts';
import { signalName, signalNumber, signalNumbers } from '../os/signals.ts';
import { Capture, TextInput } from '../os/streams.ts';
import { Screen } from '../text/screen.ts';
import { note, ROOT_NOTE } from '../tools/tool-input.ts';
import { isKnown, printError } from './builtin-support.ts';

// --- env, time, timeout, sh -------------------------------------------------------------------------------------------

export const env: Builtin = (call) => {
  const args = [...call.args];
  const shell = call.shell.fork();
  let end = '\n';
  const unset = (name: string): void => void shell.state.variables.delete(name);
  for (;;) {
    const argument = args[0];
    const assignment = /^([^=]+)=([\s\S]*)$/.exec(argument ?? '');
    if (argument === '-i' || argument === '-' || argument === '--ignore-environment')
      for (const variable of shell.state.variables.values()) variable.exported = false;
    else if (argument === '-0' || argument === '--null') end = '\0';
    else if (argument === '-u') {
      args.shift();
      unset(args[0] ?? '');
    } else if (argument?.startsWith('--unset=')) unset(argument.slice(8));
    else if (argument === '-C' || argument?.startsWith('--chdir=')) {
      if (argument === '-C') args.shift();
      shell.state.cwd = resolvePath(shell.state.cwd, argument === '-C' ? (args[0] ?? '') : argument.slice(8));
    } else if (argument?.startsWith('-') && argument !== '--')
      return note(call.io, `${argument} is not among the simulated options of env.`, 125);
    else if (assignment) shell.state.set(assignment[1]!, assignment[2]!, true);
    else if (argument !== '--') break;
    args.shift();
  }
  if (args.length > 0) {
    if (!isKnown(call, args[0]!)) return printError(call, `‘${args[0]}’: No such file or directory`, 127);
    return shell.runArguments(args, call.io, true);
  }
  call.io.stdout.write([...shell.state.environment()].map(([name, value]) => `${name}=${value}${end}`).join(''));
  return 0;
};

/** Simplified: the user may do everything, so `sudo` changes only the name that the command sees. */
export const sudo: Builtin = (call) => {
  const parsed = parseOptions('sudo', call.args, {
    short: 'u:g:EHniSsvk',
    long: { user: 'u', 'preserve-env': 'E', login: 'i', shell: 's' },
    stopAtOperand: true,
  });
  if (!parsed.ok) return printError(call, parsed.error.message, 1);
  const { options } = parsed;
  const shell = call.shell.fork();
  for (const name of ['USER', 'LOGNAME']) shell.state.set(name, options.value('u') ?? 'root', true);
  shell.state.set('SUDO_USER', 'docker', true);
  const argv = [...options.operands];
  if (argv.length === 0 && (options.has('i') || options.has('s')) && !call.io.stdin.isTerminal) argv.push('bash');
  if (call.args.length === 0) return printError({ ...call, name: 'usage' }, 'sudo [-u user] [VAR=value] command', 1);
  if (options.operands.length === 0) note(call.io, `no root session is needed: ${ROOT_NOTE}`);
  if (argv.length === 0) return 0;
  if (/^\w+=/.test(argv[0]!)) argv.unshift('env');
  if (!isKnown(call, argv[0]!)) return printError(call, `${argv[0]}: command not found`, 1);
  return shell.runArguments(argv, call.io, true);
};

/** `time` where the parser does not see the keyword (`xargs time`). */
export const time: Builtin = async (call) => {
  const { clock } = call.shell.services.host;
  if (call.args[0]?.startsWith('-')) return note(call.io, 'the options of time are not simulated.', 125);
  const startedAt = clock.now();
  const status = await call.shell.runArguments(call.args, call.io);
  call.io.stderr.write(`real ${((clock.now() - startedAt) / 1000).toFixed(2)}\nuser 0.00\nsys 0.00\n`);
  return status;
};

export const timeout: Builtin = async (call) => {
  const parsed = parseOptions('timeout', call.args, {
    short: 's:k:vf',
    long: { signal: 's', 'kill-after': 'k', verbose: 'v', foreground: 'f', 'preserve-status': 'p' },
    stopAtOperand: true,
  });
  if (!parsed.ok) return printError(call, parsed.error.message, 125);
  const [duration, ...argv] = parsed.options.operands;
  const seconds = parseInterval(duration ?? '');
  if (duration === undefined || argv.length === 0) {
    call.io.stderr.write("Try 'timeout --help' for more information.\n");
    return 125;
  }
  if (seconds === null)
    return printError(call, `invalid time interval ‘${duration}’\nTry 'timeout --help' for more information.`, 125);
  const given = parsed.options.value('s');
  const signal = given === null ? 15 : signalNumber(given);
  if (signal === null)
    return printError(call, `‘${given}’: invalid signal\nTry 'timeout --help' for more information.`, 125);
  if (!isKnown(call, argv[0]!))
    return printError(call, `failed to run command ‘${argv[0]}’: No such file or directory`, 127);
  const source = new CancelSource(call.io.signal);
  const done = new CancelSource(call.io.signal);
  let expired = false;
  const alarm = call.shell.services.host.clock
    .sleep((seconds === 0 ? Number.POSITIVE_INFINITY : seconds) * 1000, done.signal)
    .then(() => {
      expired = !done.signal.aborted;
      if (expired) source.abort(signal === signalNumbers.TERM);
    });
  const status = await call.shell.fork().runArguments(argv, { ...call.io, signal: source.signal }, true);
  done.abort();
  await alarm;
  source.release();
  if (!expired) return status;
  if (parsed.options.has('v'))
    call.io.stderr.write(`timeout: sending signal ${signalName(signal)} to command ‘${argv[0]}’\n`);
  return signal === 9 ? 137 : parsed.options.has('p') ? 128 + signal : 124;
};

/** `sh -c 'commands'`, `sh script`, or commands from stdin. Runs a new shell with its own job table. */
export const shellProgram: Builtin = async (call) => {
  const args = [...call.args];
  const shell = call.shell.forkShell(new JobTable(call.shell.services.jobs.pids));
  let inline = false;
  let fromInput = false;
  for (const { sign, flag } of takeFlags(args)) {
    if (['i', 'l', '-norc', '-noprofile', '-login'].includes(flag)) continue;
    if (flag.startsWith('-')) return note(call.io, `-${flag} is not among the simulated options of ${call.name}.`, 2);
    if (flag === 'c') inline = true;
    else if (flag === 's') fromInput = true;
    else if (flag === 'o' || flag === 'O') await setOne(shell, call, sign + flag, args.shift() ?? '');
    else await shell.runArguments(['set', sign + flag], call.io, true);
  }
  const [first, ...parameters] = args;
  shell.state.isInteractive = false;
  if (inline) {
    if (first === undefined) return printError(call, '-c: option requires an argument', 2);
    shell.state.name = parameters[0] ?? call.name;
    return runToEnd(shell, first, parameters.slice(1), call.io);
  }
  if (first === undefined || fromInput) {
    if (call.io.stdin.isTerminal) return note(call.io, 'an interactive shell within the shell is not simulated.', 1);
    return runToEnd(shell, await readAll(call.io.stdin, call.io.signal), fromInput ? args : [], {
      ...call.io,
      stdin: new TextInput(''),
    });
  }
  const path = resolvePath(shell.state.cwd, first);
  const text =
    first === '/dev/stdin' ? await readAll(call.io.stdin, call.io.signal) : call.shell.services.host.files.read(path);
  if (text === null)
    return printError(
      call,
      `${first}: ${call.shell.services.host.files.isDirectory(path) ? 'Is a directory' : 'No such file or directory'}`,
      call.shell.services.host.files.isDirectory(path) ? 126 : 127,
    );
  shell.state.name = first;
  shell.state.isScript = true;
  return runToEnd(shell, text, parameters, call.io);
};

/** `bash -o pipefail`, `bash -O extglob` */
async function setOne(shell: Interpreter, call: BuiltinCall, option: string, name: string): Promise<void> {
  const isOn = option.startsWith('-');
  if (option.endsWith('O')) await shell.runArguments(['shopt', isOn ? '-s' : '-u', name], call.io, true);
  else await shell.runArguments(['set', isOn ? '-o' : '+o', name], call.io, true);
}

// --- watch ------------------------------------------------------------------------------------------------------------

const ENTER_SCREEN = '\x1b[?1049h\x1b[?25l';
const LEAVE_SCREEN = '\x1b[?25h\x1b[?1049l';

interface WatchOptions {
  intervalMs: number;
  showTitle: boolean;
  differences: boolean;
  command: string;
}

/** `watch [-n seconds] [-d] [-t] command` redraws the command's output until Ctrl-C. */
export const watch: Builtin = async (call) => {
  const parsed = parseOptions('watch', call.args, {
    short: 'n:dtbxc',
    long: { interval: 'n', differences: 'd', 'no-title': 't', color: 'c' },
    stopAtOperand: true,
  });
  if (!parsed.ok) return printError(call, parsed.error.message, 1);
  const { options } = parsed;
  const command = options.operands.join(' ');
  if (command === '') {
    call.io.stderr.write('Usage:\n watch [options] command\n');
    return 1;
  }
  const seconds = Number(options.value('n') ?? '2');
  if (Number.isNaN(seconds)) return printError(call, `failed to parse argument: '${options.value('n')}'`, 1);
  return watchLoop(call, {
    command,
    intervalMs: Math.max(0.1, seconds) * 1000,
    showTitle: !options.has('t'),
    differences: options.has('d'),
  });
};

async function watchLoop(call: BuiltinCall, options: WatchOptions): Promise<number> {
  const { clock } = call.shell.services.host;
  const { stdout, signal } = call.io;
  let previous: string[] | null = null;
  if (stdout.terminal) stdout.write(ENTER_SCREEN);
  while (!signal.aborted && !stdout.closed) {
    const { columns, rows } = stdout.terminal ?? { columns: 80, rows: 24 };
    const capture = new Capture({ columns, rows });
    const io = { ...call.io, stdin: new TextInput(''), stdout: capture, stderr: capture };
    await runFork(call.shell, options.command, [], io);
    if (signal.aborted) break;
    const screen = new Screen(columns, rows);
    screen.write(capture.text);
    const title = options.showTitle ? [titleLine(call, options, columns), ''] : [];
    const lines = screen.rows().slice(0, rows - title.length);
    stdout.write(frame([...title, ...(options.differences ? highlight(lines, previous) : lines)]));
    previous = lines;
    await clock.sleep(options.intervalMs, signal);
  }
  if (stdout.terminal) stdout.write(LEAVE_SCREEN);
  return 0;
}

/** Draws over the previous frame instead of clearing it, to avoid flicker. */
function frame(lines: string[]): string {
  return `\x1b[H${lines.map((line) => `${line}\x1b[K`).join('\n')}\x1b[J`;
}

function titleLine(call: BuiltinCall, options: WatchOptions, columns: number): string {
  const { name, clock } = call.shell.services.host;
  const left = `Every ${(options.intervalMs / 1000).toFixed(1)}s: ${options.command}`;
  const right = `${name}: ${formatDate(clock.now(), '%a %b %e %H:%M:%S %Y')}`;
  const room = columns - right.length - 1;
  const shown = left.length <= room ? left : `${left.slice(0, Math.max(0, room - 3))}...`;
  return `${shown.padEnd(columns - right.length)}${right}`;
}

/** Inverts the characters that differ from the previous frame. */
function highlight(lines: string[], previous: string[] | null): string[] {
  if (!previous) return lines;
  return lines.map((line, row) => {
    const before = previous[row] ?? '';
    return [...line].map((char, i) => (char === before[i] ? char : `\x1b[7m${char}\x1b[27m`)).join('');
  });
}
