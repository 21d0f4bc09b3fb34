/**
 * The shell inside containers. It runs the main process of shell images (`sh -c 'while true; do ...'`, `ping web`,
 * `sleep 1d`), execs and health checks. A script is a list of instructions and a program counter. The current command
 * may be a network client with its own state.
 *
 * Stdin (`docker run -i`, `exec -it`) goes to the command that is reading: the prompt, `cat` or a filter.
 *
 * Simplified: any command that is not modelled is `not found` (127).
 */

import { clientNamed } from '../../../lib/clients/catalogue.ts';
import type { Client, ClientIo } from '../../../lib/clients/client.ts';
import { milliseconds, seconds } from '../../kernel/time.ts';
import { evaluateArithmetic } from './arithmetic.ts';
import { callRequestOf, callResultOf, lookUpResultOf } from './client-calls.ts';
import { readError, readFile } from './file-commands.ts';
import { formatDate, shellDate } from './http-server.ts';
import { distributionOf } from './image-files.ts';
import type { Program, ProgramContext } from './program.ts';
import { compileScript, type Instruction, type Word } from './shell-syntax.ts';
import { signalName } from './signals.ts';
import { type Output, smallCommand, variablesOf } from './small-commands.ts';
import { type InputState, initialInput, takeKeys, takeLine } from './terminal-input.ts';

interface ScriptState {
  code: Instruction[];
  at: number;
  status: number;
  /** Trap actions by signal. An empty action ignores the signal. */
  traps: Record<string, string>;
  /** Trap actions for signals that arrived while a command ran. */
  pending: string[];
  /** Scripts interrupted by traps, innermost last. */
  interrupted: { code: Instruction[]; at: number }[];
  /** When the last background command ends. Null if there is none. */
  background: number | null;
  variables: Record<string, string>;
  /** The remaining words of `for` loops, innermost last. */
  loops: Record<string, string[]>;
  /** The output of the command before the pipe, and the output of a loop or group so far. */
  piped: string;
  gathered: string;
  /** The running network client. */
  client: { name: string; state: unknown; connections: Record<string, number>; done: boolean } | null;
  /** True while it is in `wait`. */
  waiting: boolean;
  /** Numbers the wake-up timers, so that the timer of an interrupted wait is ignored. */
  wakes: number;
  /** Buffered stdin. Null if stdin is closed. */
  input: InputState | null;
  /** The current reader: the prompt, a streaming command, a command that needs all input, or `read`. */
  reading: null | 'prompt' | 'stream' | 'all' | { variable: string };
  /** True for `sh` without a script, which prompts if stdin is open. */
  interactive: boolean;
  /** True if it was run as a single command without a shell. A missing executable then fails with Docker's error. */
  direct: boolean;
}

/** Maximum instructions per step, so that an endless loop without `sleep` cannot stall the simulation. */
const BURST = 200;

export const script: Program<ScriptState> = {
  name: 'script',
  start(context, argv) {
    const shell = isShell(argv[0] ?? '');
    const state: ScriptState = {
      code: compile(argv),
      at: 0,
      status: 0,
      traps: {},
      pending: [],
      interrupted: [],
      background: null,
      variables: {},
      loops: {},
      piped: '',
      gathered: '',
      client: null,
      waiting: false,
      wakes: 0,
      input: context.stdin ? initialInput() : null,
      reading: null,
      interactive: shell && argv.every((word, i) => i === 0 || word.startsWith('-')) && (context.stdin || context.tty),
      direct: !shell,
    };
    // An interactive shell without stdin will never get a command.
    if (!state.interactive || state.input) run(context, state);
    return state;
  },
  input(context, state, text) {
    if (!state.input) return;
    if (!context.tty) {
      if (text === null) state.input.ended = true;
      else state.input.text += text;
    } else {
      let left: string | null = text ?? '';
      for (;;) {
        left = takeKeys(state.input, left, (echo) => context.write('stdout', echo));
        if (left === null) break;
        interrupt(context, state);
      }
    }
    serve(context, state);
  },
  timer(context, state, kind) {
    if (kind === INPUT) return serve(context, state);
    if (kind === `${WAKE}${state.wakes}`) return run(context, state);
    if (!kind.startsWith(CLIENT)) return;
    notifyClient(context, state, (client, io, inner) => client.woke?.(io, inner, kind.slice(CLIENT.length)));
  },
  answer(context, state, token, result) {
    notifyClient(context, state, (client, io, inner) => client.answered?.(io, inner, token, callResultOf(result)));
  },
  resolved(context, state, token, answer) {
    notifyClient(context, state, (client, io, inner) => client.resolved?.(io, inner, token, lookUpResultOf(answer)));
  },
  chunk(context, state, token, body) {
    notifyClient(context, state, (client, io, inner) => client.pushed?.(io, inner, token, body));
  },
  closed(context, state, token) {
    notifyClient(context, state, (client, io, inner) => client.closed?.(io, inner, token));
  },
  signal(context, state, signal) {
    const action = state.traps[signal];
    if (action === undefined) return false;
    if (action === '') return true;
    state.pending.push(action);
    // A signal interrupts `wait`, but not a running command.
    if (state.waiting) {
      state.wakes++;
      run(context, state);
    }
    return true;
  },
};

