/** Where dash, the `sh` of Debian and Ubuntu, reads a script differently from bash and busybox. */
import { forEachChild, type SyntaxNode } from 'unbash';

function* nodesIn(node: SyntaxNode): Generator<SyntaxNode> {
  yield node;
  const children: SyntaxNode[] = [];
  // A word's command substitutions are compiled from their own text.
  if (node.type !== 'Word') forEachChild(node, (child) => void children.push(child));
  for (const child of children) yield* nodesIn(child);
}

/**
 * Returns a source that means to bash what this one means to dash. `&>` sends a command to the background and then
 * empties a file. `function` is the name of a command, so the rest of the definition is a syntax error.
 */
export function asDashReads(source: string, script: SyntaxNode): string {
  const insertions = [...nodesIn(script)].flatMap((node): [at: number, text: string][] => {
    if (node.type === 'Redirect' && node.operator.startsWith('&')) return [[node.pos + 1, ' ']];
    return node.type === 'Function' && /^function\s/.test(source.slice(node.pos)) ? [[node.pos, '\\']] : [];
  });
  return insertions
    .sort(([a], [b]) => b - a)
    .reduce((text, [at, inserted]) => text.slice(0, at) + inserted + text.slice(at), source);
}

/** Returns the arguments with which bash's `echo` prints the same. That of dash always expands escapes, and has only `-n`. */
export function echoArguments(args: readonly string[]): string[] {
  const [option, [first, ...rest]] = args[0] === '-n' ? ['-ne', args.slice(1)] : ['-e', args];
  return first === undefined ? [option] : [option, first.replace(/^-/, '\\0055'), ...rest];
}
