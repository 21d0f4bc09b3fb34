/** `test`, `[` and `[[` in a container. Source: POSIX, test. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { posixPattern } from '../../lib/regex/compile.ts';
import { globPattern } from '../../lib/regex/glob.ts';
import { isOrdered } from '../../lib/shell/comparison.ts';
import { pathOfTool } from '../catalogue/find-program.ts';
import { bad, type Command, good, skipped } from './command.ts';
import { nodeOf } from './file-commands.ts';

class TestError extends Error {}

/** Operators that are real, but not simulated. */
const UNSIMULATED = /^-([gkuOGNv]|ef)$/;

/** Simplified: an image's tools are in each of these folders. */
const TOOL_PATH = /^(\/usr)?\/s?bin\/[^/]+$/;

export const test: Command = (context, args, _, name) => {
  if (name === '[' && args.at(-1) !== ']') return bad('sh: missing ]', 2);
  const words = name === '[' ? args.slice(0, -1) : args;
  try {
    return { ...good(), code: isTrue(context, words, name === '[[') ? 0 : 1 };
  } catch (error) {
    if (!(error instanceof TestError)) throw error;
    const isReal = words.some((word) => UNSIMULATED.test(word));
    return isReal ? skipped(`test ${words.join(' ')}`) : bad(`sh: ${error.message}`, 2);
  }
};

/** In `[[ ]]`, the right side of a comparison is a pattern. */
function isTrue(context: ProgramContext, args: readonly string[], hasPatterns: boolean): boolean {
  const holds = (start: number, end?: number): boolean => isTrue(context, args.slice(start, end), hasPatterns);
  const [a = '', operator = '', b = ''] = args;
  if (args.length < 2) return a !== '';
  const compared = args.length === 3 ? compare(context, a, operator, b, hasPatterns) : null;
  if (compared !== null) return compared;
  const [or, and] = [outerIndex(args, '-o'), outerIndex(args, '-a')];
  if (or > 0) return holds(0, or) || holds(or + 1);
  if (and > 0) return holds(0, and) && holds(and + 1);
  if (a === '!') return !holds(1);
  if (a === '(' && args.at(-1) === ')') return holds(1, -1);
  const answer = args.length === 2 ? ask(context, a, operator) : null;
  if (answer === null) throw new TestError(`${operator}: unknown operand`);
  return answer;
}

/** Finds a binary operator outside of parentheses. */
function outerIndex(args: readonly string[], operator: string): number {
  let depth = 0;
  return args.findIndex((word, i) => {
    depth += word === '(' ? 1 : word === ')' ? -1 : 0;
    return depth === 0 && word === operator && i > 0 && i < args.length - 1;
  });
}

function ask(context: ProgramContext, question: string, name: string): boolean | null {
  if (question === '-n' || question === '-z') return (name === '') === (question === '-z');
  if (question === '-t') return context.tty;
  if (question === '-L' || question === '-h') return context.files.linkAt(name) !== null;
  if (!/^-[bcdefprsSwx]$/.test(question)) return null;
  const node = name === '' ? null : nodeOf(context, name);
  if (!node) return /[efrsx]/.test(question) && TOOL_PATH.test(name) && pathOfTool(context, name) !== null;
  const isDevice = node.text !== null && /^\/dev\/\w+$/.test(context.files.realPath(name));
  const answers: Readonly<Record<string, boolean>> = {
    '-c': isDevice,
    '-d': node.text === null,
    '-e': true,
    '-f': node.text !== null && !isDevice,
    '-r': !context.files.isDenied(name),
    '-s': node.text !== '',
    '-w': context.files.isWritable(name),
    // Files that come from a host have no permission bits, so a script counts as executable.
    '-x': (node.mode & 0o111) !== 0 || node.text?.startsWith('#!') === true,
  };
  return answers[question] ?? false;
}

function compare(
  context: ProgramContext,
  a: string,
  operator: string,
  b: string,
  hasPatterns: boolean,
): boolean | null {
  if (/^(==?|!=)$/.test(operator)) return (hasPatterns ? globPattern(b).matches(a) : a === b) !== (operator === '!=');
  if (operator === '<' || operator === '>') return operator === '<' ? a < b : a > b;
  if (operator === '=~') {
    const compiled = posixPattern(b, { extended: true });
    if (!compiled.ok) throw new TestError(compiled.error.message);
    return compiled.pattern.test(a);
  }
  if (!/^-(eq|ne|[lg][te]|[no]t)$/.test(operator)) return null;
  const [x = 0, y = 0] = [a, b].map((word) => {
    if (/^-[no]t$/.test(operator)) return nodeOf(context, word)?.writtenAt ?? -1;
    if (/^\s*[-+]?\d+\s*$/.test(word) || (hasPatterns && word === '')) return Number(word);
    throw new TestError(word === '' ? 'out of range' : `${word}: bad number`);
  });
  return isOrdered(x, operator, y);
}