const CLIENT = 'client/';
const WAKE = 'wake/';
const INPUT = 'input';

/** Resumes the script after a delay. */
function wakeAfter(context: ProgramContext, state: ScriptState, delay: number): void {
  state.wakes++;
  context.schedule(delay, `${WAKE}${state.wakes}`);
}

function isShell(word: string): boolean {
  return /^(\/bin\/|\/usr\/bin\/)?(sh|bash|ash|dash)$/.test(word);
}

/** `['sh', '-c', TEXT]` is a script; anything else is one command. */
function compile(argv: readonly string[]): Instruction[] {
  if (isShell(argv[0] ?? '')) {
    const option = argv.findIndex((word) => /^-[a-z]*c$/.test(word));
    return option < 0 ? [] : compileScript(argv[option + 1] ?? '');
  }
  const words = argv.map((text): Word => [{ text, expand: false, split: false }]);
  return [{ op: 'run', words, stdout: 'out', stderr: 'err', pipe: false }];
}

function run(context: ProgramContext, state: ScriptState): void {
  state.waiting = false;
  for (let i = 0; i < BURST; i++) {
    obeySignal(state);
    const instruction = state.code[state.at];
    if (!instruction) {
      if (resume(state)) continue;
      if (state.interactive) return prompt(context, state);
      if (leave(context, state, state.status)) continue;
      return;
    }
    state.at++;
    if (instruction.op === 'run') {
      const pause = execute(context, state, instruction);
      if (pause === 'wait') return;
      if (pause > 0) return wakeAfter(context, state, pause);
    } else control(context, state, instruction);
  }
  wakeAfter(context, state, milliseconds(1));
}

// ---- signals

/** Runs the trap of a pending signal before the next command. */
function obeySignal(state: ScriptState): void {
  const action = state.pending.shift();
  if (action === undefined) return;
  state.interrupted.push({ code: state.code, at: state.at });
  state.code = compileScript(action);
  state.at = 0;
}

/** Resumes the script that a trap interrupted. */
function resume(state: ScriptState): boolean {
  const before = state.interrupted.pop();
  if (before) Object.assign(state, before);
  return before !== undefined;
}

/** Exits the script. If it has an EXIT trap, the script continues with that first. */
function leave(context: ProgramContext, state: ScriptState, code: number): boolean {
  const last = state.traps.EXIT;
  if (!last) {
    context.exit(code);
    return false;
  }
  state.traps = { ...state.traps, EXIT: '' };
  state.interrupted = [];
  state.code = compileScript(`${last}\nexit ${code}`);
  state.at = 0;
  return true;
}

/** Implements `trap ACTION SIGNAL...`. The action `-` resets the trap. */
function setTrap(state: ScriptState, [action = '', ...signals]: readonly string[]): void {
  for (const signal of signals) {
    const name = signal === '0' ? 'EXIT' : signalName(signal);
    if (action === '-') delete state.traps[name];
    else state.traps[name] = action;
  }
}

// ---- input

/** Shows the prompt and waits for a command. */
function prompt(context: ProgramContext, state: ScriptState): void {
  if (context.tty) context.write('stdout', promptText(context));
  state.reading = 'prompt';
  serve(context, state);
}

function promptText({ image, hostname, config }: ProgramContext): string {
  const folder = config.workingDir || '/';
  return distributionOf(image?.tags[0] ?? '') === 'alpine' ? `${folder} # ` : `root@${hostname}:${folder}# `;
}

