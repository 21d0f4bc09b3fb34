/** Bash's side of `$(( ))`: it expands `$x` before the expression is evaluated, and has its own words for errors. */
import type { ArithmeticExpression, ParsedScript as Script, WordPart } from 'unbash';
import type { ArithmeticProblem, ArithmeticScope } from '../../lib/shell/arithmetic.ts';

export interface ExpressionScope extends ArithmeticScope {
  /** Expands a word that contains `$x` or `$( )`. */
  expand(parts: readonly WordPart[]): Promise<string>;
  /** Runs `$( )` and returns its output. */
  substitute(script: Script): Promise<string>;
}

/** Prints the expression with its expansions substituted. */
export async function writeOut(node: ArithmeticExpression, scope: ExpressionScope): Promise<string> {
  switch (node.type) {
    case 'ArithmeticWord':
      if (node.parts) return scope.expand(node.parts);
      return /^\$\w+$/.test(node.value) ? ((await scope.get(node.value.slice(1), null)) ?? '') : node.value;
    case 'ArithmeticGroup':
      return `(${await writeOut(node.expression, scope)})`;
    case 'ArithmeticTernary':
      return `${await writeOut(node.test, scope)} ? ${await writeOut(node.consequent, scope)} : ${await writeOut(node.alternate, scope)}`;
    case 'ArithmeticUnary': {
      const operand = await writeOut(node.operand, scope);
      return node.prefix ? `${node.operator} ${operand}` : `${operand}${node.operator}`;
    }
    case 'ArithmeticBinary':
      // A long sum nests to the left, and would overflow the stack without this pause.
      await Promise.resolve();
      return `${await writeOut(node.left, scope)} ${node.operator} ${await writeOut(node.right, scope)}`;
    case 'ArithmeticCommandExpansion':
      return node.script ? (await scope.substitute(node.script)).trim() : '';
  }
}

export function arithmeticMessage(problem: ArithmeticProblem, token: string): string {
  const messages: Record<ArithmeticProblem, string> = {
    syntax: `${token}: syntax error in expression`,
    operand: `${token}: syntax error: operand expected`,
    base: `${token}: invalid arithmetic base`,
    digit: `${token}: value too great for base`,
    assignment: 'attempted assignment to non-variable',
    division: 'division by 0',
    exponent: 'exponent less than 0',
    recursion: `${token}: expression recursion level exceeded`,
  };
  return `${messages[problem]} (error token is "${token}")`;
}
