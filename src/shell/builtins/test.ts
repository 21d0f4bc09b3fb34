/** `test` and `[`: POSIX's rules by number of arguments, plus `!`, `-a`, `-o` and parentheses. */

import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import { binaryOperators, testBinary, testUnary, unaryOperators } from '../interpreter/test-expression.ts';
import { testScope } from '../interpreter/test-scope.ts';
import { reportError } from './builtin-support.ts';

/** A string is the error. */
type Answer = boolean | string;

export const test: Builtin = (call) => {
  const args = [...call.args];
  if (call.name === '[' && args.pop() !== ']') return reportError(call, "missing `]'", 2);
  const answer = evaluate(args, call);
  if (typeof answer === 'boolean') return answer ? 0 : 1;
  return reportError(call, answer, 2);
};

function evaluate(args: string[], call: BuiltinCall): Answer {
  const scope = testScope(call.shell, call.io);
  const [first, second, third] = args as [string, string, string];
  if (args.length === 0) return false;
  if (args.length === 1) return first !== '';
  if (args.length === 2) {
    if (first === '!') return second === '';
    return unaryOperators.has(first) ? testUnary(first, second, scope) : `${first}: unary operator expected`;
  }
  if (args.length === 3 && binaryOperators.has(second)) return testBinary(first, second, third, scope);
  if (first === '!') return negate(evaluate(args.slice(1), call));
  const or = args.lastIndexOf('-o');
  if (or > 0 && or < args.length - 1)
    return combine(evaluate(args.slice(0, or), call), evaluate(args.slice(or + 1), call), false);
  const and = args.lastIndexOf('-a');
  if (and > 0 && and < args.length - 1)
    return combine(evaluate(args.slice(0, and), call), evaluate(args.slice(and + 1), call), true);
  if (first === '(' && args.at(-1) === ')') return evaluate(args.slice(1, -1), call);
  return args.length === 3 ? `${second}: binary operator expected` : 'too many arguments';
}

function negate(answer: Answer): Answer {
  return typeof answer === 'boolean' ? !answer : answer;
}

function combine(left: Answer, right: Answer, both: boolean): Answer {
  if (typeof left !== 'boolean') return left;
  if (typeof right !== 'boolean') return right;
  return both ? left && right : left || right;
}