/** Passes buffered input to the current reader. */
function serve(context: ProgramContext, state: ScriptState): void {
  const { input, reading } = state;
  if (!input || reading === null) return;
  if (reading === 'stream') {
    const { text } = input;
    input.text = '';
    if (text !== '') write(context, state, 'stdout', text);
    if (input.ended) continueScript(context, state);
    return;
  }
  if (reading === 'all') {
    if (!input.ended) return;
    state.piped = input.text;
    input.text = '';
    state.at--;
    return continueScript(context, state);
  }
  const line = takeLine(input);
  if (line === null && !input.ended) return;
  if (reading === 'prompt') {
    if (line === null) return context.exit(state.status);
    state.code = compileScript(line);
    state.at = 0;
  } else {
    state.status = line === null ? 1 : 0;
    state.variables[reading.variable] = line ?? '';
  }
  continueScript(context, state);
}

function continueScript(context: ProgramContext, state: ScriptState): void {
  state.reading = null;
  // At a terminal Ctrl-D ends one reader; another may follow.
  if (context.tty && state.input) state.input.ended = false;
  run(context, state);
}

/** Handles Ctrl-C. */
function interrupt(context: ProgramContext, state: ScriptState): void {
  const own = state.client;
  if (own && !own.done) {
    const client = clientNamed(own.name);
    if (client?.interrupted) client.interrupted(clientIo(context, state, own, ''), own.state);
    for (const connection of Object.values(own.connections)) context.sockets.hangUp(connection);
    own.done = true;
  }
  state.status = 130;
  state.wakes++;
  if (!state.interactive) return context.exit(130);
  state.code = [];
  state.at = 0;
  state.loops = {};
  prompt(context, state);
}

/** A new reader handles buffered input in a separate step, because it may finish at once. */
function wakeInput(context: ProgramContext): void {
  context.schedule(1, INPUT);
}

/** Commands that read all of their input when they are given no file. */
const READERS = new Set(['wc', 'grep', 'head', 'tail', 'sort', 'uniq']);

/** Returns true if this command, at the start of a pipeline, reads the container's stdin. */
function wantsInput(state: ScriptState, name: string, args: readonly string[]): 'stream' | 'all' | null {
  const before = state.code[state.at - 2];
  if (!state.input || (before?.op === 'run' && (before.pipe || before.gathered))) return null;
  if (name === 'cat' && args.every((word) => word.startsWith('-'))) return 'stream';
  return READERS.has(name) ? 'all' : null;
}

function control(context: ProgramContext, state: ScriptState, instruction: Exclude<Instruction, { op: 'run' }>): void {
  if (instruction.op === 'jump') {
    const taken = instruction.on === 'always' || (instruction.on === 'success') === (state.status === 0);
    if (taken) state.at = instruction.to;
    if (taken && instruction.isCondition) state.status = 0;
  } else if (instruction.op === 'for') {
    state.loops[instruction.name] = instruction.words.flatMap((word) => expand(context, state, word));
  } else {
    const value = state.loops[instruction.name]?.shift();
    if (value === undefined) state.at = instruction.to;
    else state.variables[instruction.name] = value;
  }
}

/** Runs one command. Returns its duration, or `wait` if the script resumes through a callback or never. */
function execute(
  context: ProgramContext,
  state: ScriptState,
  instruction: Instruction & { op: 'run' },
): number | 'wait' {
  const words = instruction.words.flatMap((word) => expand(context, state, word));
  while (words.length > 0 && /^[A-Za-z_]\w*=/.test(words[0]!)) {
    const [name = '', ...value] = words.shift()!.split('=');
    state.variables[name] = value.join('=');
    state.status = 0;
  }
  if (words[0] === 'exec' || words[0] === 'time' || words[0] === 'export') {
    if (words.shift() === 'export') return 0;
  }
  const [path, ...args] = words;
  if (path === undefined) return 0;
  const name = path.slice(path.lastIndexOf('/') + 1);
  const stdin = inputOf(context, state, instruction);
  state.status = 0;
  if (stdin === null) {
    state.status = 1;
    const file = fileName(context, state, instruction.stdin!);
    write(context, state, 'stderr', `sh: can't open ${file}: ${readError(context, file, 'no such file')}\n`);
    return 0;
  }
  const wanted =
    stdin === '' && !instruction.stdin && !(state.input?.ended && !context.tty) ? wantsInput(state, name, args) : null;
  if (wanted) {
    state.reading = wanted;
    wakeInput(context);
    return 'wait';
  }
  const problem = openFiles(context, state, instruction);
  if (problem !== null) {
    context.write('stderr', `sh: ${problem}\n`);
    state.status = 1;
    return 0;
  }
  const special = executeSpecial(context, state, name, args);
  if (special !== null) return special;
  const client = clientNamed(name);
  if (client) {
    begin(context, state, client, args, stdin);
    return 'wait';
  }
  const command = smallCommand(name);
  if (command) give(context, state, command(context, args, stdin));
  else give(context, state, notFound(state, path));
  return 0;
}

