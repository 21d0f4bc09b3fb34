/** A node's availability is Drain. This rule detects that, and words.ts has the text for the user. */
import { isAbandoned } from '../../../protocol/task-slot.ts';
import { latest } from '../../facts/history/event-ref.ts';
import { nodeSubject, type Rule } from '../rule.ts';

export const nodeDrained: Rule<'node-drained'> = (situation, found) =>
  situation.inactiveNodes.flatMap(({ id, machine, availability }) => {
    // A node has no host name until its agent has connected once.
    if (availability !== 'drain' || machine === '' || situation.isGone(id)) return [];
    const { history, tasks } = situation;
    const { drained, drainAsked, ready } = history.node(id) ?? {};
    // A node can also join as drained.
    const since = latest([drained, drainAsked]) ?? ready;
    // Count the tasks that have yet to stop. A drain leaves standalone containers and jobs alone. Count none if the
    // node is absent or there is no leader, because their end could not be reported.
    const left =
      found.absenceOf(id) || !situation.hasLeader
        ? 0
        : tasks.on(id).filter((task) => task.serviceId && task.desiredState !== 'complete' && !isAbandoned(task))
            .length;
    return {
      severity: left > 0 ? 'progress' : 'note',
      subject: nodeSubject(id, machine),
      since,
      causes: [since],
      figures: { tasks: left },
    };
  });
