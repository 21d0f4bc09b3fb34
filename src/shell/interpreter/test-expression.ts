/** The string, number and file operators of `test`, `[ ]` and `[[ ]]`. */

import { isOrdered } from '../../lib/shell/comparison.ts';
import { resolvePath } from '../os/paths.ts';
import type { FileSystem } from '../process.ts';

/** The files and variables that the operators can inspect. */
export interface TestScope {
  files: FileSystem;
  cwd: string;
  /** Returns true if the path is that of a command. */
  isInstalled(path: string): boolean;
  isSet(name: string): boolean;
  /** `-o name`: is a shell option on? */
  isOption(name: string): boolean;
  isTerminal(descriptor: number): boolean;
}

export const unaryOperators = new Set(
  '-a -b -c -d -e -f -g -h -k -L -n -N -o -O -G -p -r -R -s -S -t -u -v -w -x -z'.split(' '),
);
export const binaryOperators = new Set([
  '=',
  '==',
  '!=',
  '<',
  '>',
  '-eq',
  '-ne',
  '-lt',
  '-le',
  '-gt',
  '-ge',
  '-nt',
  '-ot',
  '-ef',
]);

/** Evaluates a unary operator such as `-f x`. */
export function testUnary(operator: string, operand: string, scope: TestScope): boolean {
  const path = resolvePath(scope.cwd, operand);
  const text = scope.files.read(path);
  const directory = scope.files.isDirectory(path);
  switch (operator) {
    case '-n':
      return operand !== '';
    case '-z':
      return operand === '';
    case '-v':
      return scope.isSet(operand);
    case '-t':
      return scope.isTerminal(Number(operand));
    case '-o':
      return scope.isOption(operand);
    case '-b':
    case '-g':
    case '-h':
    case '-k':
    case '-L':
    case '-N':
    case '-p':
    case '-R':
    case '-S':
    case '-u':
      return false;
    case '-c':
      return path === '/dev/null' || path === '/dev/tty';
    case '-d':
      return directory;
    case '-f':
      return (text !== null && path !== '/dev/null') || scope.isInstalled(path);
    case '-s':
      return directory || (text ?? '') !== '';
    default:
      return operand !== '' && (directory || text !== null || scope.isInstalled(path));
  }
}

/** Evaluates `a = b` or `3 -lt 4`. A string result is the error. */
export function testBinary(left: string, operator: string, right: string, scope: TestScope): boolean | string {
  switch (operator) {
    case '=':
    case '==':
      return left === right;
    case '!=':
      return left !== right;
    case '<':
      return left < right;
    case '>':
      return left > right;
    case '-ef':
      return resolvePath(scope.cwd, left) === resolvePath(scope.cwd, right);
    case '-nt':
    case '-ot':
      return compareAges(left, operator, right, scope);
    default:
      return compareNumbers(left, operator, right);
  }
}

function compareAges(left: string, operator: string, right: string, scope: TestScope): boolean {
  const age = (path: string): number => scope.files.modifiedAt?.(resolvePath(scope.cwd, path)) ?? -1;
  return isOrdered(age(left), operator, age(right));
}

function compareNumbers(left: string, operator: string, right: string): boolean | string {
  for (const text of [left, right]) if (!/^\s*[-+]?\d+\s*$/.test(text)) return `${text}: integer expression expected`;
  return isOrdered(Number(left), operator, Number(right));
}