/** Returns a command's input, from a file or the pipe. Returns null if the file is missing. */
function inputOf(
  context: ProgramContext,
  state: ScriptState,
  { stdin, gathered }: Instruction & { op: 'run' },
): string | null {
  if (stdin) {
    const name = fileName(context, state, stdin);
    return name === '/dev/null' ? '' : readFile(context, name);
  }
  const text = gathered ? state.piped : state.piped + state.gathered;
  state.piped = '';
  if (!gathered) state.gathered = '';
  return text;
}

/** Creates the files for a command's redirections, or returns an error. */
function openFiles(
  context: ProgramContext,
  state: ScriptState,
  { stdout, stderr }: Instruction & { op: 'run' },
): string | null {
  for (const to of new Set([stdout, stderr])) {
    if (typeof to !== 'object') continue;
    const name = fileName(context, state, to.file);
    const made = context.files.write(name, '', to.append);
    if (!made.ok) return `can't create ${name}: ${made.message}`;
  }
  return null;
}

function fileName(context: ProgramContext, state: ScriptState, word: Word): string {
  return expand(context, state, word).join(' ');
}

function notFound(state: ScriptState, path: string): Output {
  if (!state.direct) return { code: 127, out: '', err: `sh: ${path}: not found\n` };
  return {
    code: 126,
    out: '',
    err: `OCI runtime exec failed: exec failed: unable to start container process: exec: "${path}": executable file not found in $PATH: unknown\n`,
  };
}

/** Executables that `executeSpecial` implements. Shell builtins such as `:` are not files, so they are not listed. */
const SPECIAL = new Set(['sleep', 'tail', 'top', 'watch', 'cat', 'date', 'sh', 'bash', 'ash', 'dash', 'time', 'seq']);
const SHELL_ONLY = new Set([':', 'set', 'cd', 'exit', 'read', 'trap', 'wait', 'export', 'exec']);

/** Returns true if an executable of this name exists. */
export function isExecutable(path: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (SHELL_ONLY.has(name)) return false;
  return SPECIAL.has(name) || smallCommand(name) !== undefined || clientNamed(name) !== undefined;
}

/** Runs shell builtins, and commands that take time without using the network. */
function executeSpecial(
  context: ProgramContext,
  state: ScriptState,
  name: string,
  args: readonly string[],
): number | 'wait' | null {
  switch (name) {
    case 'trap':
      setTrap(state, args);
      return 0;
    case 'read':
      if (!state.input) {
        state.status = 1;
        return 0;
      }
      state.reading = { variable: args.find((word) => !word.startsWith('-')) ?? 'REPLY' };
      wakeInput(context);
      return 'wait';
    case 'exit':
      return leave(context, state, args[0] === undefined ? state.status : Number.parseInt(args[0], 10) & 255)
        ? 0
        : 'wait';
    case 'sleep':
      return current(state).background ? sendToBackground(context, state, sleepTime(args[0])) : sleepTime(args[0]);
    case 'tail':
      return args.includes('-f') || args.includes('-F') ? 'wait' : null;
    case 'wait':
      return awaitBackground(context, state);
    case 'top':
      // Simplified: at a prompt it prints one screen and exits.
      return state.interactive ? null : 'wait';
    case 'watch':
      return 'wait';
    case 'cat':
      return args.length === 0 && context.tty && !state.input ? 'wait' : null;
    case 'cd':
      enter(context, state, args[0] ?? '/root');
      return 0;
    case 'kill':
      return kill(context, state, args);
    case 'date':
      give(context, state, { code: 0, out: `${dateText(context, args)}\n`, err: '' });
      return 0;
    case 'sh':
    case 'bash':
    case 'ash':
      // A nested script is inlined.
      if (args[0] === '-c') splice(state, compileScript(args[1] ?? ''));
      return 0;
    default:
      return null;
  }
}

