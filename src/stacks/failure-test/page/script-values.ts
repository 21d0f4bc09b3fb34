/** Works out the constant parts of expressions in a page's scripts, without running them. */
import type { AnyNode, CallExpression, Function as FunctionNode, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { UNKNOWN } from './page-call.ts';

/** An expression. Undefined if it is known to be absent, and null if nothing is known. */
export type Value = AnyNode | null | undefined;

/** The arguments with which functions are taken to be called. */
export type Arguments = ReadonlyMap<AnyNode, readonly AnyNode[]>;

type Binding = { value: Value } | { of: AnyNode; index: number; fallback: Value };

const MOST_STEPS = 12;
const MOST_CALLERS = 40;
const isFunction = (node: AnyNode): node is AnyNode & FunctionNode => node.type.includes('Function');

/** Returns `a.b.c` for such an expression, without a leading `window`. Other parts are empty. */
export function dottedName(node: AnyNode): string {
  if (node.type === 'Identifier') return node.name;
  if (node.type !== 'MemberExpression' || node.computed) return '';
  return `${dottedName(node.object)}.${dottedName(node.property)}`.replace(/^(window|self|globalThis)\./, '');
}

export class ScriptValues {
  /** Every node of the scripts. */
  readonly nodes: AnyNode[] = [];
  /** By node: the function or the script that holds it. */
  readonly #scopes = new Map<AnyNode, AnyNode>();
  readonly #bindings = new Map<AnyNode, Map<string, Binding>>();
  readonly #callers = new Map<Value, CallExpression[]>();
  readonly #programs: readonly Program[];
  readonly #location: URL;

  constructor(programs: readonly Program[], location: URL) {
    this.#programs = programs;
    this.#location = location;
    for (const program of programs)
      fullAncestor(program, (node, _state, ancestors) => {
        this.nodes.push(node);
        const scope = ancestors.findLast((one) => one !== node && isFunction(one)) ?? program;
        if (node !== program) this.#scopes.set(node, scope);
        this.#declare(node, scope);
      });
    for (const node of this.nodes) if (node.type === 'AssignmentExpression') this.#forget(node.left, node);
    for (const node of this.nodes) if (node.type === 'UpdateExpression') this.#forget(node.argument, node);
    for (const node of this.nodes) {
      const called = node.type === 'CallExpression' && this.resolve(node.callee, new Map());
      if (!called || !isFunction(called)) continue;
      this.#callers
        .set(called, this.#callers.get(called) ?? [])
        .get(called)!
        .push(node);
    }
  }

  #declare(node: AnyNode, scope: AnyNode): void {
    const bind = (within: AnyNode, pattern: AnyNode, binding: Binding): void => {
      const names = this.#bindings.get(within) ?? new Map<string, Binding>();
      this.#bindings.set(within, names);
      // Blocks are not told apart, so a name that a function declares twice is unknown.
      if (pattern.type === 'Identifier') names.set(pattern.name, names.has(pattern.name) ? { value: null } : binding);
      else for (const part of partsOf(pattern)) bind(within, part, { value: null });
    };
    if (node.type === 'VariableDeclarator') bind(scope, node.id, { value: node.init ?? null });
    if (node.type === 'FunctionDeclaration' && node.id) bind(scope, node.id, { value: node });
    if (!isFunction(node)) return;
    for (const [index, one] of node.params.entries())
      if (one.type === 'AssignmentPattern') bind(node, one.left, { of: node, index, fallback: one.right });
      else bind(node, one, { of: node, index, fallback: undefined });
  }

  /** A variable is no constant once it, or one of its properties, is assigned to. */
  #forget(target: AnyNode, place: AnyNode): void {
    if (target.type === 'MemberExpression') this.#forget(target.object, place);
    if (target.type !== 'Identifier') return;
    const names = this.#namesWith(target.name, place);
    const binding = names?.get(target.name);
    // A wrapper often adds a body to its options, and leaves their method alone.
    const isExtended = place.type === 'AssignmentExpression' && /\.body$/.test(dottedName(place.left));
    if (binding && !isExtended) names!.set(target.name, { value: null });
  }

  #namesWith(name: string, place: AnyNode): Map<string, Binding> | undefined {
    const scopes: AnyNode[] = [];
    for (let scope = this.#scopes.get(place); scope; scope = this.#scopes.get(scope)) scopes.push(scope);
    // Scripts share their top-level names, and modules mostly import a name unchanged.
    return [...scopes, ...this.#programs].map((one) => this.#bindings.get(one)).find((names) => names?.has(name));
  }

  /** Returns the ways in which the function around a node is called, and in which its callers are. */
  contextsOf(node: AnyNode, depth = 2): Arguments[] {
    let scope = this.#scopes.get(node);
    while (scope && !(isFunction(scope) && scope.params.length > 0 && this.#callers.has(scope)))
      scope = this.#scopes.get(scope);
    const callers = (depth > 0 && this.#callers.get(scope)) || [];
    if (callers.length === 0 || callers.length > MOST_CALLERS) return [new Map()];
    return callers.flatMap((caller) =>
      this.contextsOf(caller, depth - 1).map((outer) => new Map([...outer, [scope!, caller.arguments]])),
    );
  }

  /** Follows variables, parameters and properties to the expression that they stand for. */
  resolve(node: Value, given: Arguments, steps = MOST_STEPS): Value {
    if (!node) return node;
    if (steps <= 0) return null;
    if (node.type === 'MemberExpression' && !node.computed)
      return this.property(node.object, dottedName(node.property), given, steps - 1) ?? node;
    if (node.type !== 'Identifier') return node;
    const binding = this.#namesWith(node.name, node)?.get(node.name);
    if (!binding) return node.name === 'undefined' ? undefined : node;
    if ('value' in binding) return this.resolve(binding.value, given, steps - 1);
    const passed = given.get(binding.of);
    return passed ? this.resolve(passed[binding.index] ?? binding.fallback, given, steps - 1) : null;
  }

  property(node: Value, name: string, given: Arguments, steps = MOST_STEPS): Value {
    const object = this.resolve(node, given, steps);
    if (object?.type !== 'ObjectExpression') return object === undefined ? undefined : null;
    for (const one of object.properties.toReversed()) {
      if (one.type === 'SpreadElement') {
        const spread = this.property(one.argument, name, given, steps - 1);
        if (spread !== undefined) return spread;
      } else if (one.computed) return null;
      else if (keyOf(one.key) === name) return this.resolve(one.value, given, steps - 1);
    }
    return undefined;
  }

  /** Returns the text of an expression, with `UNKNOWN` for each part that is not constant. */
  text(node: Value, given: Arguments, steps = MOST_STEPS): string {
    const value = this.resolve(node, given, steps);
    const textOf = (part: Value): string => this.text(part, given, steps - 1);
    if (value?.type === 'Literal') return String(value.value);
    if (value?.type === 'BinaryExpression' && value.operator === '+') return textOf(value.left) + textOf(value.right);
    if (value?.type === 'TemplateLiteral')
      return value.quasis.map((one, at) => one.value.cooked + (one.tail ? '' : textOf(value.expressions[at]))).join('');
    const part =
      value && /^(?:document\.)?location\.(origin|host|hostname|protocol|port)$/.exec(dottedName(value))?.[1];
    return part ? this.#location[part as 'origin'] : UNKNOWN;
  }
}

export const keyOf = (key: AnyNode): string => (key.type === 'Literal' ? String(key.value) : dottedName(key));

function partsOf(pattern: AnyNode): AnyNode[] {
  if (pattern.type === 'ObjectPattern')
    return pattern.properties.map((one) => (one.type === 'Property' ? one.value : one));
  if (pattern.type === 'ArrayPattern') return pattern.elements.filter((one) => one !== null);
  if (pattern.type === 'AssignmentPattern') return [pattern.left];
  return pattern.type === 'RestElement' ? [pattern.argument] : [];
}
