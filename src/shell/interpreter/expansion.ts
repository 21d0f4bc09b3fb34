/**
 * Expands words to arguments in bash's order: braces, tilde, parameters, commands and arithmetic, word splitting, file
 * names. A word first becomes fragments (`fields.ts`): pieces of text that record whether they were quoted, because
 * only unquoted expansions are split. `unbash` is the parser that supplies the words.
 * Source: bash(1), EXPANSION.
 */

import type {
  ArithmeticExpression,
  DoubleQuotedChild,
  ParsedScript,
  ProcessSubstitutionPart,
  Word,
  WordPart,
} from 'unbash';
import { parse } from 'unbash';
import { hasWildcard } from '../../lib/regex/glob.ts';
import { evaluateArithmetic } from '../../lib/shell/arithmetic.ts';
import { finishLater } from '../../lib/text-tools/tool.ts';
import { matchFiles } from '../os/glob.ts';
import type { FileSystem } from '../process.ts';
import { arithmeticMessage, type ExpressionScope, writeOut } from './arithmetic.ts';
import { expandBraces } from './braces.ts';
import { type Field, type Fragment, patternOf, splitFields, textOf } from './fields.ts';
import type { Descriptor } from './io.ts';
import { elementOf, expandParameter, type ParameterScope, type ParameterUse, setElement } from './parameters.ts';
import type { ShellState } from './shell-state.ts';
import { parameterValue, type ShellInfo } from './special-variables.ts';

/** Aborts the command being expanded, as in `bash: x: unbound variable`. Only the interpreter catches it. */
export class ExpansionError extends Error {
  override name = 'ExpansionError';
}

/** The shell's services that expansion uses. */
export interface ExpansionScope {
  state: ShellState;
  files: FileSystem;
  info: ShellInfo;
  /** Runs `$(...)` and returns what it wrote. */
  substitute(script: ParsedScript): Promise<string>;
  /** Starts `<(...)` or `>(...)` and returns the path of its stream. */
  startProcess(part: ProcessSubstitutionPart): Promise<string>;
  /** Starts it as a stream, for a redirection. */
  openProcess(part: ProcessSubstitutionPart): Descriptor;
  fail(message: string): never;
}

/** The size limit for an expanded string. */
const MAX_TEXT = 16 * 1024 * 1024;

function checkSize(text: string, scope: ExpansionScope): string {
  return text.length <= MAX_TEXT ? text : scope.fail('xrealloc: cannot allocate memory');
}

/** The arguments that words expand to. */
export async function expandWords(words: readonly Word[], scope: ExpansionScope): Promise<string[]> {
  const result: string[] = [];
  for (const word of words) {
    // Most words are plain.
    if (!word.parts && !word.text.startsWith('~')) {
      result.push(word.value);
      continue;
    }
    const braces = expandBraces(word);
    if (!braces) return scope.fail(`brace expansion: cannot allocate memory for ${word.text.slice(0, 40)}`);
    for (const single of braces) {
      const fields = splitFields(await fragmentsOf(single, scope), scope.state.get('IFS') ?? ' \t\n');
      for (const field of fields) {
        checkSize(field.text, scope);
        for (const name of expandFileNames(field, scope)) result.push(name);
      }
    }
  }
  return result;
}

/** Expands a word without splitting or globbing, for assignments, redirection targets and the word of `case`. */
export async function expandText(word: Word, scope: ExpansionScope): Promise<string> {
  return checkSize(textOf(await fragmentsOf(word, scope)), scope);
}

/** The value of an assignment: as `expandText`, with `~` also after colons. */
export async function expandValue(word: Word, scope: ExpansionScope): Promise<string> {
  const fragments = await fragmentsOf(word, scope);
  const home = scope.state.get('HOME') ?? '/';
  const expanded = fragments.map((part) =>
    part.kind === 'plain' ? { ...part, text: part.text.replace(/(:)~(?=\/|:|$)/g, `$1${home}`) } : part,
  );
  return checkSize(textOf(expanded), scope);
}

/** A pattern for `case`, `[[ == ]]`, `${x#...}`: quoted parts lose their wildcards. */
export async function expandPattern(word: Word, scope: ExpansionScope): Promise<string> {
  return patternOf(await fragmentsOf(word, scope));
}

