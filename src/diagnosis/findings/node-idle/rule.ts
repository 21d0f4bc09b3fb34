/**
 * A node stays empty, because Swarm does not rebalance running tasks. The node is available, while a service without
 * constraints that was placed before it arrived has two tasks on another node.
 */

import { isAfter, latest } from '../../facts/history/event-ref.ts';
import { isAvailable } from '../../facts/situation/meets-constraints.ts';
import { silencingClock } from '../clock-wrong/rule.ts';
import { nodeSubject, type Rule } from '../rule.ts';

export const nodeIdle: Rule<'node-idle'> = (situation, found) => {
  const { snapshot, history, tasks } = situation;
  const empty = situation.emptyNodes.filter(isAvailable);
  if (empty.length === 0) return [];
  const available = snapshot.nodes.filter(isAvailable);
  // With as many tasks as nodes and one node empty, such a service has two tasks on some node.
  const crowded = snapshot.services.filter(
    ({ mode, running, desired, isConstrained }) =>
      mode === 'replicated' && !isConstrained && running === desired && running >= available.length,
  );
  if (crowded.length === 0) return [];
  // Skip a node of an architecture on which nothing runs, because the image may not exist for it.
  const architectureOf = (machine: string): string | undefined => situation.machineNamed(machine)?.architecture;
  const inUse = new Set(available.filter(({ id }) => tasks.countOn(id) > 0).map((one) => architectureOf(one.machine)));
  return empty.flatMap(({ id, machine }) => {
    if (found.absenceOf(id) || found.get(id, 'disk-full')) return [];
    if (silencingClock(machine, situation, found) || !inUse.has(architectureOf(machine))) return [];
    const { ready, activated } = history.node(id) ?? {};
    const since = latest([ready, activated]);
    const service = crowded.find((one) => isAfter(since, situation.historyOf(one)?.changed))?.name;
    if (!service) return [];
    const emptied = latest([since, ...history.services.tasksOn(id).map(({ ended }) => ended)]);
    return {
      severity: 'note',
      subject: nodeSubject(id, machine),
      since: emptied,
      causes: [since],
      figures: { service },
    };
  });
};
