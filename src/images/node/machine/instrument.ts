/**
 * Adds the probes of `guest/core/probes.ts` to one of the user's files. It only inserts, and never a line break. No
 * function is wrapped in another, so stacks keep their frames. QuickJS gives an error the position of the last name,
 * call or expression statement before it. So the inserted code uses setters, and names only in functions of its own.
 */
import { type AnyNode, type CallExpression, type Function as FunctionNode, type Pattern, parse } from 'acorn';
import { encodeUtf8 } from '../../../lib/decode-text.ts';
import { fnv } from '../../../lib/fnv.ts';
import type { Instrumented, InstrumentSettings } from '../bridge.ts';

const PROBES = '$$swarmscope';
const CALLBACK = '$$swarmscopeCallback';
/** A longer file is a bundle, whose lines mean nothing to its author. */
const MOST_CHARACTERS = 200_000;
const MINIFIED = /^.{5000}/m;

const probe = (name: string): string => `0n.${PROBES}.${name}`;
const RESULT = probe('result');

const names = (list: string): Set<string> => new Set(list.split(' '));
/** These call their callback at once, often in a hot loop. The last two are Sucrase's. */
const CALLS_AT_ONCE = names(
  'map flatMap filter forEach reduce reduceRight some every find findIndex findLast findLastIndex sort toSorted from ' +
    'groupBy replace replaceAll parse stringify getOrInsertComputed _nullishCoalesce _asyncNullishCoalesce',
);
/** A request goes on without these callbacks, and without the listeners of these events. */
const SIDE_CALLBACKS = names('catch finally setInterval');
const SIDE_EVENTS = names('error close data timeout abort aborted finish');
/** A function with such a parameter is taken for a handler, wherever it is declared. */
const HANDLER_PARAMETER = /^_?(req|request|res|response|reply|ctx)$/;

interface Insertion {
  at: number;
  text: string;
}

/** Identifies a file's text, whatever its line ends. */
export const digestOf = (text: string): number => fnv(text.replace(/^\ufeff/, '').replaceAll('\r\n', '\n'));

/** A text that cannot be parsed is returned as it is, so that QuickJS words the error. */
export function instrument({ firstSite, isModule }: InstrumentSettings, source: string): Instrumented {
  const unchanged = { code: source, digest: digestOf(source), shifts: {}, callLines: {} };
  if (source.length > MOST_CHARACTERS || MINIFIED.test(source) || source.includes(PROBES)) return unchanged;
  let program: AnyNode;
  try {
    const sourceType = isModule ? 'module' : 'commonjs';
    program = parse(source, { ecmaVersion: 'latest', sourceType, preserveParens: true });
  } catch (error) {
    if (error instanceof SyntaxError) return unchanged;
    throw error;
  }
  const lineStarts = [0, ...Array.from(source.matchAll(/\r\n?|\n/g), (end) => end.index + end[0].length)];
  const lines = new Uint32Array(source.length + 1);
  for (const [index, start] of lineStarts.entries()) lines.fill(index + 1, start, lineStarts[index + 1]);
  const lineAt = (at: number): number => lines[at]!;
  const shifts: Instrumented['shifts'] = {};
  let code = '';
  let done = 0;
  for (const { at, text } of insertionsFor(program, source, (place) => firstSite + lineAt(place))) {
    // The comment lets `Function.prototype.toString` take it out again.
    const marked = `/*${PROBES}${text.length}*/${text}`;
    code += source.slice(done, at) + marked;
    done = at;
    const line = lineAt(at);
    const before = source.slice(lineStarts[line - 1], at);
    // QuickJS places a call at the last word that it has read, which may now be an inserted one.
    const word = /[\w$]/.test(source[at] ?? '') ? undefined : [...before.matchAll(/[\w$]+/g)].at(-1)?.index;
    const columnAt = (index?: number): number => encodeUtf8(before.slice(0, index)).length + 1;
    (shifts[line] ??= []).push([columnAt(), encodeUtf8(marked).length, columnAt(word)]);
  }
  return { ...unchanged, code: code + source.slice(done), shifts, callLines: callLinesOf(program, lineAt) };
}

const isNode = (value: unknown): value is AnyNode => typeof (value as AnyNode | null)?.type === 'string';

const childrenOf = (node: AnyNode): AnyNode[] => Object.values(node).flat().filter(isNode);

const isFunction = (node: AnyNode): node is AnyNode & FunctionNode =>
  node.type === 'ArrowFunctionExpression' || node.type === 'FunctionExpression' || node.type === 'FunctionDeclaration';