/** Expands the pattern of `${x#pattern}`. Parses it again if it has a form like `@(a|b)`, unseen by the parser. */
function expandOperand(word: Word, scope: ExpansionScope): Promise<string> {
  if (!/[?*+@!]\(/.test(word.text)) return expandPattern(word, scope);
  const command = parse(`_ ${word.text}`).commands[0]?.command;
  const [first, second] = command?.type === 'Command' ? command.args : [];
  return expandPattern(first?.type === 'Word' && !second ? first : word, scope);
}

/** Text of parts as within double quotes: here documents. */
export async function expandQuoted(parts: readonly WordPart[], scope: ExpansionScope): Promise<string> {
  return textOf(await quotedFragments(parts as readonly DoubleQuotedChild[], scope));
}

/** Value of an arithmetic expression in the shell's variables. */
export async function expandArithmetic(expression: ArithmeticExpression, scope: ExpansionScope): Promise<bigint> {
  return arithmeticValue(await writeOut(expression, arithmeticScope(scope)), scope);
}

/** Value of a text as an arithmetic expression. */
export function arithmeticValue(text: string, scope: ExpansionScope): Promise<bigint> {
  return finishLater(evaluateArithmetic(text, arithmeticScope(scope)));
}

/** Creates the scope for parameter expansion. */
export function parameterScope(scope: ExpansionScope): ParameterScope {
  return {
    state: scope.state,
    info: scope.info,
    fragments: (word) => fragmentsOf(word, scope),
    pattern: (word) => expandOperand(word, scope),
    arithmetic: (text) => arithmeticValue(text, scope),
    fail: scope.fail,
  };
}

function parameterFragments(use: ParameterUse, isQuoted: boolean, scope: ExpansionScope): Promise<Fragment[]> {
  return expandParameter(use, isQuoted, parameterScope(scope));
}

function arithmeticScope(scope: ExpansionScope): ExpressionScope {
  return {
    get: async (name, subscript) => {
      const value =
        subscript === null
          ? parameterValue(name, scope.state, scope.info)
          : await elementOf(name, subscript, parameterScope(scope));
      if (value === undefined && scope.state.options.nounset) return scope.fail(`${name}: unbound variable`);
      return value;
    },
    set: async (name, subscript, value) => {
      const done =
        subscript === null
          ? scope.state.set(name, value)
          : await setElement(name, subscript, value, parameterScope(scope));
      if (!done) scope.fail(`${name}: readonly variable`);
    },
    substitute: scope.substitute,
    expand: async (parts) => textOf(await arithmeticFragments(parts, scope)),
    fail: (problem, token) => scope.fail(arithmeticMessage(problem, token)),
  };
}

/** Quotes are ignored inside an arithmetic expression. */
async function arithmeticFragments(parts: readonly WordPart[], scope: ExpansionScope): Promise<Fragment[]> {
  const fragments: Fragment[] = [];
  for (const part of parts) {
    if (part.type === 'Glob' || part.type === 'BraceExpansion' || part.type === 'ExtendedGlob')
      fragments.push({ kind: 'plain', text: part.text });
    else fragments.push(...(await fragmentsOfPart(part, scope)));
  }
  return fragments;
}

// --- parts --------------------------------------------------------------------------------------------------------

/** Expands a word to fragments, without brace expansion. */
export async function fragmentsOf(word: Word, scope: ExpansionScope): Promise<Fragment[]> {
  if (!word.parts) return withTilde(word.text, word.value, scope.state);
  const fragments: Fragment[] = [];
  for (const [index, part] of word.parts.entries()) {
    if (part.type === 'Literal' && index === 0) fragments.push(...withTilde(part.text, part.value, scope.state));
    else fragments.push(...(await fragmentsOfPart(part, scope)));
  }
  return fragments;
}

/** `~`, `~/x`, `~+`, `~-` and `~root`, only where the source really begins with an unquoted tilde. */
function withTilde(source: string, value: string, state: ShellState): Fragment[] {
  const found = /^~(\+|-|root|docker)?(?=\/|:|$)/.exec(source);
  const home =
    found &&
    { '+': state.cwd, '-': state.get('OLDPWD'), root: '/root', docker: '/home/docker', '': state.get('HOME') ?? '/' }[
      found[1] ?? ''
    ];
  // A backslash in the source escapes the next character.
  if (!found || home === undefined || home === null) return literalFragments(source, value);
  return [
    { kind: 'quoted', text: home },
    { kind: 'plain', text: value.slice(found[0].length) },
  ];
}

/** Escaped characters count as quoted. */
function literalFragments(source: string, value: string): Fragment[] {
  return [{ kind: value !== source && source.includes('\\') ? 'quoted' : 'plain', text: value }];
}

async function fragmentsOfPart(part: WordPart, scope: ExpansionScope): Promise<Fragment[]> {
  switch (part.type) {
    case 'Literal':
      return literalFragments(part.text, part.value);
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return [{ kind: 'empty' }, { kind: 'quoted', text: part.value }];
    case 'DoubleQuoted':
    case 'LocaleString':
      return quotedDouble(part.parts, scope);
    case 'Glob':
      return [
        {
          kind: 'pattern',
          text: part.kind === 'bracket' ? await bracketText(part.parts, part.text, scope) : part.text,
        },
      ];
    case 'ExtendedGlob':
      return [{ kind: 'pattern', text: await extendedText(part.operator, part.pattern, part.parts, scope) }];
    case 'BraceExpansion':
      return [{ kind: 'plain', text: part.text }];
    case 'ProcessSubstitution':
      return [{ kind: 'quoted', text: await scope.startProcess(part) }];
    case 'SimpleExpansion':
      return parameterFragments({ name: part.text.slice(1) }, false, scope);
    case 'ParameterExpansion':
      return parameterFragments({ name: part.parameter, part }, false, scope);
    default:
      return [{ kind: 'split', text: await expansionText(part, scope) }];
  }
}

/** `[a$x]`: expansions within a set. */
async function bracketText(parts: readonly WordPart[], text: string, scope: ExpansionScope): Promise<string> {
  if (!/[$`"']/.test(text)) return text;
  let inside = '';
  for (const part of parts) inside += patternOf(await fragmentsOfPart(part, scope));
  return `[${inside}]`;
}

async function extendedText(
  operator: string,
  pattern: string,
  parts: readonly WordPart[] | undefined,
  scope: ExpansionScope,
): Promise<string> {
  if (!parts || !/[$`"'\\]/.test(pattern)) return `${operator}(${pattern})`;
  let inside = '';
  for (const part of parts)
    inside += part.type === 'Literal' ? part.text : patternOf(await fragmentsOfPart(part, scope));
  return `${operator}(${inside})`;
}

/** `""` is an argument without text, but `"$@"` without parameters is no argument at all. */
async function quotedDouble(parts: readonly DoubleQuotedChild[], scope: ExpansionScope): Promise<Fragment[]> {
  const fragments = await quotedFragments(parts, scope);
  // Matches `$@`, `${@...}`, `${a[@]...}` and `${!a[@]}`.
  const isOnlyList = parts.length === 1 && /^\$(@|\{@[:}]|\{!?\w+\[@\]|\{@)/.test(parts[0]!.text);
  return isOnlyList && fragments.length === 0 ? [] : [{ kind: 'empty' }, ...fragments];
}

async function quotedFragments(parts: readonly DoubleQuotedChild[], scope: ExpansionScope): Promise<Fragment[]> {
  const fragments: Fragment[] = [];
  for (const part of parts) {
    if (part.type === 'Literal') fragments.push({ kind: 'quoted', text: part.value });
    else if (part.type === 'SimpleExpansion')
      fragments.push(...(await parameterFragments({ name: part.text.slice(1) }, true, scope)));
    else if (part.type === 'ParameterExpansion')
      fragments.push(...(await parameterFragments({ name: part.parameter, part }, true, scope)));
    else fragments.push({ kind: 'quoted', text: await expansionText(part, scope) });
  }
  return fragments;
}

async function expansionText(part: WordPart, scope: ExpansionScope): Promise<string> {
  switch (part.type) {
    case 'CommandExpansion':
      return part.script ? withoutTrailingNewlines(await scope.substitute(part.script)) : '';
    case 'ArithmeticExpansion':
      return part.expression ? String(await expandArithmetic(part.expression, scope)) : '0';
    default:
      return scope.fail('bad substitution');
  }
}

function withoutTrailingNewlines(text: string): string {
  let end = text.length;
  while (end > 0 && text[end - 1] === '\n') end--;
  return text.slice(0, end);
}

// --- file names ---------------------------------------------------------------------------------------------------

/** A pattern stands for the files it matches, or for itself if it matches none. */
function expandFileNames(field: Field, { state, files, fail }: ExpansionScope): string[] {
  if (!hasWildcard(field.pattern) || state.options.noglob) return [field.text];
  const { shopt } = state;
  const found = matchFiles(files, state.cwd, field.pattern, {
    dotglob: shopt.has('dotglob'),
    globstar: shopt.has('globstar'),
    nocaseglob: shopt.has('nocaseglob'),
  });
  if (found.length > 0) return found;
  if (shopt.has('failglob')) return fail(`no match: ${field.text}`);
  return shopt.has('nullglob') ? [] : [field.text];
}
