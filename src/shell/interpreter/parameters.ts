/**
 * Expands `$x` and `${...}`: resolves a variable, array or positional parameter, applies the operation, and returns
 * fragments (text marked as quoted or still to be split, see `fields.ts`). An operation on a list, as in `${a[@]%.*}`,
 * is applied to each value.
 * Source: bash(1), Parameter Expansion.
 */

import type { ParameterExpansionPart, ParameterOperation, Word } from 'unbash';
import { type GlobPattern, globPattern } from '../../lib/regex/glob.ts';
import { quoteForReading } from '../../lib/text/quoting.ts';
import { type Fragment, separated, textOf } from './fields.ts';
import type { ShellState } from './shell-state.ts';
import { arrayOf, joined, parameterValue, type ShellInfo } from './special-variables.ts';
import { createVariable, keysOf, nextIndex, type Variable, valuesOf } from './variables.ts';

/** The shell's services that parameter expansion uses, including the expansion of nested words. */
export interface ParameterScope {
  state: ShellState;
  info: ShellInfo;
  fragments(word: Word): Promise<Fragment[]>;
  pattern(word: Word): Promise<string>;
  arithmetic(text: string): Promise<bigint>;
  fail(message: string): never;
}

/** `$name` or, with a part, `${...}`. */
export interface ParameterUse {
  name: string;
  part?: ParameterExpansionPart;
}

/** A parameter's value: unset, one string or a list. */
interface ResolvedParameter {
  /** The name to use in error messages. */
  label: string;
  values: string[];
  list?: '@' | '*';
  /** The setter for `:=`. */
  assign?: (value: string) => Promise<boolean>;
  /** Subscripts of the values, where it is an array. */
  keys?: string[];
  /** The variable behind it, if there is one. */
  variable?: Variable | null;
}

/** Expands a parameter to fragments. */
export async function expandParameter(
  use: ParameterUse,
  isQuoted: boolean,
  scope: ParameterScope,
): Promise<Fragment[]> {
  const { part } = use;
  if (!part) return plainFragments(use.name, isQuoted, scope);
  const { operation } = part;
  if (operation?.type === 'Names')
    return listFragments(namesWith(part.parameter, scope.state), operation.operator, isQuoted, scope);
  const index = part.index?.text;
  if (part.prefix === '!' && (index === '@' || index === '*'))
    return listFragments(keysAt(part.parameter, scope), index, isQuoted, scope);
  const resolved =
    part.prefix === '!' ? await indirect(part, scope) : await resolveParameter(part.parameter, part.index, scope);
  if (part.prefix === '#') return single(await lengthOf(resolved, scope), isQuoted);
  if (operation?.type === 'Default') return expandDefault(resolved, operation, isQuoted, scope);
  if (resolved.values.length === 0 && !resolved.list && scope.state.options.nounset)
    return scope.fail(`${resolved.label}: unbound variable`);
  if (!operation) return fragmentsOfParameter(resolved, resolved.values, isQuoted, scope);
  return fragmentsOfParameter(resolved, await operate(resolved, operation, part, scope), isQuoted, scope);
}

/** Expands a plain `$name`. */
function plainFragments(name: string, isQuoted: boolean, scope: ParameterScope): Fragment[] {
  if (name === '@' || name === '*') return listFragments(scope.state.parameters, name, isQuoted, scope);
  const value = parameterValue(name, scope.state, scope.info);
  if (value === undefined && scope.state.options.nounset)
    return scope.fail(`${/^\d+$/.test(name) ? `$${name}` : name}: unbound variable`);
  return single(value ?? '', isQuoted);
}

function single(text: string, isQuoted: boolean): Fragment[] {
  return [{ kind: isQuoted ? 'quoted' : 'split', text }];
}

function listFragments(
  values: readonly string[],
  list: '@' | '*',
  isQuoted: boolean,
  { state }: ParameterScope,
): Fragment[] {
  if (isQuoted) return list === '@' ? separated(values, 'quoted') : [{ kind: 'quoted', text: joined(values, state) }];
  return separated(values, 'split');
}