/** Returns them in the order of the text. It walks without recursion, since a chain of calls may be very long. */
function insertionsFor(program: AnyNode, source: string, siteAt: (at: number) => number): Insertion[] {
  const insertions: Insertion[] = [];
  const todo: (Insertion | { node: AnyNode; parent: AnyNode; isInFunction: boolean })[] = [
    { node: program, parent: program, isInFunction: false },
  ];
  const surround = ({ start, end }: AnyNode, before: string, after: string): void => {
    insertions.push({ at: start, text: before });
    todo.push({ at: end, text: after });
  };
  const prepend = (block: AnyNode & { body: AnyNode[] }, call: string): void => {
    const first = block.body.find((one) => !('directive' in one));
    insertions.push({ at: first?.start ?? block.end - 1, text: `;if(${call});` });
  };
  for (let next = todo.pop(); next; next = todo.pop()) {
    if ('at' in next) {
      insertions.push(next);
      continue;
    }
    const { node, parent, isInFunction } = next;
    if (node.type === 'Program') {
      const readers = variablesOf(node.body).map(
        ({ name, start }) => `["${name}",${siteAt(start)},()=>${holderOf(name, source)}]`,
      );
      if (readers.length > 0) prepend(node, `${probe('variables')}=[${readers}]`);
    } else if (node.type === 'AwaitExpression')
      surround(node.argument, `(${probe('wait')}=[`, `,${siteAt(node.start)}],${RESULT})`);
    else if (node.type === 'ThrowStatement')
      surround(node.argument, `(${probe('threw')}=[(`, `),${siteAt(node.start)}])[0]`);
    else if (isFunction(node) && !node.generator) {
      const call = parent.type === 'CallExpression' && parent.callee !== node ? parent : null;
      const isCallback = call !== null && !CALLS_AT_ONCE.has(calleeOf(call).name);
      const parameters = node.params.slice(0, 2).flatMap((one) => (one.type === 'Identifier' ? one.name : []));
      const isHandler = !call && parameters.some((name) => HANDLER_PARAMETER.test(name));
      const hasCallback = isCallback && isInFunction;
      if (hasCallback) {
        const given = [siteAt(calleeOf(awaitedBy(call)).start), calleeOf(call).start, isAwaited(call)];
        surround(node, `(${probe('callback')}=[${given},${CALLBACK}=>`, `],${RESULT})`);
      }
      const entry = `${probe('isServing')}&&(${probe('enter')}=[${siteAt(node.start)},()=>[${[hasCallback ? CALLBACK : 'null', ...parameters]}]])`;
      if (isCallback || isHandler) {
        if (node.body.type === 'BlockStatement') prepend(node.body, entry);
        else surround(node.body, `(${entry},`, ')');
      }
    }
    for (const child of childrenOf(node).sort((a, b) => b.start - a.start))
      todo.push({ node: child, parent: node, isInFunction: isInFunction || isFunction(node) });
  }
  return insertions.sort((a, b) => a.at - b.at);
}

/** A call among the arguments counts by itself if it is awaited or in a list, as with `Promise.all`. */
function callLinesOf(program: AnyNode, lineAt: (at: number) => number): Instrumented['callLines'] {
  const callLines: Instrumented['callLines'] = {};
  const ownLines = new Set<number>();
  const todo: { node: AnyNode; line: number | null }[] = [{ node: program, line: null }];
  for (let next = todo.pop(); next; next = todo.pop()) {
    const { node, line } = next;
    if (node.type === 'Identifier' && line !== null) callLines[lineAt(node.start)] = line;
    const own = node.type === 'CallExpression' && line === null ? lineAt(calleeOf(node).start) : null;
    if (own !== null) ownLines.add(own);
    for (const child of childrenOf(node)) {
      const isListed = node.type === 'ArrayExpression' && child.type === 'CallExpression';
      const isApart = isListed || isFunction(child) || child.type === 'AwaitExpression';
      const isArgument = node.type === 'CallExpression' && child !== node.callee;
      todo.push({ node: child, line: isApart ? null : isArgument ? (own ?? line) : line });
    }
  }
  for (const line of ownLines) delete callLines[line];
  return callLines;
}

function calleeOf({ callee }: CallExpression): { name: string; start: number } {
  const last = callee.type === 'MemberExpression' ? callee.property : callee;
  return { name: last.type === 'Identifier' ? last.name : '', start: last.start };
}

/** The callback of `then` waits for the call before it. */
function awaitedBy(call: CallExpression): CallExpression {
  const { callee } = call;
  const isChained = callee.type === 'MemberExpression' && calleeOf(call).name === 'then';
  return isChained && callee.object.type === 'CallExpression' ? callee.object : call;
}

/** Returns true if a request is taken to wait for the callbacks of this call. */
function isAwaited(call: CallExpression): boolean {
  const { name } = calleeOf(call);
  const [first] = call.arguments;
  const isListener = /^(on|once|add(Event)?Listener)$/.test(name) && first?.type === 'Literal';
  return !SIDE_CALLBACKS.has(name) && !(isListener && SIDE_EVENTS.has(String(first.value)));
}

/** Leaves out the constants that the text already shows, and what comes from other modules. */
function variablesOf(statements: readonly AnyNode[]): { name: string; start: number }[] {
  return statements.flatMap((statement) => {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (node?.type !== 'VariableDeclaration') return [];
    return node.declarations.flatMap(({ id, init }) =>
      init && (isImport(init) || (node.kind === 'const' && isFixed(init))) ? [] : namesIn(id),
    );
  });
}

/** Code that is compiled to CommonJS changes an exported variable only in `exports`. */
const holderOf = (name: string, source: string): string =>
  source.includes('"__esModule"') && source.includes(`; exports.${name} = ${name};`) ? `exports.${name}` : name;

const isFixed = (node: AnyNode): boolean =>
  node.type === 'Literal' || isFunction(node) || (node.type === 'TemplateLiteral' && node.expressions.length === 0);

function isImport(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return isImport(node.object);
  if (node.type === 'AwaitExpression') return node.argument.type === 'ImportExpression';
  return node.type === 'CallExpression' && /^(require|_interopRequire\w+)$/.test(calleeOf(node).name);
}

function namesIn(pattern: Pattern | null): { name: string; start: number }[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern];
    case 'ObjectPattern':
      return pattern.properties.flatMap((one) => namesIn(one.type === 'Property' ? one.value : one));
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    case 'RestElement':
      return namesIn(pattern.argument);
    default:
      return [];
  }
}
