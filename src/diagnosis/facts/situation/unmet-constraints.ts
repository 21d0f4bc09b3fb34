/** Finds the constraints that no node meets, and the label that one of them was probably meant to match. */

import { acceptedConstraints, type Constraint, hasUnknownKey } from '../../../docker/constraints.ts';
import { suggestSpellings } from '../../../lib/spelling-suggestions.ts';
import type { LabelNearMiss } from '../../../protocol/finding.ts';
import type { NodeView } from '../../../protocol/snapshot.ts';
import { meetsConstraints } from './meets-constraints.ts';
import type { Situation } from './situation.ts';

type Label = LabelNearMiss['label'];

const SCOPED_KEY = /^(?<scope>node|engine)\.labels\.(?<key>.+)$/i;
const PREFIX = /^((node|engine)\.)?labels?\./i;
/** The values with which people mark that a node has something. */
const YES = /^(true|yes|y|on|1|)$/i;

/** Of several near misses, the one that comes first here is the likeliest. */
const LIKELIEST_FIRST: readonly LabelNearMiss['is'][] = ['prefixed', 'scope', 'unscoped', 'case', 'key', 'value'];

const presentNodes = (situation: Situation): NodeView[] =>
  situation.snapshot.nodes.filter(({ id }) => !situation.isGone(id));

/** Returns the constraints that no node meets even singly, else all if none meets them together, else none. */
export function unmetConstraints(expressions: readonly string[], situation: Situation): readonly string[] {
  const nodes = presentNodes(situation);
  const isMet = (some: readonly string[]): boolean => nodes.some((node) => meetsConstraints(some, node, situation));
  if (isMet(expressions)) return [];
  const unmet = expressions.filter((one) => !isMet([one]));
  return unmet.length > 0 ? unmet : expressions;
}

export function labelNearMiss(expressions: readonly string[], situation: Situation): LabelNearMiss | undefined {
  const nodes = presentNodes(situation);
  const misses = expressions.flatMap((expression) => {
    const [constraint] = acceptedConstraints([expression]);
    if (constraint?.operator !== '==') return [];
    // Any other key names a property of the node, such as its role.
    if (!SCOPED_KEY.test(constraint.key) && !hasUnknownKey(expression)) return [];
    if (nodes.some((node) => meetsConstraints([expression], node, situation))) return [];
    return nodes.flatMap((node) =>
      labelsOf(node).flatMap((label): LabelNearMiss | [] => {
        const miss = compare(constraint, label);
        return miss ? { ...miss, constraint: expression, node: node.machine, label } : [];
      }),
    );
  });
  const valueRank = ({ wanted, label }: LabelNearMiss): number =>
    isSameValue(wanted.value, label.value) ? 0 : isSimilar(wanted.value, label.value) ? 1 : 2;
  return misses.sort(
    (a, b) => valueRank(a) - valueRank(b) || LIKELIEST_FIRST.indexOf(a.is) - LIKELIEST_FIRST.indexOf(b.is),
  )[0];
}

const labelsOf = ({ labels, engineLabels = {} }: NodeView): Label[] => [
  ...Object.entries(labels).map(([key, value]): Label => ({ scope: 'node', key, value })),
  ...Object.entries(engineLabels).map(([key, value]): Label => ({ scope: 'engine', key, value })),
];

/** Says how a label differs from the one that the constraint asks for. Returns null if it is another label. */
function compare(constraint: Constraint, label: Label): Pick<LabelNearMiss, 'is' | 'wanted'> | null {
  const { value } = constraint;
  const { scope, key = constraint.key } = SCOPED_KEY.exec(constraint.key)?.groups ?? {};
  const miss = (is: LabelNearMiss['is']): Pick<LabelNearMiss, 'is' | 'wanted'> => ({ is, wanted: { key, value } });
  if (scope === undefined)
    return `.${key}`.toLowerCase().endsWith(`.${label.key.toLowerCase()}`) ? miss('unscoped') : null;
  if (label.key === key && label.scope !== scope.toLowerCase()) return miss('scope');
  if (label.key === key)
    return isSimilar(value, label.value) || [value, label.value].every((one) => YES.test(one)) ? miss('value') : null;
  if (label.key.replace(PREFIX, '') === key) return miss('prefixed');
  if (label.key.toLowerCase() === key.toLowerCase()) return miss('case');
  // `--label-add disk:ssd` makes a key without a value.
  const isJoined = label.value === '' && isSimilar(`${key}=${value}`, label.key);
  return isJoined || (isSimilar(key, label.key) && isSameValue(value, label.value)) ? miss('key') : null;
}

/** A constraint compares values without regard to case. */
const isSameValue = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

function isSimilar(a: string, b: string): boolean {
  const [one, other] = [a.toLowerCase(), b.toLowerCase()];
  const [shorter, longer] = one.length < other.length ? [one, other] : [other, one];
  return (shorter.length >= 3 && longer.includes(shorter)) || suggestSpellings(longer, [shorter]).length > 0;
}
