/** Tests placement constraints against a node's current state, because the scheduler's last report can be stale. */
import { acceptedConstraints, nodeMatches } from '../../../docker/constraints.ts';
import type { NodeView, ServiceView } from '../../../protocol/snapshot.ts';
import type { Situation } from './situation.ts';

/** A watched (real) swarm's snapshot names no operating system, so there a constraint on it counts as met. */
export function meetsConstraints(
  expressions: readonly string[] | undefined,
  { id, machine: hostname, role, address, labels, engineLabels }: NodeView,
  { isWatched, machineNamed }: Situation,
): boolean {
  if (!expressions?.length) return true;
  const constraints = acceptedConstraints(expressions).filter(
    ({ key }) => !isWatched || key.toLowerCase() !== 'node.platform.os',
  );
  const platform = { os: 'linux', architecture: machineNamed(hostname)?.architecture ?? 'x86_64' };
  const description = { hostname, platform, engineLabels };
  return nodeMatches(constraints, { id, role, spec: { annotations: { labels } }, status: { address }, description });
}

export const isAvailable = ({ state, availability }: NodeView): boolean =>
  state === 'ready' && availability === 'active';

export const canTakeTask = (constraints: ServiceView['constraints'], node: NodeView, situation: Situation): boolean =>
  isAvailable(node) && meetsConstraints(constraints, node, situation);