function fragmentsOfParameter(
  resolved: ResolvedParameter,
  values: readonly string[],
  isQuoted: boolean,
  scope: ParameterScope,
): Fragment[] {
  return resolved.list ? listFragments(values, resolved.list, isQuoted, scope) : single(values[0] ?? '', isQuoted);
}

// --- resolving ----------------------------------------------------------------------------------------------------

async function resolveParameter(
  name: string,
  index: Word | undefined,
  scope: ParameterScope,
): Promise<ResolvedParameter> {
  const subscript =
    index && (index.text === '@' || index.text === '*' ? index.text : textOf(await scope.fragments(index)));
  return resolveSubscript(name, subscript, scope);
}

async function resolveSubscript(
  name: string,
  subscript: string | undefined,
  scope: ParameterScope,
): Promise<ResolvedParameter> {
  const { state } = scope;
  if (name === '@' || name === '*') return { label: name, values: state.parameters, list: name };
  if (subscript === undefined) {
    const value = parameterValue(name, state, scope.info);
    return {
      label: name,
      values: value === undefined ? [] : [value],
      assign: async (text) => state.set(name, text),
      variable: state.variable(name) ?? null,
    };
  }
  const variable = arrayVariable(name, state);
  if (subscript === '@' || subscript === '*')
    return {
      label: `${name}[${subscript}]`,
      values: variable ? valuesOf(variable) : [],
      list: subscript,
      keys: variable ? keysOf(variable) : [],
      variable,
    };
  const key = await keyFor(variable, name, subscript, scope);
  const value = elementAt(variable, key);
  return {
    label: `${name}[${subscript}]`,
    values: value === undefined ? [] : [value],
    assign: async (text) => state.setElement(name, key, text),
    variable,
  };
}

/** Returns a variable as an array, including the shell's special arrays. */
function arrayVariable(name: string, state: ShellState): Variable | null {
  const variable = state.variable(name);
  if (variable) return variable;
  const special = arrayOf(name, state);
  if (!special) return null;
  return { ...createVariable(), elements: new Map(special.map((value, index) => [String(index), value])) };
}

export function elementAt(variable: Variable | null | undefined, key: string): string | undefined {
  if (!variable) return undefined;
  return variable.elements ? variable.elements.get(key) : key === '0' ? variable.value : undefined;
}

/** The subscript as a key: a text for an associative array, else a number, counted from the end if it is negative. */
export async function keyFor(
  variable: Variable | null | undefined,
  name: string,
  subscript: string,
  scope: Pick<ParameterScope, 'arithmetic' | 'fail'>,
): Promise<string> {
  if (variable?.isAssociative) return subscript;
  const index = Number(await scope.arithmetic(subscript));
  if (index >= 0) return String(index);
  const fromEnd = (variable ? (variable.elements ? nextIndex(variable) : 1) : 0) + index;
  return fromEnd < 0 ? scope.fail(`${name}: bad array subscript`) : String(fromEnd);
}

/** Reads `name[subscript]`, for arithmetic and `[[ -v ]]`. */
export async function elementOf(name: string, subscript: string, scope: ParameterScope): Promise<string | undefined> {
  const variable = arrayVariable(name, scope.state);
  return elementAt(variable, await keyFor(variable, name, subscript, scope));
}

/** `name[subscript]=value`; false if it is read-only. */
export async function setElement(
  name: string,
  subscript: string,
  value: string,
  scope: ParameterScope,
): Promise<boolean> {
  return scope.state.setElement(name, await keyFor(scope.state.variable(name), name, subscript, scope), value);
}

