/** The builtins of a container's shell that change its variables or its flow of control, and nested shells. */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { signalName } from '../../engine/runtime/signals.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { takeFlags } from '../../lib/shell/flags.ts';
import { type OptionSpec, type ParsedOptions, parseOptions } from '../../lib/text/getopt.ts';
import { quoteForReading } from '../../lib/text/quoting.ts';
import { pathOfTool } from '../catalogue/find-program.ts';
import { hasDash } from '../catalogue/known-base.ts';
import { noteIgnored } from './command.ts';
import { readError, readFile } from './file-commands.ts';
import { becomesFirst, execsLast } from './first-process.ts';
import { calculate, separators } from './shell-expansion.ts';
import {
  childContext,
  isDash,
  popFrame,
  pushFrame,
  ShellError,
  type ShellState,
  type Streams,
  unwindTo,
  variableOf,
} from './shell-state.ts';
import { writeTo } from './shell-streams.ts';
import { compileCommand, compileScript } from './shell-syntax.ts';
import { variablesOf } from './small-commands.ts';

export interface Call {
  readonly context: ProgramContext;
  readonly state: ShellState;
  readonly args: readonly string[];
  readonly streams: Streams & { tested: boolean };
}

export const BUILTINS: Readonly<Record<string, (call: Call) => void>> = {
  '.': source,
  source,
  break: (call) => leaveLoop(call, true),
  continue: (call) => leaveLoop(call, false),
  cd,
  declare: withOptions('declare', 'gx', ({ state }, { has, operands }) => assign(state, operands, has('x'))),
  readonly: ({ context, state, args }) => {
    noteIgnored(context, 'the protection of readonly');
    assign(state, args);
  },
  eval: ({ context, state, args, streams }) =>
    pushFrame(context, state, 'block', compileScript(context, state.scope.options, args.join(' ')), streams),
  export: withOptions('export', 'p', (call, { operands }) => {
    if (operands.length > 0) return assign(call.state, operands, true);
    printVariables(call, 'export ', variablesOf(childContext(call.context, call.state)));
  }),
  let: ({ context, state, args }) => {
    for (const expression of args) state.status = calculate(context, state, expression) === 0n ? 1 : 0;
  },
  local: withOptions('local', '', ({ context, state }, { operands }) => {
    const hidden = state.frames.findLast(({ caller }) => caller)?.caller?.variables;
    if (!hidden) throw new ShellError('local: not in a function');
    for (const name of namesIn(operands))
      if (!Object.hasOwn(hidden, name)) hidden[name] = variableOf(context, state, name);
    assign(state, operands);
  }),
  set: (call) => {
    const { context, state, args } = call;
    const { scope } = state;
    if (args.length === 0)
      printVariables(call, '', new Map([...variablesOf(context), ...Object.entries(scope.variables)]));
    const { options, operands } = shellOptions(context, scope.options, args);
    scope.options = options;
    if (operands.length > 0 || args.includes('--')) scope.parameters = [scope.parameters[0]!, ...operands];
  },
  shift: ({ state, args }) => {
    const [name = '', ...rest] = state.scope.parameters;
    const count = Number(args[0] ?? 1);
    if (count <= rest.length) state.scope.parameters = [name, ...rest.slice(count)];
    else state.status = 1;
  },
  trap: withOptions('trap', '', (call, { operands }) => {
    const { traps } = call.state.scope;
    const [action = '', ...signals] = operands.length === 1 ? ['-', ...operands] : operands;
    if (operands.length === 0)
      for (const [name, own] of Object.entries(traps)) print(call, `trap -- ${quoteForReading(own)} ${name}\n`);
    for (const signal of signals) {
      const name = signal === '0' ? 'EXIT' : signalName(signal);
      if (/^(ERR|DEBUG|RETURN)$/.test(signal)) noteIgnored(call.context, `trap ${signal}`);
      else if (action === '-') delete traps[name];
      else traps[name] = action;
    }
  }),
  type: (call) => describeCommands(call, call.args, true),
  umask: (call) => {
    if (call.args.length === 0) print(call, '0022\n');
    else if (!/^0*22$/.test(call.args[0]!)) noteIgnored(call.context, `umask ${call.args.join(' ')}`);
  },
  unset: withOptions('unset', 'fv', ({ state: { scope } }, { has, operands }) => {
    for (const name of operands) {
      if (has('f')) delete scope.functions[name];
      else scope.variables[name] = null;
    }
  }),
  // It fails, so that a loop over the options ends.
  getopts: ({ context, state }) => {
    noteIgnored(context, 'getopts');
    state.status = 1;
  },
  ...Object.fromEntries(
    'alias bg disown fg hash history jobs mapfile popd pushd readarray shopt times ulimit unalias'
      .split(' ')
      .map((name) => [name, ({ context }: Call) => noteIgnored(context, name)]),
  ),
};

