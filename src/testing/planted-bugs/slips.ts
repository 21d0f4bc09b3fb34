/**
 * Small slips at every place of a file: a comparison turned, a condition forgotten, an early return or a call left out. All are in the
 * code at once, and a switch says which one is made: the engine is built, and gets warm, only once.
 */
import { type ESTree, parseSync } from 'rolldown/utils';

export interface Slip {
  /** Counted from 1. */
  line: number;
  /** What is there, and what stands there with the slip. */
  before: string;
  after: string;
}

/** Name of the global `Int32Array` whose first number says which slip is made, counted from 1; 0 is none. */
export const SWITCH = 'swarmscopeSlip';
/** Name of the global set of those slips that would have made a difference so far, where that is looked at. */
export const DIFFERENCES = 'swarmscopeDifferences';

const TURNED: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
};

/** What these say is read by people, or never said in a world in order. */
const SPEAKS = /^(assert|fail|(this\.)?([a-zA-Z]+\.)*(emit|trace)\w*)\(/;

/** Calls that change nothing: what consists of these and of comparisons can be tried beside the truth. */
const ASKS =
  /^(has|get|at|(is|has|can|needs|same|parse|term|last|first)[A-Z]?\w*|some|every|find|findIndex|findLast|includes|startsWith|endsWith|test|keyOf|String|Number|min|max|floor|ceil|abs)$/;

/** How a slip stands in the code: by its number, what is there, and what stands there with it. The code has no names with a `$` of its own. */
interface Making {
  header: string;
  expression(slip: number, text: string, after: string, before: string): string;
  statement(slip: number, text: string): string;
}

const SWITCHED: Making = {
  header: `const $slip = globalThis.${SWITCH} ?? [0];`,
  expression: (slip, text, after) => `($slip[0] === ${slip} ? ${after} : ${text})`,
  statement: (slip, text) => `{ if (!($slip[0] === ${slip})) { ${text} } }`,
};

const LOOKED_AT: Making = {
  header: `
const $slips = globalThis.${DIFFERENCES} ?? new Set();
const $tried = (slip, truth, after) => {
  if ($slips.has(slip)) return truth;
  try { if (!Object.is(truth, after())) $slips.add(slip); } catch { $slips.add(slip); }
  return truth;
};`.replaceAll('\n', ' '),
  expression: (slip, text, after, before) =>
    `$tried(${slip}, (${text}), () => ${asksOnly(before) ? `(${after})` : '({})'})`,
  statement: (slip, text) => `{ $slips.add(${slip}); ${text} }`,
};

function asksOnly(code: string): boolean {
  if (/[^=!<>]=[^=>]|\+\+|--|\b(yield|await|new)\b/.test(code)) return false;
  return [...code.matchAll(/(\w+)(\?\.)?\(/g)].every(([, name]) => ASKS.test(name!));
}

/** The file with all slips and their switch. Throws if it cannot be parsed. */
export function withSlips(code: string): { code: string; slips: readonly Slip[] } {
  return rewrite(code, SWITCHED);
}

/** The file as it is, which takes note of the slips that would make a difference: perhaps none later on, but the others make none. */
export function lookingForSlips(code: string): string {
  return rewrite(code, LOOKED_AT).code;
}

function rewrite(code: string, making: Making): { code: string; slips: readonly Slip[] } {
  const { program, errors } = parseSync('slips.ts', code);
  if (errors.length > 0) throw new Error(errors[0]!.message);
  const slips: Slip[] = [];
  const textOf = ({ start, end }: Span) => code.slice(start, end);

  /** The node's code, with the slips in it and at it. */
  const render = (node: ESTree.Node, leadsOut: boolean): string => {
    // What only people read.
    if (node.type === 'TemplateLiteral') return textOf(node);
    let text = '';
    let at = node.start;
    for (const child of childrenOf(node)) {
      // `{ name }` is a key and a value at one place.
      if (child.start < at) continue;
      text += code.slice(at, child.start) + render(child, node.type === 'IfStatement' && isWayOut(node, child));
      at = child.end;
    }
    text += code.slice(at, node.end);
    for (const after of leadsOut ? ['false', ...slipsAt(node, textOf)] : slipsAt(node, textOf)) {
      const line = code.slice(0, node.start).split('\n').length;
      slips.push({ line, before: inOneLine(textOf(node)), after: inOneLine(after) });
      text =
        node.type === 'ExpressionStatement'
          ? making.statement(slips.length, text)
          : making.expression(slips.length, text, after, textOf(node));
    }
    return text;
  };

  return { code: `${making.header}\n${render(program, false)}`, slips };
}

type Span = Pick<ESTree.Span, 'start' | 'end'>;

function childrenOf(node: ESTree.Node): ESTree.Node[] {
  return Object.values(node)
    .flat()
    .filter((child): child is ESTree.Node => typeof child === 'object' && child !== null && 'type' in child)
    .filter(({ type }) => !type.startsWith('TSType'))
    .toSorted((a, b) => a.start - b.start);
}

/** What may stand at the node's place. */
function slipsAt(node: ESTree.Node, textOf: (span: Span) => string): string[] {
  switch (node.type) {
    case 'BinaryExpression': {
      const { operator } = node;
      const left = textOf(node.left);
      const right = textOf(node.right);
      const turned = TURNED[operator];
      if (turned) return [`${left} ${turned} ${right}`];
      return (operator === '+' || operator === '-') && right === '1' ? [left] : [];
    }
    case 'LogicalExpression':
      return node.operator === '??' ? [] : [textOf(node.left), textOf(node.right)];
    case 'ExpressionStatement':
      return SPEAKS.test(textOf(node)) ? [] : [''];
    default:
      return [];
  }
}

/** Whether `test` decides on nothing but to leave early. */
function isWayOut({ test, consequent, alternate }: ESTree.IfStatement, child: ESTree.Node): boolean {
  const last = consequent.type === 'BlockStatement' ? consequent.body.at(-1) : consequent;
  return child === test && !alternate && /^(Return|Continue|Break)Statement$/.test(last?.type ?? '');
}

function inOneLine(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > 90 ? `${line.slice(0, 87)}...` : line;
}