function enter(context: ProgramContext, state: ScriptState, folder: string): void {
  if (context.files.isFolder(folder)) return context.enter(folder);
  give(context, state, { code: 2, out: '', err: `sh: cd: can't cd to ${folder}: No such file or directory\n` });
}

/** Simplified: the only process that can be named is the container's main one. */
function kill(context: ProgramContext, state: ScriptState, args: readonly string[]): number {
  const signal = args[0]?.startsWith('-') ? signalName(args[0].slice(1)) : 'TERM';
  for (const id of args.filter((word) => !word.startsWith('-')))
    if (id !== '1') give(context, state, { code: 1, out: '', err: `kill: can't kill pid ${id}: No such process\n` });
    // The kernel keeps those away from it that it cannot handle.
    else if (!['0', 'KILL', 'STOP'].includes(signal)) context.signalMain(signal);
  return 0;
}

function dateText({ now }: ProgramContext, args: readonly string[]): string {
  const format = args.find((word) => word.startsWith('+'));
  return format === undefined ? shellDate(now) : formatDate(now, format.slice(1));
}

/** Inserts instructions at the program counter and adjusts the jumps after them. */
function splice(state: ScriptState, inner: Instruction[]): void {
  const begin = state.at;
  const moved = (instruction: Instruction, by: number, from: number): Instruction =>
    'to' in instruction && instruction.to >= from ? { ...instruction, to: instruction.to + by } : instruction;
  const outer = state.code.map((instruction) => moved(instruction, inner.length, begin + 1));
  state.code = [...outer.slice(0, begin), ...inner.map((one) => moved(one, begin, 0)), ...outer.slice(begin)];
}

function sendToBackground(context: ProgramContext, state: ScriptState, time: number | 'wait'): number {
  const end = time === 'wait' ? Number.MAX_SAFE_INTEGER : context.now + time;
  state.background = Math.max(state.background ?? 0, end);
  return 0;
}

function awaitBackground(context: ProgramContext, state: ScriptState): number | 'wait' {
  const left = (state.background ?? 0) - context.now;
  state.background = null;
  if (left <= 0) return 0;
  state.waiting = true;
  return left > FOREVER ? 'wait' : left;
}

/** Longer than any simulation. */
const FOREVER = seconds(1e9);

function sleepTime(argument: string | undefined): number | 'wait' {
  if (argument === 'infinity' || argument === 'inf') return 'wait';
  const match = /^(\d+(?:\.\d+)?)([smhd]?)$/.exec(argument ?? '');
  if (!match) return 0;
  const unit = { '': 1, s: 1, m: 60, h: 3600, d: 86400 }[match[2]!] ?? 1;
  return Math.max(1, seconds(Number(match[1]) * unit));
}

// ---- output

/** Returns the running instruction. The program counter has already moved past it. */
function current(state: ScriptState): Instruction & { op: 'run' } {
  const instruction = state.code[state.at - 1];
  if (instruction?.op !== 'run') throw new Error('script: no command runs');
  return instruction;
}

function give(context: ProgramContext, state: ScriptState, { code, out, err }: Output): void {
  state.status = code;
  if (out !== '') write(context, state, 'stdout', out);
  if (err !== '') write(context, state, 'stderr', err);
}

function write(context: ProgramContext, state: ScriptState, stream: 'stdout' | 'stderr', text: string): void {
  const { stdout, stderr, pipe, gathered } = current(state);
  const to = stream === 'stdout' ? stdout : stderr;
  if (to === 'none') return;
  if (to === 'main-out' || to === 'main-err') return context.writeAsMain(to === 'main-out' ? 'stdout' : 'stderr', text);
  if (typeof to === 'object') context.files.write(fileName(context, state, to.file), text, true);
  else if (to === 'out' && pipe) state.piped += text;
  else if (to === 'out' && gathered) state.gathered += text;
  else context.write(to === 'out' ? 'stdout' : 'stderr', text);
}