/** Parses a builtin's options. Returns null after a usage error. */
export function builtinOptions(call: Call, name: string, spec: OptionSpec): ParsedOptions | null {
  const leniency = { note: (line: string) => call.context.write('stderr', line), anyOption: true };
  const parsed = parseOptions(name, call.args, { ...spec, stopAtOperand: true }, leniency);
  if (parsed.ok) return parsed.options;
  fail(call, `${name}: ${parsed.error.message.split('\n')[0]}`, 2);
  return null;
}

function withOptions(
  name: string,
  short: string,
  run: (call: Call, options: ParsedOptions) => void,
): (call: Call) => void {
  return (call) => {
    const options = builtinOptions(call, name, { short });
    if (options) run(call, options);
  };
}

function print({ context, state, streams }: Call, text: string): void {
  writeTo(context, state, streams.stdout, text);
}

export function fail({ context, state, streams }: Call, message: string, status: number): void {
  writeTo(context, state, streams.stderr, `${message}\n`);
  state.status = status;
}

function printVariables(call: Call, prefix: string, variables: ReadonlyMap<string, string | null>): void {
  for (const name of [...variables.keys()].sort()) {
    const value = variables.get(name);
    if (typeof value === 'string') print(call, `${prefix}${name}=${quoteForReading(value)}\n`);
  }
}

function cd(call: Call): void {
  const { context, state } = call;
  const [given] = builtinOptions(call, 'cd', { short: 'LP' })?.operands ?? [];
  const before = context.files.resolve('.');
  const named = given === undefined || given === '-';
  const folder = named ? (variableOf(context, state, given ? 'OLDPWD' : 'HOME') ?? before) : given;
  if (!context.files.isFolder(folder)) return fail(call, `sh: cd: can't cd to ${folder}: No such file or directory`, 2);
  context.enter(context.files.resolve(folder));
  state.scope.variables.OLDPWD = before;
  if (given === '-') print(call, `${folder}\n`);
}

/** The builtins that the table above lacks. */
const OTHER_BUILTINS = ': [ [[ command echo exec exit false kill printf pwd read return test true wait'.split(' ');

