/** Expands the words of a container's shell: parameters, substitutions, fields and file names. Source: POSIX sh, 2.6. */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { escapePattern, type GlobPattern, globPattern, unescapePattern } from '../../lib/regex/glob.ts';
import { type ArithmeticProblem, evaluateArithmetic } from '../../lib/shell/arithmetic.ts';
import { finishNow } from '../../lib/text-tools/tool.ts';
import { noteIgnored } from './command.ts';
import { listFolder } from './file-commands.ts';
import { isDash, ShellError, type ShellState, topFrame, variableOf } from './shell-state.ts';
import type { Word, WordPart } from './shell-words.ts';

/** A field, and the same text as a pattern in which the quoted characters are escaped. */
interface Field {
  text: string;
  pattern: string;
}

/** Expands a word into any number of arguments. */
export function expandWord(context: ProgramContext, state: ShellState, word: Word): string[] {
  const alternatives = state.scope.options.includes('B') && expandBraces(word);
  if (alternatives) return alternatives.flatMap((each) => expandWord(context, state, each));
  const fields: Field[] = [];
  let isOpen = false;
  const add = (text: string, quoted: boolean): void => {
    if (!isOpen) fields.push({ text: '', pattern: '' });
    isOpen = true;
    fields.at(-1)!.text += text;
    fields.at(-1)!.pattern += quoted ? escapePattern(text) : text;
  };
  for (const part of word) {
    const isList = part.kind === 'parameter' && part.name === '@' && part.operator === '' && part.quoted;
    const value = isList ? '' : partValue(context, state, part, part === word[0]);
    const isWhole = part.quoted || part.kind === 'text';
    const separator = isWhole ? null : separators(state.scope.variables.IFS);
    const pieces = isList ? state.scope.parameters.slice(1) : separator ? value.split(separator) : [value];
    for (const [i, piece] of pieces.entries()) {
      if (i > 0) isOpen = false;
      if (piece !== '' || part.quoted || (i < pieces.length - 1 && !separator?.source.endsWith('+')))
        add(piece, part.quoted);
    }
  }
  return fields.flatMap(({ text, pattern }) => {
    const paths = hasWildcard(pattern) && !state.scope.options.includes('f') ? matchingPaths(context, pattern) : [];
    return paths.length > 0 ? paths : [text];
  });
}

/** Expands bash's first `{a,b}` or `{1..5}` in a word. Returns null if there is none. */
function expandBraces(word: Word): Word[] | null {
  for (const [at, part] of word.entries()) {
    if (part.kind !== 'text' || part.quoted) continue;
    const [whole, from = '', to = '', list] = /\{(?:(\d{1,5})\.\.(\d{1,5})|([^{},]*,[^{}]*))\}/.exec(part.text) ?? [];
    if (whole === undefined) continue;
    const distance = Number(to) - Number(from);
    const items =
      list?.split(',') ??
      Array.from({ length: Math.abs(distance) + 1 }, (_, i) =>
        String(Number(from) + i * Math.sign(distance)).padStart(/^0./.test(from) ? from.length : 0, '0'),
      );
    return items.map((item) => word.with(at, { ...part, text: part.text.replace(whole, () => item) }));
  }
  return null;
}

/** Expands a word into one string, as for an assignment or a redirection. */
export function expandText(context: ProgramContext, state: ShellState, word: Word): string {
  return word.map((part) => partValue(context, state, part, part === word[0])).join('');
}

/** Expands a word into a pattern, in which quoted characters match only themselves. */
export function expandPattern(context: ProgramContext, state: ShellState, word: Word): string {
  return word.map((part) => (part.quoted ? escapePattern : String)(partValue(context, state, part, false))).join('');
}

/** Matches a separator of `$IFS`. Only white space separates in runs. */
export function separators(ifs: string | null | undefined): RegExp {
  const characters = ifs ?? ' \t\n';
  return new RegExp(`[${characters.replace(/[\\\]^-]/g, '\\$&')}]${/\s/.test(characters) ? '+' : ''}`);
}

function partValue(context: ProgramContext, state: ShellState, part: WordPart, isFirst: boolean): string {
  switch (part.kind) {
    case 'text':
      if (!isFirst || part.quoted) return part.text;
      return part.text.replace(/^~(?=\/|$)/, () => variableOf(context, state, 'HOME') ?? '~');
    case 'command':
      return (topFrame(state).buffers[part.slot] ?? '').replace(/\n+$/, '');
    case 'arithmetic':
      return String(calculate(context, state, expandText(context, state, part.expression)));
    case 'unsimulated':
      noteIgnored(context, part.what);
      state.lacksOutput = true;
      return '';
    case 'parameter':
      return parameterValue(context, state, part);
  }
}