// ---- words

function expand(context: ProgramContext, state: ScriptState, word: Word): string[] {
  const out: string[] = [];
  let open = false;
  for (const { text, expand: isLive, split } of word) {
    const value = isLive ? substitute(context, state, text) : text;
    const pieces = isLive && split && value !== text ? value.split(/\s+/).filter((piece) => piece !== '') : [value];
    if (pieces.length === 0) continue;
    if (open) out[out.length - 1] += pieces.shift()!;
    out.push(...pieces);
    open = true;
  }
  return out;
}

function substitute(context: ProgramContext, state: ScriptState, text: string): string {
  const variable = (name: string): string => {
    if (name === '?') return String(state.status);
    if (name === '$') return '1';
    return Object.hasOwn(state.variables, name) ? state.variables[name]! : (variablesOf(context).get(name) ?? '');
  };
  const set = (name: string, value: string): void => void (state.variables[name] = value);
  return text
    .replace(/\$\(\(((?:[^()]|\([^()]*\))*)\)\)/g, (_, inner: string) =>
      String(
        evaluateArithmetic(
          inner.replace(/\$\{?(\w+)\}?/g, (__, name: string) => variable(name)),
          { get: variable, set },
        ),
      ),
    )
    .replace(/\$\(([^()]*)\)|`([^`]*)`/g, (_, inner?: string, old?: string) => captured(context, inner ?? old ?? ''))
    .replace(/\$\{(\w+)(?::-([^}]*))?\}/g, (_, name: string, fallback?: string) => variable(name) || (fallback ?? ''))
    .replace(/\$(\w+|[?$])/g, (_, name: string) => variable(name));
}

/** Simplified: only commands that finish at once are supported. */
function captured(context: ProgramContext, text: string): string {
  const [name = '', ...args] = text.trim().split(/\s+/);
  if (name === 'date') return dateText(context, args);
  return (smallCommand(name)?.(context, args, '').out ?? '').replace(/\n+$/, '');
}

// ---- clients of the network

function begin(
  context: ProgramContext,
  state: ScriptState,
  client: Client,
  args: readonly string[],
  stdin: string,
): void {
  state.client = { name: client.name, state: null, connections: {}, done: false };
  const own = state.client;
  own.state = client.start(clientIo(context, state, own, stdin), args);
}

/** Calls the running client, and resumes the script if the client has exited. */
function notifyClient(
  context: ProgramContext,
  state: ScriptState,
  act: (client: Client, io: ClientIo, inner: unknown) => void,
): void {
  const own = state.client;
  if (!own || own.done) return;
  const client = clientNamed(own.name);
  if (client) act(client, clientIo(context, state, own, ''), own.state);
}

function clientIo(
  context: ProgramContext,
  state: ScriptState,
  own: NonNullable<ScriptState['client']>,
  stdin: string,
): ClientIo {
  const { interfaces, nameserver } = context.network;
  return {
    flavour: 'busybox',
    nowMs: context.now / 1000,
    hostname: context.hostname,
    facts: { interfaces, nameserver, listening: [] },
    stdin,
    isTerminal: false,
    env: Object.fromEntries(
      context.config.env.map((entry) => [entry.split('=')[0]!, entry.slice(entry.indexOf('=') + 1)]),
    ),
    write: (stream, text) => write(context, state, stream, text),
    readFile: (path) => readFile(context, path),
    writeFile: (path, text) => context.files.write(path, text, false),
    connect: (token, call) => {
      const { target, timeoutMs, hold = false, firstAddressOnly = false } = call;
      const options = { timeout: milliseconds(timeoutMs), hold, firstAddressOnly };
      own.connections[token] = context.sockets.connect(token, target, callRequestOf(call), options);
    },
    close: (token) => {
      const connection = own.connections[token];
      delete own.connections[token];
      if (connection !== undefined) context.sockets.hangUp(connection);
    },
    lookUp: (token, name) => context.sockets.resolve(token, name),
    wait: (ms, token) => context.schedule(milliseconds(ms), `${CLIENT}${token}`),
    exit: (code) => {
      if (own.done) return;
      own.done = true;
      state.status = code;
      // The script resumes in a separate event, because a client may exit in its first step.
      wakeAfter(context, state, 1);
    },
  };
}
