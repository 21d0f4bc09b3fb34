/** A node has failed or cannot be heard, and the managers have not marked it Down. */
import { SECOND } from '../../history/event-ref.ts';
import { isRunning } from '../../situation/task-index.ts';
import { nodeSubject, type Rule } from '../rule.ts';
import { causesOf, failedNodes } from './absence.ts';

/** A healthy node can take this long to find a new leader. */
const FINDS_LEADER_WITHIN = 12 * SECOND;

export const nodeSilent: Rule<'node-silent'> = {
  needs: 'api',
  find(situation, found) {
    const { now, history, reach, hasLeader, tasks } = situation;
    return failedNodes(situation).flatMap((absent) => {
      const { id, name, role, node, outage } = absent;
      if (node?.state === 'down') return [];
      const changed = history.nodes.nodes.get(id)?.changed;
      const unheard = node?.silence ? { id: 0, at: node.silence.heardAt } : node?.state === 'ready' ? null : changed;
      const isUnreachable = node?.manager?.reachability === 'unreachable';
      if (!outage && (!hasLeader || (!isUnreachable && unheard && now - unheard.at < FINDS_LEADER_WITHIN))) return [];
      const since = outage
        ? absent.since
        : unheard && { id: 0, at: unheard.at + (isUnreachable ? 0 : FINDS_LEADER_WITHIN) };
      const needsHelp = !reach.hasQuorum || outage === 'locked' || outage === 'error' || (!outage && isUnreachable);
      return {
        severity: needsHelp ? 'problem' : 'progress',
        subject: nodeSubject(id, name),
        since,
        causes: causesOf(absent, found),
        figures: {
          role,
          outage,
          state: node?.state ?? 'unknown',
          tasks: tasks.on(id).filter(isRunning).length,
          hasLeader,
        },
      };
    });
  },
};
