/**
 * Translates a syntax tree to the source of a JavaScript `RegExp` with the `u` flag. That engine is fast but can take
 * exponential time, so `pattern.ts` uses it only for texts that are short enough.
 */
import type { AssertionKind, RegexNode } from './syntax-tree.ts';

/** Returns null if the tree cannot be translated. */
export function nativeSource(node: RegexNode): string | null {
  try {
    return write(node);
  } catch (error) {
    if (error instanceof NotNative) return null;
    throw error;
  }
}

class NotNative extends Error {
  override name = 'NotNative';
}

const assertions: Readonly<Record<AssertionKind, string>> = {
  'text-start': '^',
  'text-end': '$',
  'last-line-end': '(?=\\n?$)',
  'line-start': '(?:^|(?<=\\n))',
  'line-end': '(?=\\n|$)',
  'word-boundary': '\\b',
  'no-word-boundary': '\\B',
  'word-start': '\\b(?=\\w)',
  'word-end': '\\b(?<=\\w)',
  'no-word-before': '(?<!\\w)',
  'no-word-after': '(?!\\w)',
};

function write(node: RegexNode): string {
  switch (node.type) {
    case 'char':
      return code(node.code);
    case 'set':
      return `[${node.set.negated ? '^' : ''}${node.set.ranges.map(([from, to]) => (from === to ? code(from) : `${code(from)}-${code(to)}`)).join('')}]`;
    case 'any':
      return node.newline ? '[^]' : '[^\\n]';
    case 'sequence':
      return node.nodes.map(write).join('');
    case 'alternatives':
      return `(?:${node.nodes.map(write).join('|')})`;
    case 'repeat':
      return `(?:${write(node.node)}){${node.min},${Number.isFinite(node.max) ? node.max : ''}}${node.lazy ? '?' : ''}`;
    case 'group':
      return `(${write(node.node)})`;
    case 'assertion':
      return assertions[node.kind];
    case 'back-reference':
      return `(?:\\${node.index})`;
    case 'look':
      return `(?${node.behind ? '<' : ''}${node.negative ? '!' : '='}${write(node.node)})`;
    case 'atomic':
    case 'except':
    case 'restart':
      throw new NotNative();
  }
}

const code = (point: number): string => `\\u{${point.toString(16)}}`;
