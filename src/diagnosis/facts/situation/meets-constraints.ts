/** Tests placement constraints against a node's current state, because the scheduler's last report can be stale. */

import { acceptedConstraints, nodeMatches } from '../../../docker/constraints.ts';
import type { NodeView, ServiceView } from '../../../protocol/snapshot.ts';
import { hostFacts } from '../../assessment/known.ts';
import type { Situation } from './situation.ts';

/** A constraint on an operating system that is unknown counts as met. */
export function meetsConstraints(
  expressions: readonly string[] | undefined,
  { id, machine: hostname, role, address, labels, engineLabels }: NodeView,
  { machineNamed }: Situation,
): boolean {
  if (!expressions?.length) return true;
  const machine = machineNamed(hostname);
  const os = machine ? hostFacts(machine).os : 'linux';
  const constraints = acceptedConstraints(expressions).filter(
    ({ key }) => os !== 'unknown' || key.toLowerCase() !== 'node.platform.os',
  );
  const platform = { os, architecture: machine?.architecture ?? 'x86_64' };
  const description = { hostname, platform, engineLabels };
  return nodeMatches(constraints, { id, role, spec: { annotations: { labels } }, status: { address }, description });
}

export const isAvailable = ({ state, availability }: NodeView): boolean =>
  state === 'ready' && availability === 'active';

export const canTakeTask = (constraints: ServiceView['constraints'], node: NodeView, situation: Situation): boolean =>
  isAvailable(node) && meetsConstraints(constraints, node, situation);
