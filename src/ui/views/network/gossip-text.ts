/** Describes what the nodes currently know through gossip. */
import { plural, t } from '@lingui/core/macro';
import type { GossipView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { taskName, taskWithId } from '../../state/rows.ts';
import { gapsOf } from './gossip-gap.ts';
import { withoutIds } from './names.ts';

/** Maps each subject to the nodes that something is true of. */
function group(pairs: readonly (readonly [subject: string, node: string])[]): [string, string[]][] {
  const groups = new Map<string, Set<string>>();
  for (const [subject, node] of pairs) groups.set(subject, (groups.get(subject) ?? new Set()).add(node));
  return [...groups].map(([subject, nodes]) => [subject, [...nodes]]);
}

/** One sentence for each task that some load balancer is out of date about. */
export function gapSentences(snapshot: Snapshot): string[] {
  const gaps = [...gapsOf(snapshot).values()];
  const stale = gaps.flatMap(({ balancer, stale }) =>
    balancer.destinations
      .filter(({ endpoint }) => stale.has(endpoint))
      .map(({ name }) => [withoutIds(name), balancer.machine] as const),
  );
  const missing = gaps.flatMap(({ balancer, missing }) =>
    missing.flatMap((id) => taskWithId(snapshot, id) ?? []).map((task) => [taskName(task), balancer.machine] as const),
  );
  return [
    ...group(stale).map(([task, [node, ...others]]) => {
      const count = others.length + 1;
      return plural(count, {
        one: `${node} still sends requests to ${task}, which is gone.`,
        other: `# nodes still send requests to ${task}, which is gone.`,
      });
    }),
    ...group(missing).map(([task, [node, ...others]]) => {
      const count = others.length + 1;
      return plural(count, {
        one: `${node} has not learned about ${task} yet.`,
        other: `# nodes have not learned about ${task} yet.`,
      });
    }),
  ];
}

/** One sentence for each node that another node does not consider alive, or one that says that all is well. */
export function membershipSentences(gossip: readonly GossipView[]): string[] {
  const about = (state: GossipView['doubts'][number]['state']) =>
    group(
      gossip.flatMap(({ machine, doubts }) =>
        doubts.filter((doubt) => doubt.state === state).map((doubt) => [doubt.machine, machine] as const),
      ),
    );
  const sentences = [
    ...about('failed').map(([peer, [node, ...others]]) => {
      const count = others.length + 1;
      return plural(count, { one: `${node} marked ${peer} as failed.`, other: `# nodes marked ${peer} as failed.` });
    }),
    ...about('suspect').map(([peer, [node, ...others]]) => {
      const count = others.length + 1;
      return plural(count, {
        one: `${node} suspects that ${peer} has failed.`,
        other: `# nodes suspect that ${peer} has failed.`,
      });
    }),
    ...about('left').map(([peer]) => t`${peer} has left.`),
  ];
  if (sentences.length > 0) return sentences;
  const count = gossip.length;
  if (count === 0) return [t`No node is in a swarm.`];
  return [plural(count, { one: 'The swarm has only one node.', other: 'All # nodes consider each other alive.' })];
}
