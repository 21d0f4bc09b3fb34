/**
 * Generates mutations throughout a file: a flipped comparison, a dropped operand, a skipped early return or a skipped statement. All of
 * them are compiled in at once and a global selects one (mutant schemata), so the engine is bundled and warmed up only once.
 */
import { type ESTree, parseSync } from 'rolldown/utils';

export interface Mutation {
  /** One-based. */
  line: number;
  /** The original code; `after` is the mutated code. */
  before: string;
  after: string;
}

/** The name of the global `Int32Array` whose first element selects the active mutation. One-based; 0 selects none. */
export const ACTIVE_MUTATION = 'swarmscopeActiveMutation';
/** The name of the global set in which `withCoverage` collects the mutations that could have changed the run. */
export const REACHED_MUTATIONS = 'swarmscopeReachedMutations';

const FLIPPED: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
};

/** Assertions and trace events do not affect a correct run, so they are not mutated. */
const DIAGNOSTIC_CALL = /^(assert|fail|(this\.)?([a-zA-Z]+\.)*(emit|trace)\w*)\(/;

/** Calls without side effects. An expression of only these and comparisons can be evaluated next to the original. */
const PURE_CALL =
  /^(has|get|at|(is|has|can|needs|same|parse|term|last|first)[A-Z]?\w*|some|every|find|findIndex|findLast|includes|startsWith|endsWith|test|keyOf|String|Number|min|max|floor|ceil|abs)$/;

/** Renders a mutation into the code. Injected names start with `$`, which the engine never uses. */
interface Instrumentation {
  header: string;
  expression(mutation: number, text: string, after: string, before: string): string;
  statement(mutation: number, text: string): string;
}

const SWITCHED: Instrumentation = {
  header: `const $mutation = globalThis.${ACTIVE_MUTATION} ?? [0];`,
  expression: (mutation, text, after) => `($mutation[0] === ${mutation} ? ${after} : ${text})`,
  statement: (mutation, text) => `{ if (!($mutation[0] === ${mutation})) { ${text} } }`,
};

const COVERAGE: Instrumentation = {
  header: `
const $mutations = globalThis.${REACHED_MUTATIONS} ?? new Set();
const $tried = (mutation, original, after) => {
  if ($mutations.has(mutation)) return original;
  try { if (!Object.is(original, after())) $mutations.add(mutation); } catch { $mutations.add(mutation); }
  return original;
};`.replaceAll('\n', ' '),
  expression: (mutation, text, after, before) =>
    `$tried(${mutation}, (${text}), () => ${isPure(before) ? `(${after})` : '({})'})`,
  statement: (mutation, text) => `{ $mutations.add(${mutation}); ${text} }`,
};

function isPure(code: string): boolean {
  if (/[^=!<>]=[^=>]|\+\+|--|\b(yield|await|new)\b/.test(code)) return false;
  return [...code.matchAll(/(\w+)(\?\.)?\(/g)].every(([, name]) => PURE_CALL.test(name!));
}

/** Returns the code with all mutations behind their switch. Throws if it cannot be parsed. */
export function withMutations(code: string): { code: string; mutations: readonly Mutation[] } {
  return rewrite(code, SWITCHED);
}

/** Returns code that behaves like the original and records the mutations that could change the run. The others certainly cannot. */
export function withCoverage(code: string): string {
  return rewrite(code, COVERAGE).code;
}

function rewrite(code: string, instrumentation: Instrumentation): { code: string; mutations: readonly Mutation[] } {
  const { program, errors } = parseSync('mutations.ts', code);
  if (errors.length > 0) throw new Error(errors[0]!.message);
  const mutations: Mutation[] = [];
  const textOf = ({ start, end }: Span) => code.slice(start, end);

  /** Returns the node's code with its own mutations and those of its descendants. */
  const render = (node: ESTree.Node, isGuard: boolean): string => {
    // Template literals hold messages for people.
    if (node.type === 'TemplateLiteral') return textOf(node);
    let text = '';
    let at = node.start;
    for (const child of childrenOf(node)) {
      // `{ name }` has a key and a value at the same position.
      if (child.start < at) continue;
      text += code.slice(at, child.start) + render(child, node.type === 'IfStatement' && isGuardCondition(node, child));
      at = child.end;
    }
    text += code.slice(at, node.end);
    for (const after of isGuard ? ['false', ...mutationsAt(node, textOf)] : mutationsAt(node, textOf)) {
      const line = code.slice(0, node.start).split('\n').length;
      mutations.push({ line, before: inOneLine(textOf(node)), after: inOneLine(after) });
      text =
        node.type === 'ExpressionStatement'
          ? instrumentation.statement(mutations.length, text)
          : instrumentation.expression(mutations.length, text, after, textOf(node));
    }
    return text;
  };

  return { code: `${instrumentation.header}\n${render(program, false)}`, mutations };
}

type Span = Pick<ESTree.Span, 'start' | 'end'>;

function childrenOf(node: ESTree.Node): ESTree.Node[] {
  return Object.values(node)
    .flat()
    .filter((child): child is ESTree.Node => typeof child === 'object' && child !== null && 'type' in child)
    .filter(({ type }) => !type.startsWith('TSType'))
    .toSorted((a, b) => a.start - b.start);
}

/** Returns the possible replacements for the node. */
function mutationsAt(node: ESTree.Node, textOf: (span: Span) => string): string[] {
  switch (node.type) {
    case 'BinaryExpression': {
      const { operator } = node;
      const left = textOf(node.left);
      const right = textOf(node.right);
      const flipped = FLIPPED[operator];
      if (flipped) return [`${left} ${flipped} ${right}`];
      return (operator === '+' || operator === '-') && right === '1' ? [left] : [];
    }
    case 'LogicalExpression':
      return node.operator === '??' ? [] : [textOf(node.left), textOf(node.right)];
    case 'ExpressionStatement':
      return DIAGNOSTIC_CALL.test(textOf(node)) ? [] : [''];
    default:
      return [];
  }
}

/** Returns true if `child` is the condition of an `if` that only exits early. */
function isGuardCondition({ test, consequent, alternate }: ESTree.IfStatement, child: ESTree.Node): boolean {
  const last = consequent.type === 'BlockStatement' ? consequent.body.at(-1) : consequent;
  return child === test && !alternate && /^(Return|Continue|Break)Statement$/.test(last?.type ?? '');
}

function inOneLine(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > 90 ? `${line.slice(0, 87)}...` : line;
}