const NOT_IN_DASH = /^(\[\[|declare|disown|history|let|mapfile|popd|pushd|readarray|shopt|source)$/;

export function isBuiltin(state: ShellState, name: string): boolean {
  return (Object.hasOwn(BUILTINS, name) || OTHER_BUILTINS.includes(name)) && !(isDash(state) && NOT_IN_DASH.test(name));
}

/** Implements `type` and `command -v`. */
export function describeCommands(call: Call, names: readonly string[], isVerbose: boolean): void {
  const { context, state } = call;
  for (const name of names) {
    const kind = Object.hasOwn(state.scope.functions, name)
      ? 'a function'
      : isBuiltin(state, name)
        ? 'a shell builtin'
        : null;
    const path = kind ? name : pathOfTool(childContext(context, state), name);
    if (path === null) state.status = 127;
    if (isVerbose) print(call, path === null ? `${name}: not found\n` : `${name} is ${kind ?? path}\n`);
    else if (path !== null) print(call, `${path}\n`);
  }
}

function namesIn(args: readonly string[]): string[] {
  return args.filter((word) => !word.startsWith('-')).map((word) => word.split('=')[0]!);
}

/** Performs the `NAME=VALUE` arguments. */
export function assign({ scope }: ShellState, args: readonly string[], exports = false): void {
  for (const word of args) {
    const at = word.indexOf('=');
    if (at > 0) scope.variables[word.slice(0, at)] = word.slice(at + 1);
  }
  if (exports || scope.options.includes('a')) scope.exported = [...new Set([...scope.exported, ...namesIn(args)])];
}

export interface Reader {
  variables: string[];
  /** `-r`: backslashes are ordinary characters. */
  isRaw?: boolean;
}

/** Implements `read`: each name gets one field, and the last gets the rest. Null means end of input. */
export function assignLine(state: ShellState, { variables: names, isRaw }: Reader, line: string | null): void {
  const own = state.prefix.findLast((entry) => entry.startsWith('IFS='))?.slice(4);
  const separator = separators(own ?? state.scope.variables.IFS);
  const text = isRaw ? (line ?? '') : (line ?? '').replace(/\\(.)/g, '$1');
  let rest = separator.test(' ') ? text.trim() : text;
  for (const [i, name] of names.entries()) {
    const gap = i < names.length - 1 ? separator.exec(rest) : null;
    state.scope.variables[name] = gap ? rest.slice(0, gap.index) : rest;
    rest = gap ? rest.slice(gap.index + gap[0].length) : '';
  }
  state.status = line === null ? 1 : 0;
}

function leaveLoop({ context, state, args }: Call, isBreak: boolean): void {
  for (let left = Number(args[0] ?? 1); left > 0; left--) {
    const loop = unwindTo(context, state, 'loop');
    if (!loop) return;
    if (isBreak || left > 1) popFrame(context, state);
    else loop.at = 0;
  }
}

function source({ context, state, args: [path = ''], streams }: Call): void {
  const text = readFile(context, path);
  if (text === null) throw new ShellError(`.: can't open '${path}': ${readError(context, path)}`);
  pushFrame(context, state, 'source', compileScript(context, state.scope.options, text), streams);
}

/** Simplified: the commands run one after the other, and the status is that of the last. */
export function xargs(call: Call, stdin: string): void {
  const long = { 'no-run-if-empty': 'r', null: '0', 'max-args': 'n' };
  const options = builtinOptions(call, 'xargs', { short: '0rn:I:P:', long, unsimulated: '-d= -L= -s= -E= -a=' });
  if (!options) return;
  const command = options.operands.length > 0 ? options.operands : ['echo'];
  const mark = options.value('I');
  const items = options.has('0')
    ? stdin.split('\0').filter(Boolean)
    : (stdin.match(mark ? /\S.*/g : /(?:"[^"]*"|'[^']*'|\\.|\S)+/g) ?? []).map((item) =>
        item.replace(/"([^"]*)"|'([^']*)'|\\(.)/g, '$1$2$3'),
      );
  const size = mark ? 1 : Math.max(1, Number(options.value('n')) || items.length);
  const runs = Math.max(mark || options.has('r') ? 0 : 1, Math.ceil(items.length / size));
  const code = Array.from({ length: runs }, (_, i) =>
    mark
      ? command.map((word) => word.split(mark).join(items[i]!))
      : [...command, ...items.slice(i * size, (i + 1) * size)],
  ).flatMap((words) => compileCommand(words, 'xargs'));
  pushFrame(call.context, call.state, 'subshell', code, { ...call.streams, input: '' });
}

export function isShell(word: string): boolean {
  return /^(\/bin\/|\/usr\/bin\/)?(sh|bash|ash|dash)$/.test(word);
}

export function optionsOfShell(context: ProgramContext, name: string): string {
  if (name.endsWith('bash')) return 'B';
  return isShell(name) && !context.earlier.includes('lenientScripts') && hasDash(context) ? 'D' : '';
}

const NAMED_OPTIONS = { allexport: 'a', errexit: 'e', noglob: 'f', nounset: 'u', pipefail: 'P', xtrace: 'x' };

/** Applies leading arguments such as `-eu`, `+x` and `-o errexit` to the current option letters. */
export function shellOptions(
  context: ProgramContext,
  current: string,
  args: readonly string[],
): { options: string; operands: string[] } {
  const options = new Set(current);
  const operands = [...args];
  for (const { sign, flag } of takeFlags(operands)) {
    const name = flag === 'o' ? (operands.shift() ?? '') : '';
    const letter = ownValue(NAMED_OPTIONS, name) ?? flag;
    if (sign === '+') options.delete(letter);
    else if (/^[acefilsuxBP]$/.test(letter)) options.add(letter);
    else if (letter !== '-login') noteIgnored(context, `the shell option ${`-${flag} ${name}`.trim()}`);
  }
  return { options: [...options].join(''), operands };
}

/** Runs `sh [OPTIONS] -c TEXT`, `sh FILE`, or `sh` with a script on `stdin`, in a frame of its own. */
export function startShell(call: Call, name: string, stdin: string): void {
  const { context, state, streams } = call;
  const { options, operands } = shellOptions(context, optionsOfShell(context, name), call.args);
  const [first, ...rest] = operands;
  const isInline = options.includes('c');
  const text = isInline ? (first ?? '') : first === undefined ? stdin : readFile(context, first);
  if (text === null) return fail(call, `${name}: can't open '${first}': ${readError(context, first!)}`, 2);
  const environment = variablesOf(childContext(context, state));
  const unset = [...variablesOf(context).keys()].map((variable) => [variable, null]);
  const parameters = isInline ? rest : operands;
  const own = { isFirst: becomesFirst(state), execsLast: execsLast(options, text) };
  pushFrame(context, state, 'subshell', compileScript(context, options, text), { ...streams, ...own });
  state.scope = {
    variables: Object.fromEntries([...unset, ...environment]),
    exported: [...environment.keys()],
    parameters: parameters.length > 0 ? parameters : [name],
    functions: {},
    options,
    traps: {},
  };
}

/** Returns the arguments for `sh` that run this file. Null if it is no shell script. */
export function scriptArguments({ files }: ProgramContext, state: ShellState, path: string): string[] | null {
  const text = files.read(path) ?? '';
  const shebang = /^#!\s*\S*?(?:env\s+)?\b(?:ba|a|da)?sh\b[ \t]*(-[a-z]+)?/.exec(text);
  // Without a first line that names a shell, the current one runs the script.
  const shell = shebang?.[0].includes('bash') ? ['-B', '+D'] : shebang || isDash(state) ? [] : ['+D'];
  const options = [...shell, ...(shebang?.[1] ? [shebang[1]] : [])];
  return shebang || !text.startsWith('#!') ? [...options, path] : null;
}
