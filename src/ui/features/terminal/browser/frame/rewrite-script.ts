/**
 * Prepares a page's script for the frame. `location` cannot be replaced, and in the frame it is `about:srcdoc`, so each
 * use of that name goes through a hook that swaps the real object for the simulated one. The hooks compare values, so a
 * variable or property that merely has this name behaves as before. Lines keep their numbers.
 */
import { type AnyNode, type Literal, type Program, parse } from 'acorn';
import { ancestor } from 'acorn-walk';
import MagicString from 'magic-string';

/** The global variable that holds the `ScriptHooks`. */
export const HOOKS = '__swarmscope';

export interface ScriptHooks {
  /** Gets the value of a variable named `location`. */
  value(value: unknown): unknown;
  /** Gets the object whose `location` is used. */
  owner(owner: unknown): unknown;
  /** Gets a variable named `location` that is assigned to. */
  variable(get: () => unknown, set: (value: unknown) => void): { value: unknown };
  /** Gets the argument of `eval`. */
  code(code: unknown): unknown;
  load(base: string, specifier: unknown, options?: ImportCallOptions): Promise<unknown>;
  meta(url: string): object;
}

export type ScriptKind = 'script' | 'module' | 'handler';

export interface RewrittenScript {
  /** The specifiers of a module's static imports. */
  imports: string[];
  /** Returns the code, in which each import has the address that `link` gives for it. */
  code(link?: (specifier: string) => string): string;
}

/** `url` is the base of its imports. Code with a syntax error stays as it is, so that the browser reports the error. */
export function rewriteScript(source: string, kind: ScriptKind, url: string): RewrittenScript {
  const program = /location|import|export|eval/.test(source) ? parsed(source, kind) : null;
  if (!program) return { imports: [], code: () => source };
  const text = new MagicString(source);
  const wrap = ({ start, end }: AnyNode, hook: keyof ScriptHooks): void =>
    void text.prependRight(start, ` ${HOOKS}.${hook}(`).appendLeft(end, ')');
  const unpack = (pattern: AnyNode, value: AnyNode | null | undefined): void => {
    const keys = pattern.type === 'ObjectPattern' ? pattern.properties : [];
    if (value && keys.some((one) => one.type === 'Property' && isLocation(one.key, one.computed))) wrap(value, 'owner');
  };
  const imports: Literal[] = [];
  const addImport = ({ source }: { source?: Literal | null }): void => void (source && imports.push(source));
  ancestor(program, {
    Identifier(node, _, ancestors) {
      const parent = ancestors.at(-2) as AnyNode;
      if (node.name !== 'location' || parent.type === 'UpdateExpression') return;
      wrap(node, 'value');
      if (parent.type === 'Property' && parent.shorthand) text.prependRight(node.start, 'location:');
    },
    MemberExpression(node) {
      if (node.object.type === 'Super' || !isLocation(node.property, node.computed)) return;
      wrap(node.object, 'owner');
      // The hook's parentheses end an optional chain, so it has to begin again.
      if (!node.optional && isInOptionalChain(node.object))
        text.appendLeft(node.object.end, node.computed ? '?.' : '?');
    },
    AssignmentExpression({ left, right }) {
      unpack(left, right);
      if (isLocation(left, false))
        text.update(left.start, left.end, `${HOOKS}.variable(()=>location,$=>location=$).value`);
    },
    VariableDeclarator: ({ id, init }) => unpack(id, init),
    NewExpression({ callee }) {
      // Otherwise `new` would apply to the hook.
      if (/location|import/.test(source.slice(callee.start, callee.end)))
        text.prependRight(callee.start, '(').appendLeft(callee.end, ')');
    },
    CallExpression({ callee, arguments: [code] }) {
      if (code && callee.type === 'Identifier' && callee.name === 'eval') wrap(code, 'code');
    },
    ImportExpression(node) {
      text.update(node.start, node.start + 'import'.length, `${HOOKS}.load`);
      text.prependRight(node.source.start, `${JSON.stringify(url)},`);
    },
    MetaProperty({ meta, start, end }) {
      if (meta.name === 'import') text.update(start, end, `${HOOKS}.meta(${JSON.stringify(url)})`);
    },
    ImportDeclaration: addImport,
    ExportNamedDeclaration: addImport,
    ExportAllDeclaration: addImport,
  });
  return {
    imports: imports.map(({ value }) => String(value)),
    code(link = (specifier) => specifier) {
      for (const { start, end, value } of imports) text.update(start, end, JSON.stringify(link(String(value))));
      return text.toString();
    },
  };
}

function parsed(source: string, kind: ScriptKind): Program | null {
  try {
    return parse(source, {
      ecmaVersion: 'latest',
      sourceType: kind === 'module' ? 'module' : 'script',
      allowReturnOutsideFunction: kind === 'handler',
      preserveParens: true,
    });
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

const isLocation = (key: AnyNode, isComputed: boolean): boolean =>
  key.type === 'Literal'
    ? key.value === 'location'
    : !isComputed && key.type === 'Identifier' && key.name === 'location';

function isInOptionalChain(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || isInOptionalChain(node.object);
  return node.type === 'CallExpression' && (node.optional || isInOptionalChain(node.callee));
}
