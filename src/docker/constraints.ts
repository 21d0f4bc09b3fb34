/**
 * Placement constraints: `key == value` and `key != value`, all of which a node must satisfy.
 * Source: `swarmkit: manager/constraint/constraint.go`. Values compare ignoring case; label keys do not.
 */

import { ownValue } from '../lib/go-template/own-value.ts';
import { isIpv4, isPrefixedAddress, isWithin } from '../lib/subnets.ts';

type Labels = Readonly<Record<string, string>>;

/** The parts of a node object that a constraint can name. */
interface Node {
  readonly id: string;
  readonly role: string;
  readonly spec: { readonly annotations: { readonly labels: Labels } };
  readonly status: { readonly address: string };
  readonly description?: {
    readonly hostname: string;
    readonly platform: { readonly os: string; readonly architecture: string };
    readonly engineLabels?: Labels | undefined;
  } | null;
}

export interface Constraint {
  readonly key: string;
  readonly operator: '==' | '!=';
  readonly value: string;
}

export type ParsedConstraints =
  | { readonly ok: true; readonly constraints: readonly Constraint[] }
  | { readonly ok: false; readonly error: { readonly kind: 'invalid'; readonly message: string } };

/** The prefixes of label keys in constraints and spread preferences. */
const NODE_LABEL_PREFIX = 'node.labels.';
const ENGINE_LABEL_PREFIX = 'engine.labels.';

const KEY = /^[a-z_][a-z0-9\-_.]+$/i;
const VALUE = /^[a-z0-9:\-_\s.*()?+[\]\\^$|/]+$/i;
const OPERATORS = ['==', '!='] as const;

/** Parses a list of expressions. The first invalid one determines the error. */
export function parseConstraints(expressions: readonly string[]): ParsedConstraints {
  const constraints: Constraint[] = [];
  for (const expression of expressions) {
    const operator = OPERATORS.find((candidate) => expression.includes(candidate));
    if (!operator) return invalid(`constraint expected one operator from ${OPERATORS.join(', ')}`);
    const at = expression.indexOf(operator);
    const key = expression.slice(0, at).trim();
    const value = expression.slice(at + operator.length).trim();
    if (!KEY.test(key)) return invalid(`key '${key}' is invalid`);
    if (!VALUE.test(value)) return invalid(`value '${value}' is invalid`);
    constraints.push({ key, operator, value });
  }
  return { ok: true, constraints };
}

/**
 * Parses the constraints of an accepted spec. The control API has validated them, so any that fail to parse are
 * ignored.
 */
export function acceptedConstraints(expressions: readonly string[]): readonly Constraint[] {
  const parsed = parseConstraints(expressions);
  return parsed.ok ? parsed.constraints : [];
}

/** Returns true if the node satisfies all constraints. An unknown key is never satisfied. */
export function nodeMatches(constraints: readonly Constraint[], node: Node): boolean {
  return constraints.every((constraint) => satisfies(constraint, node));
}

/**
 * Returns a node's value for a label descriptor (`node.labels.zone`): "" if the label is missing, undefined if the
 * descriptor names no label.
 */
export function labelValue(descriptor: string, node: Node): string | undefined {
  if (startsWith(descriptor, NODE_LABEL_PREFIX))
    return ownValue(node.spec.annotations.labels, descriptor.slice(NODE_LABEL_PREFIX.length)) ?? '';
  if (startsWith(descriptor, ENGINE_LABEL_PREFIX))
    return ownValue(node.description?.engineLabels, descriptor.slice(ENGINE_LABEL_PREFIX.length)) ?? '';
  return undefined;
}

/** Returns the node's value for a constraint's key, or "" if it has none. */
export function constraintValue({ key }: Constraint, node: Node): string {
  return valueOfKey(key, node) ?? '';
}

const BLANK_NODE: Node = { id: '', role: '', spec: { annotations: { labels: {} } }, status: { address: '' } };

/** Returns true if the constraint's key names neither a label nor a property of a node, so that it matches none. */
export const hasUnknownKey = (expression: string): boolean =>
  acceptedConstraints([expression]).some(({ key }) => valueOfKey(key, BLANK_NODE) === undefined);

function valueOfKey(key: string, node: Node): string | undefined {
  switch (key.toLowerCase()) {
    case 'node.id':
      return node.id;
    case 'node.hostname':
      return node.description?.hostname ?? '';
    case 'node.ip':
      return node.status.address;
    case 'node.role':
      return node.role;
    case 'node.platform.os':
      return node.description?.platform.os ?? '';
    case 'node.platform.arch':
      return node.description?.platform.architecture ?? '';
    default:
      return labelValue(key, node);
  }
}

function satisfies(constraint: Constraint, node: Node): boolean {
  const value = valueOfKey(constraint.key, node);
  // An unknown key matches no node, whatever the operator.
  if (value === undefined) return false;
  return constraint.key.toLowerCase() === 'node.ip' ? matchesAddress(constraint, value) : matches(constraint, value);
}

function matches({ operator, value }: Constraint, actual: string): boolean {
  return (value.toLowerCase() === actual.toLowerCase()) === (operator === '==');
}

/** Simplified: IPv4 only, as the simulated machines have no IPv6 addresses. */
function matchesAddress({ operator, value }: Constraint, address: string): boolean {
  if (!isIpv4(value) && !isPrefixedAddress(value)) return false;
  return (isIpv4(address) && isWithin(address, value)) === (operator === '==');
}

function startsWith(descriptor: string, prefix: string): boolean {
  return descriptor.length > prefix.length && descriptor.slice(0, prefix.length).toLowerCase() === prefix;
}

function invalid(message: string): ParsedConstraints {
  return { ok: false, error: { kind: 'invalid', message } };
}
