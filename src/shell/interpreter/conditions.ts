/**
 * Evaluates `[[ ... ]]`, including patterns, regular expressions and arithmetic.
 * Source: bash(1), Conditional Expressions.
 */

import type { TestExpression, Word } from 'unbash';
import { posixPattern } from '../../lib/regex/compile.ts';
import { globPattern } from '../../lib/regex/glob.ts';
import { isOrdered } from '../../lib/shell/comparison.ts';
import {
  arithmeticValue,
  type ExpansionScope,
  expandPattern,
  expandText,
  fragmentsOf,
  parameterScope,
} from './expansion.ts';
import { elementOf } from './parameters.ts';
import { type TestScope, testBinary, testUnary } from './test-expression.ts';

export async function evaluateCondition(
  node: TestExpression,
  scope: ExpansionScope,
  test: TestScope,
): Promise<boolean> {
  switch (node.type) {
    case 'TestGroup':
      return evaluateCondition(node.expression, scope, test);
    case 'TestNot':
      return (await evaluateCondition(node.operand, scope, test)) !== (node.negations.length % 2 === 1);
    case 'TestLogical':
      for (const operand of node.operands)
        if ((await evaluateCondition(operand, scope, test)) === (node.operator === '||')) return node.operator === '||';
      return node.operator === '&&';
    case 'TestUnary':
      if (node.operator === '-v') return isSet(await expandText(node.operand, scope), scope);
      return testUnary(node.operator, await expandText(node.operand, scope), test);
    case 'TestBinary':
      return binary(node.left, node.operator, node.right, scope, test);
  }
}

/** `-v name`, `-v name[subscript]` */
export async function isSet(text: string, scope: ExpansionScope): Promise<boolean> {
  const element = /^(\w+)\[([\s\S]+)\]$/.exec(text);
  if (!element)
    return (/^\d+$/.test(text) ? scope.state.parameters[Number(text) - 1] : scope.state.get(text)) !== undefined;
  if (element[2] === '@' || element[2] === '*') return (scope.state.variable(element[1]!)?.elements?.size ?? 0) > 0;
  return (await elementOf(element[1]!, element[2]!, parameterScope(scope))) !== undefined;
}

async function binary(
  leftWord: Word,
  operator: string,
  right: Word,
  scope: ExpansionScope,
  test: TestScope,
): Promise<boolean> {
  const left = await expandText(leftWord, scope);
  const ignoreCase = scope.state.shopt.has('nocasematch');
  if (operator === '=~') return matchesRegex(left, right, ignoreCase, scope);
  if (operator === '=' || operator === '==' || operator === '!=')
    return globPattern(await expandPattern(right, scope), ignoreCase).matches(left) === (operator !== '!=');
  const text = await expandText(right, scope);
  if (/^-(eq|ne|lt|le|gt|ge)$/.test(operator))
    return isOrdered(await arithmeticValue(left, scope), operator, await arithmeticValue(text, scope));
  const answer = testBinary(left, operator, text, test);
  return typeof answer === 'string' ? scope.fail(`[[: ${answer}`) : answer;
}

/** Stores the match and its groups in `BASH_REMATCH`. */
async function matchesRegex(text: string, right: Word, ignoreCase: boolean, scope: ExpansionScope): Promise<boolean> {
  const compiled = posixPattern(await regexSource(right, scope), { extended: true, ignoreCase });
  if (!compiled.ok) {
    scope.state.lastStatus = 2;
    return scope.fail(`[[: invalid regular expression: ${compiled.error.message}`);
  }
  const match = compiled.pattern.exec(text);
  scope.state.setArray('BASH_REMATCH', match ? match.groups.map((group) => group ?? '') : []);
  return match !== null;
}

/** Quoted parts match literally. */
async function regexSource(word: Word, scope: ExpansionScope): Promise<string> {
  if (!word.parts) return word.text;
  let source = '';
  for (const part of word.parts) {
    if (
      part.type === 'Literal' ||
      part.type === 'Glob' ||
      part.type === 'ExtendedGlob' ||
      part.type === 'BraceExpansion'
    ) {
      source += part.text;
      continue;
    }
    const fragments = await fragmentsOf({ ...word, parts: [part] }, scope);
    for (const fragment of fragments)
      if ('text' in fragment)
        source += fragment.kind === 'quoted' ? fragment.text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') : fragment.text;
  }
  return source;
}