export function calculate(context: ProgramContext, state: ShellState, expression: string): bigint {
  // This shell has no arrays.
  const scalar = (name: string, subscript: string | null): string =>
    subscript === null ? name : failArithmetic('syntax');
  return finishNow(
    evaluateArithmetic(expression, {
      get: (name, subscript) => variableOf(context, state, scalar(name, subscript)) ?? '',
      set: (name, subscript, value) => void (state.scope.variables[scalar(name, subscript)] = value),
      // Simplified: the operand may be the output of a command that is not simulated, so the script goes on.
      excusesOperand() {
        if (context.earlier.includes('lenientDefaults')) return true;
        if (state.lacksOutput)
          context.log(
            'stderr',
            'swarmscope: a missing operand counts as 0, because a command before it was not simulated.',
          );
        return state.lacksOutput === true;
      },
      fail: failArithmetic,
    }),
  );
}

function failArithmetic(problem: ArithmeticProblem): never {
  const messages: Partial<Record<ArithmeticProblem, string>> = {
    division: 'divide by zero',
    exponent: 'exponent less than 0',
    recursion: 'expression recursion loop detected',
  };
  throw new ShellError(messages[problem] ?? 'arithmetic syntax error');
}

/** Simplified: `$!` is the first for a server and the second for any other background command, and `$$` is 1 in every shell. */
export const JOB_PID = '8';
export const BACKGROUND_PID = '7';

function lookUp(context: ProgramContext, state: ShellState, name: string): string | null {
  const { parameters, options } = state.scope;
  if (/^\d+$/.test(name)) return parameters[Number(name)] ?? null;
  if (name === '@' || name === '*') return parameters.slice(1).join(' ');
  if (name === '#') return String(parameters.length - 1);
  if (name === '?') return String(state.status);
  if (name === '$') return '1';
  if (name === '!') return state.job?.isLatest ? JOB_PID : BACKGROUND_PID;
  return name === '-' ? options : variableOf(context, state, name);
}

function parameterValue(context: ProgramContext, state: ShellState, part: WordPart & { kind: 'parameter' }): string {
  const { name, operator, operand, second } = part;
  if (isDash(state) && /^(:|\/\/?)$/.test(operator)) throw new ShellError('Bad substitution');
  const found = lookUp(context, state, name);
  const value = found ?? '';
  const isMissing = operator.startsWith(':') ? value === '' : found === null;
  const text = (): string => expandText(context, state, operand);
  switch (operator.replace(/^:(?=.)/, '')) {
    case '':
      if (isMissing && state.scope.options.includes('u')) throw new ShellError(`${name}: parameter not set`);
      return value;
    case 'length':
      return String(value.length);
    case '-':
      return isMissing ? text() : value;
    case '+':
      return isMissing ? '' : text();
    case '=':
      if (isMissing) state.scope.variables[name] = text();
      return lookUp(context, state, name) ?? '';
    case '?':
      if (isMissing) throw new ShellError(`${name}: ${text() || 'parameter not set or null'}`);
      return value;
    case ':': {
      const numberOf = (word: Word): number => Number(calculate(context, state, expandText(context, state, word)));
      return value.slice(numberOf(operand)).slice(0, second && numberOf(second));
    }
    case '/':
    case '//': {
      const pattern = globPattern(expandPattern(context, state, operand));
      return replaced(value, pattern, expandText(context, state, second ?? []), operator === '//');
    }
    default:
      return globPattern(expandPattern(context, state, operand)).trim(value, operator);
  }
}

function replaced(value: string, pattern: GlobPattern, replacement: string, isGlobal: boolean): string {
  let [result, from] = ['', 0];
  for (let match = pattern.find(value, 0); match && match.end > match.index; match = pattern.find(value, from)) {
    result += value.slice(from, match.index) + replacement;
    from = match.end;
    if (!isGlobal) break;
  }
  return result + value.slice(from);
}

function hasWildcard(pattern: string): boolean {
  return /[*?]|\[.+\]/.test(pattern.replace(/\\./gs, '_'));
}

/** Returns the existing paths that match, sorted. A wildcard does not match a leading dot. */
function matchingPaths(context: ProgramContext, pattern: string): string[] {
  const segments = pattern.split('/');
  let paths = [''];
  for (const [i, segment] of segments.entries()) {
    const slash = i < segments.length - 1 ? '/' : '';
    const glob = globPattern(segment);
    paths = paths.flatMap((folder) => {
      if (/^\.{0,2}$/.test(segment)) return context.files.isFolder(folder || '.') ? [folder + segment + slash] : [];
      const plain = unescapePattern(segment);
      if (slash && !hasWildcard(segment)) return [folder + plain + slash];
      return (listFolder(context, folder || '.') ?? [])
        .filter((name) => glob.matches(name) && (!name.startsWith('.') || plain.startsWith('.')))
        .map((name) => folder + name + slash);
    });
  }
  return paths;
}
