/** Writes the sentences that say what the nodes know through gossip, and where that is out of date. */
import { plural, t } from '@lingui/core/macro';
import type { GossipView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { withoutIds } from '../../../protocol/task-slot.ts';
import { gapsOf } from '../shared/backends/gossip-gap.ts';

/** Groups pairs by their subject. Returns each subject with its first node and its number of nodes. */
function groupBySubject(pairs: readonly (readonly [subject: string, node: string])[]): [string, string, number][] {
  const groups = new Map<string, Set<string>>();
  for (const [subject, node] of pairs) groups.set(subject, (groups.get(subject) ?? new Set()).add(node));
  return [...groups].map(([subject, nodes]) => [subject, [...nodes][0]!, nodes.size]);
}

/** One sentence for each task that some load balancer is out of date about. */
export function gapSentences(snapshot: Snapshot): string[] {
  const gaps = [...gapsOf(snapshot).values()];
  const stale = gaps.flatMap(({ balancer, stale }) =>
    balancer.destinations
      .filter(({ endpoint }) => stale.has(endpoint))
      .map(({ name }) => [withoutIds(name), balancer.machine] as const),
  );
  // Behind a partition, two tasks of one slot can run, so each is named with its node.
  const endpoints = new Map(gaps.length > 0 ? snapshot.network?.endpoints.map((one) => [one.task, one]) : []);
  const missing = gaps.flatMap(({ balancer, missing }) =>
    missing.map((id) => {
      const { name, machine: host } = endpoints.get(id)!;
      const task = withoutIds(name);
      return [t`${task} on ${host}`, balancer.machine] as const;
    }),
  );
  return [
    ...groupBySubject(stale).map(([task, node, count]) =>
      plural(count, {
        one: `${node} still sends requests to a container of ${task} that is gone.`,
        other: `# nodes still send requests to a container of ${task} that is gone.`,
      }),
    ),
    ...groupBySubject(missing).map(([task, node, count]) =>
      plural(count, {
        one: `${node} does not know ${task}.`,
        other: `# nodes do not know ${task}.`,
      }),
    ),
  ];
}

/** One sentence for each node that another node does not consider alive, or one that says that there is none. */
export function membershipSentences(gossip: readonly GossipView[]): string[] {
  const about = (state: GossipView['doubts'][number]['state']) =>
    groupBySubject(
      gossip.flatMap(({ machine, doubts }) =>
        doubts.filter((doubt) => doubt.state === state).map((doubt) => [doubt.machine, machine] as const),
      ),
    );
  const sentences = [
    ...about('failed').map(([peer, node, count]) =>
      plural(count, { one: `${node} marked ${peer} as failed.`, other: `# nodes marked ${peer} as failed.` }),
    ),
    ...about('suspect').map(([peer, node, count]) =>
      plural(count, {
        one: `${node} suspects that ${peer} has failed.`,
        other: `# nodes suspect that ${peer} has failed.`,
      }),
    ),
    ...about('left').map(([peer, node, count]) =>
      plural(count, {
        one: `${node} saw ${peer} leave the gossip cluster.`,
        other: `# nodes saw ${peer} leave the gossip cluster.`,
      }),
    ),
  ];
  if (sentences.length > 0) return sentences;
  const count = gossip.length;
  if (count === 0) return [t`No node takes part.`];
  // Nodes that have never met have no doubts about each other either.
  return [plural(count, { one: 'Only one node takes part.', other: '# nodes take part, and none suspects another.' })];
}
