/**
 * Variable assignments: `x=1`, `x+=1`, `a[2]=y`, `a=(x [5]=y z)`, `m=([key]=value)`.
 * Source: bash(1), PARAMETERS.
 */
import type { ArrayValue, Assignment, Word } from 'unbash';
import { parse } from 'unbash';
import {
  arithmeticValue,
  type ExpansionScope,
  expandText,
  expandValue,
  expandWords,
  parameterScope,
} from './expansion.ts';
import { elementAt, keyFor } from './parameters.ts';
import { createVariable, makeArray, nextIndex } from './variables.ts';

/** Performs an assignment and returns the assigned text for `set -x`. Fails if the variable is read-only. */
export async function assign(assignment: Assignment, scope: ExpansionScope): Promise<string> {
  const { name, value, index } = assignment;
  const isAppend = assignment.append ?? false;
  if (value.type === 'ArrayValue') {
    await assignArray(name, value, isAppend, scope);
    return `(${value.elements.map(({ text }) => text).join(' ')})`;
  }
  const text = await expandValue(value, scope);
  if (index) await assignElement(name, await expandText(index, scope), text, isAppend, scope);
  else await assignText(name, text, isAppend, scope);
  return text;
}

/** Assigns to `name` or `name[subscript]`, as `read` and `printf -v` do. */
export function assignTo(target: string, text: string, scope: ExpansionScope): Promise<void> {
  const [, name, subscript = ''] = /^(\w+)\[(.+)\]$/.exec(target) ?? [];
  return name ? assignElement(name, subscript, text, false, scope) : assignText(target, text, false, scope);
}

/** `name=text` or `name+=text`. */
export async function assignText(name: string, text: string, isAppend: boolean, scope: ExpansionScope): Promise<void> {
  const { state } = scope;
  const variable = state.variable(name);
  const old = state.get(name);
  const value = variable?.integer
    ? String(await arithmeticValue(isAppend ? `${old || '0'} + (${text || '0'})` : text, scope))
    : isAppend
      ? (old ?? '') + text
      : text;
  if (!state.set(name, value)) scope.fail(`${name}: readonly variable`);
}

/** `name[subscript]=text` */
async function assignElement(
  name: string,
  subscript: string,
  text: string,
  isAppend: boolean,
  scope: ExpansionScope,
): Promise<void> {
  const { state } = scope;
  const variable = state.variable(name);
  if (subscript === '') return scope.fail(`${name}[]: bad array subscript`);
  const key = await keyFor(variable, name, subscript, parameterScope(scope));
  const old = elementAt(variable, key);
  const value = variable?.integer
    ? String(await arithmeticValue(isAppend ? `${old || '0'} + (${text || '0'})` : text, scope))
    : isAppend
      ? (old ?? '') + text
      : text;
  if (!state.setElement(name, key, value)) scope.fail(`${name}: readonly variable`);
}

async function assignArray(name: string, value: ArrayValue, isAppend: boolean, scope: ExpansionScope): Promise<void> {
  const { state } = scope;
  // Expands all elements before it changes the array, because they may refer to it: `a=("${a[@]}" x)`.
  const entries: { index: Word | null; append: boolean; words: string[] }[] = [];
  for (const element of value.elements) {
    const keyed = element.text.startsWith('[') ? keyedElement(element) : null;
    if (keyed && keyed.value.type === 'Word')
      entries.push({
        index: keyed.index!,
        append: keyed.append ?? false,
        words: [await expandText(keyed.value, scope)],
      });
    else entries.push({ index: null, append: false, words: await expandWords([element], scope) });
  }
  if (state.variable(name)?.readonly) scope.fail(`${name}: readonly variable`);
  if (isAppend) makeArray(ensureVariable(name, scope), false);
  else state.clearArray(name);
  const variable = state.variable(name)!;
  // Without subscripts, the words of an associative array alternate: `m=(key value key value)`.
  if (variable.isAssociative && entries.every(({ index }) => index === null)) {
    const pairs = entries.flatMap(({ words }) => words);
    for (let i = 0; i < pairs.length; i += 2) state.setElement(name, pairs[i]!, pairs[i + 1] ?? '');
    return;
  }
  let next = nextIndex(variable);
  for (const { index, append, words } of entries) {
    if (index) {
      const key = await keyFor(variable, name, await expandText(index, scope), parameterScope(scope));
      await assignElement(name, key, words[0]!, append, scope);
      if (!variable.isAssociative) next = Number(key) + 1;
    } else for (const word of words) await assignElement(name, String(next++), word, false, scope);
  }
}

function ensureVariable(name: string, { state }: ExpansionScope) {
  const resolved = state.resolve(name);
  const variable = state.variables.get(resolved) ?? createVariable();
  state.variables.set(resolved, variable);
  return variable;
}

/** Parses the element `[key]=value` as the assignment `_[key]=value`. Returns null if it has another form. */
function keyedElement(element: Word): Assignment | null {
  const command = parse(`_${element.text}`).commands[0]?.command;
  const [assignment] = command?.type === 'Command' ? command.prefix : [];
  return assignment?.type === 'Assignment' && assignment.index ? assignment : null;
}
