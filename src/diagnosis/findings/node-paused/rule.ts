/** A node's availability is Pause. This rule reports it. A global service whose task ends there gets no other. */

import { meetsConstraints } from '../../facts/situation/meets-constraints.ts';
import { isWanted } from '../../facts/situation/task-index.ts';
import { nodeSubject, type Rule } from '../rule.ts';

export const nodePaused: Rule<'node-paused'> = (situation) =>
  situation.inactiveNodes.flatMap((node) => {
    const { id, machine, availability } = node;
    // A node has no host name until its agent has connected once.
    if (availability !== 'pause' || machine === '' || situation.isGone(id)) return [];
    const { snapshot, history, tasks } = situation;
    const { paused, ready } = history.node(id) ?? {};
    const since = paused ?? ready;
    // Find the global services that had a task here and have none now, because a paused node gets no new tasks.
    const formerServiceIds = new Set(history.services.tasksOn(id).map(({ serviceId }) => serviceId));
    for (const task of tasks.on(id)) if (isWanted(task)) formerServiceIds.delete(task.serviceId ?? '');
    const lacks = snapshot.services
      .filter((service) => service.mode === 'global' && formerServiceIds.has(service.id))
      .filter(({ constraints }) => meetsConstraints(constraints, node, situation))
      .map(({ name }) => name);
    return { severity: 'note', subject: nodeSubject(id, machine), since, causes: [since], figures: { lacks } };
  });
