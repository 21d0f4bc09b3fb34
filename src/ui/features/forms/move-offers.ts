/** The commands that come closest to moving a task: a drain, or a constraint on its service. */
import { t } from '@lingui/core/macro';
import { acceptedConstraints, type Constraint } from '../../../docker/constraints.ts';
import { quoteForTrace } from '../../../lib/text/quoting.ts';
import type { ServiceView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { availabilityCommand } from '../../actions/actions.ts';
import { machineNamed, nodeOfMachine, nodeWithId, serviceWithId } from '../../state/rows.ts';
import { hasRollingUpdates } from './rollout.ts';

export interface MoveOffer {
  label: string;
  consequence: string;
  /** Null if it cannot work, in which case `consequence` says why. */
  command: string | null;
}

/** `to` is the host on which the task was dropped. Jobs get no offers: a drain skips them, an update reruns them. */
export function moveOffers(snapshot: Snapshot, task: TaskView, to: string | null): MoveOffer[] {
  const service = serviceWithId(snapshot, task.serviceId);
  if (!service || !hasRollingUpdates(service)) return [];
  const currentNode = nodeWithId(snapshot, task.nodeId);
  const pin = to !== null && to !== currentNode?.machine ? [pinOffer(snapshot, service, to)] : [];
  if (!currentNode || currentNode.availability === 'drain') return pin;
  const [node, name] = [currentNode.machine, service.name];
  const drain = {
    label: t`Drain ${node}`,
    consequence: t`The tasks of every service stop there. Replicas are replaced on other nodes, if any is suitable.`,
    command: availabilityCommand({ snapshot, node: currentNode }, 'drain'),
  };
  if (pin[0]?.command) return [drain, ...pin];
  const avoid = {
    label: t`Keep ${name} off ${node}`,
    consequence: t`A constraint. No task of ${name} may run there, and other services stay.`,
    command: constraintCommand(
      service,
      `node.hostname!=${node}`,
      ({ operator, value }) => operator === '==' && value === node,
    ),
  };
  return [drain, avoid, ...pin];
}

function pinOffer(snapshot: Snapshot, service: ServiceView, node: string): MoveOffer {
  const { name, constraints = [] } = service;
  const label = t`Run ${name} only on ${node}`;
  const { state, availability } = nodeOfMachine(snapshot, node) ?? {};
  if (state !== 'ready' || availability !== 'active' || !machineNamed(snapshot, node)?.power)
    return { label, consequence: t`Only a running node that is Ready and Active can take new tasks.`, command: null };
  const otherConstraints = constraints.filter((text) => !acceptedConstraints([text]).some(isOnHostname)).join(', ');
  const consequence = [
    t`A constraint. It applies to all tasks of ${name}, not just this one.`,
    otherConstraints && t`${node} must also match ${otherConstraints}.`,
  ];
  return {
    label,
    consequence: consequence.join(' ').trim(),
    command: constraintCommand(
      service,
      `node.hostname==${node}`,
      // `==` another node, or `!=` this one.
      ({ operator, value }) => (operator === '==') !== (value === node),
    ),
  };
}

const isOnHostname = ({ key }: Constraint): boolean => key.toLowerCase() === 'node.hostname';

/** Returns the command that adds a constraint, and removes the host name constraints that contradict it. */
function constraintCommand(
  { name, constraints = [] }: ServiceView,
  added: string,
  contradicts: (old: Constraint) => boolean,
): string {
  const removals = constraints
    .filter((text) => acceptedConstraints([text]).filter(isOnHostname).some(contradicts))
    .map((text) => ` --constraint-rm ${quoteForTrace(text)}`);
  return `docker service update -d${removals.join('')} --constraint-add ${quoteForTrace(added)} ${name}`;
}