/** `${!name}`: indirect expansion. */
async function indirect(part: ParameterExpansionPart, scope: ParameterScope): Promise<ResolvedParameter> {
  const reference = scope.state.variables.get(part.parameter);
  if (reference?.isReference)
    return { label: part.parameter, values: reference.value === undefined ? [] : [reference.value] };
  const resolved = await resolveParameter(part.parameter, part.index, scope);
  const [name] = resolved.values;
  if (name === undefined || name === '') return scope.fail(`${part.parameter}: invalid indirect expansion`);
  const found = /^(\w+|[@*#?$!-])(?:\[([\s\S]+)\])?$/.exec(name);
  if (!found) return scope.fail(`${name}: invalid variable name`);
  return resolveSubscript(found[1]!, found[2], scope);
}

function keysAt(name: string, { state }: ParameterScope): string[] {
  const variable = arrayVariable(name, state);
  return variable ? keysOf(variable) : [];
}

function namesWith(prefix: string, state: ShellState): string[] {
  return [...state.variables.keys()].filter((name) => name.startsWith(prefix)).sort();
}

async function lengthOf(resolved: ResolvedParameter, scope: ParameterScope): Promise<string> {
  if (resolved.list) return String(resolved.values.length);
  const [value] = resolved.values;
  if (value === undefined && scope.state.options.nounset) return scope.fail(`${resolved.label}: unbound variable`);
  return String([...(value ?? '')].length);
}

// --- operations ---------------------------------------------------------------------------------------------------

/** `${x-word}`, `${x+word}`, `${x=word}` and `${x?word}`. With a colon, an empty value counts as unset, too. */
async function expandDefault(
  resolved: ResolvedParameter,
  { operator, operand }: Extract<ParameterOperation, { type: 'Default' }>,
  isQuoted: boolean,
  scope: ParameterScope,
): Promise<Fragment[]> {
  const { values, list } = resolved;
  const isEmpty = (values.length === 1 || list === '*') && values.every((value) => value === '');
  const isMissing = values.length === 0 || (operator.startsWith(':') && isEmpty);
  const unchanged = (): Fragment[] => fragmentsOfParameter(resolved, resolved.values, isQuoted, scope);
  switch (operator.at(-1)) {
    case '+':
      return isMissing ? single('', isQuoted) : inserted(await scope.fragments(operand), isQuoted);
    case '-':
      return isMissing ? inserted(await scope.fragments(operand), isQuoted) : unchanged();
    case '=': {
      if (!isMissing) return unchanged();
      const text = textOf(await scope.fragments(operand));
      if (!resolved.assign) return scope.fail(`$${resolved.label}: cannot assign in this way`);
      if (!(await resolved.assign(text))) return scope.fail(`${resolved.label}: readonly variable`);
      return single(text, isQuoted);
    }
    default: {
      if (!isMissing) return unchanged();
      const reason = textOf(await scope.fragments(operand));
      return scope.fail(
        `${resolved.label}: ${reason === '' ? (operator === '?' ? 'parameter not set' : 'parameter null or not set') : reason}`,
      );
    }
  }
}

/** Adjusts a default or alternative word. Inside quotes it is quoted, and otherwise its unquoted parts are split. */
function inserted(fragments: Fragment[], isQuoted: boolean): Fragment[] {
  if (isQuoted)
    return fragments.map((part) =>
      'text' in part ? { kind: 'quoted', text: part.kind === 'pattern' ? textOf([part]) : part.text } : part,
    );
  return fragments.map((part) => (part.kind === 'plain' ? { kind: 'split', text: part.text } : part));
}

async function operate(
  resolved: ResolvedParameter,
  operation: Exclude<ParameterOperation, { type: 'Default' }>,
  part: ParameterExpansionPart,
  scope: ParameterScope,
): Promise<string[]> {
  const { values } = resolved;
  const ignoreCase = scope.state.shopt.has('nocasematch');
  switch (operation.type) {
    case 'Remove': {
      const pattern = globPattern(await scope.pattern(operation.operand));
      return values.map((value) => pattern.trim(value, operation.operator));
    }
    case 'Replace': {
      const source = await scope.pattern(operation.pattern);
      const pattern = globPattern(source, ignoreCase);
      const replacement = await scope.fragments(operation.replacement);
      return values.map((value) =>
        replaceMatch(value, operation.operator, source === '' ? null : pattern, replacement),
      );
    }
    case 'Slice':
      return sliceOf(resolved, operation, scope);
    case 'CaseModification': {
      const pattern =
        operation.operand && operation.operand.text !== '' ? globPattern(await scope.pattern(operation.operand)) : null;
      return values.map((value) => changeCase(value, operation.operator, pattern));
    }
    case 'Transform':
      return transform(resolved, operation.operand.text, part, scope);
    default:
      if (operation.type === 'Unknown' && /^~~?$/.test(operation.operator))
        return values.map((value) => changeCase(value, operation.operator, null));
      return scope.fail(`${part.text}: bad substitution`);
  }
}

/** An unquoted `&` in the replacement stands for the match. */
function replaceMatch(
  value: string,
  operator: string,
  pattern: GlobPattern | null,
  replacement: readonly Fragment[],
): string {
  const replacementFor = (found: string): string =>
    textOf(
      replacement.map((part) =>
        (part.kind === 'plain' || part.kind === 'split') && part.text.includes('&')
          ? { ...part, text: part.text.replace(/\\&|&/g, (match) => (match === '&' ? found : '&')) }
          : part,
      ),
    );
  if (operator === '/#') {
    const end = pattern ? pattern.prefix(value, 'longest') : 0;
    return end === null ? value : replacementFor(value.slice(0, end)) + value.slice(end);
  }
  if (operator === '/%') {
    const length = pattern ? pattern.suffix(value, 'longest') : 0;
    return length === null
      ? value
      : value.slice(0, value.length - length) + replacementFor(value.slice(value.length - length));
  }
  if (!pattern) return value;
  let result = '';
  let from = 0;
  while (from <= value.length) {
    const match = pattern.find(value, from);
    if (!match || (match.index === value.length && value !== '')) break;
    result += value.slice(from, match.index) + replacementFor(match.groups[0]!);
    from = match.end;
    if (match.end === match.index) result += value.slice(from, ++from);
    if (operator === '/' || value === '') break;
  }
  return result + value.slice(from);
}

/** `${x:offset:length}` of a string, of the positional parameters, or of an array. */
async function sliceOf(
  resolved: ResolvedParameter,
  operation: Extract<ParameterOperation, { type: 'Slice' }>,
  scope: ParameterScope,
): Promise<string[]> {
  const offset = Number(await scope.arithmetic(textOf(await scope.fragments(operation.offset))));
  const length = operation.length
    ? Number(await scope.arithmetic(textOf(await scope.fragments(operation.length))))
    : undefined;
  if (!resolved.list) return resolved.values.map((value) => sliceText(value, offset, length, resolved.label, scope));
  if (length !== undefined && length < 0) return scope.fail(`${length}: substring expression < 0`);
  if (!resolved.keys) {
    // Positions count from `$0` on.
    const all = [scope.state.name, ...resolved.values];
    const start = offset < 0 ? all.length + offset : offset;
    return start < 0 ? [] : all.slice(start, length === undefined ? undefined : start + length);
  }
  if (resolved.variable?.isAssociative)
    return resolved.values.slice(
      Math.max(0, offset - 1),
      length === undefined ? undefined : Math.max(0, offset - 1) + length,
    );
  // An indexed array may have gaps, so the offset is a subscript, not a position.
  const start = offset < 0 ? Number(resolved.keys.at(-1) ?? -1) + 1 + offset : offset;
  if (start < 0) return [];
  const first = resolved.keys.findIndex((key) => Number(key) >= start);
  return first < 0 ? [] : resolved.values.slice(first, length === undefined ? undefined : first + length);
}

function sliceText(
  value: string,
  offset: number,
  length: number | undefined,
  label: string,
  scope: ParameterScope,
): string {
  const chars = [...value];
  const start = offset < 0 ? chars.length + offset : offset;
  if (start < 0 || start > chars.length) return '';
  const end = length === undefined ? chars.length : length < 0 ? chars.length + length : start + length;
  if (end < start) return scope.fail(`${label}: ${length}: substring expression < 0`);
  return chars.slice(start, end).join('');
}

/** `^` is upper case, `,` lower case and `~` toggles. Doubled, it applies to every character, not only the first. */
function changeCase(value: string, operator: string, pattern: GlobPattern | null): string {
  const toggled = (char: string): string => (char === char.toUpperCase() ? char.toLowerCase() : char.toUpperCase());
  const change = (char: string): string =>
    operator.startsWith('^') ? char.toUpperCase() : operator.startsWith(',') ? char.toLowerCase() : toggled(char);
  return [...value]
    .map((char, index) =>
      (operator.length === 2 || index === 0) && (!pattern || pattern.matches(char)) ? change(char) : char,
    )
    .join('');
}

/** The `${x@Q}` family of transformations. */
function transform(
  resolved: ResolvedParameter,
  operator: string,
  part: ParameterExpansionPart,
  scope: ParameterScope,
): string[] {
  const { values, keys, variable } = resolved;
  switch (operator) {
    case 'Q':
      return values.map(quoteForReading);
    case 'U':
      return values.map((value) => value.toUpperCase());
    case 'L':
      return values.map((value) => value.toLowerCase());
    case 'u':
      return values.map((value) => changeCase(value, '^', null));
    case 'E':
    case 'P':
      return values.map((value) => value.replaceAll('\\n', '\n').replaceAll('\\t', '\t'));
    case 'k':
      return keys ? keys.flatMap((key, index) => [key, values[index] ?? '']) : values.map(quoteForReading);
    case 'K':
      return keys
        ? [keys.map((key, index) => `${key} "${(values[index] ?? '').replace(/["$`\\]/g, '\\$&')}"`).join(' ')]
        : values.map(quoteForReading);
    case 'a':
      return [variable ? attributeLetters(variable) : ''];
    case 'A': {
      if (variable?.elements) return [declaration(part.parameter, variable)];
      const letters = variable ? attributeLetters(variable) : '';
      return values.map(
        (value) => `${letters === '' ? '' : `declare -${letters} `}${part.parameter}=${quoteForReading(value)}`,
      );
    }
    default:
      return scope.fail(`${part.text}: bad substitution`);
  }
}

/** Letters of `declare` for a variable's attributes. */
function attributeLetters(variable: Variable): string {
  const letters: [boolean, string][] = [
    [variable.elements !== null && !variable.isAssociative, 'a'],
    [variable.isAssociative, 'A'],
    [variable.integer, 'i'],
    [variable.isReference, 'n'],
    [variable.readonly, 'r'],
    [variable.exported, 'x'],
    [variable.letters === 'lower', 'l'],
    [variable.letters === 'upper', 'u'],
  ];
  return letters.map(([on, letter]) => (on ? letter : '')).join('');
}

/** Returns the line that `declare -p` prints for a variable. */
export function declaration(name: string, variable: Variable): string {
  const quoted = (text: string): string =>
    /[\n\t\x00-\x1f]/.test(text) ? quoteForReading(text) : `"${text.replace(/["$`\\]/g, '\\$&')}"`;
  const letters = attributeLetters(variable) || '-';
  if (!variable.elements)
    return `declare -${letters} ${name}${variable.value === undefined ? '' : `=${quoted(variable.value)}`}`;
  const key = (text: string): string => (/^[\w.,/:@%+-]+$/.test(text) ? text : quoted(text));
  const elements = keysOf(variable).map((each) => `[${key(each)}]=${quoted(variable.elements!.get(each)!)}`);
  return `declare -${letters} ${name}=(${elements.join(' ')}${variable.isAssociative && elements.length > 0 ? ' ' : ''})`;
}
