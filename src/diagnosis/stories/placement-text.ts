/** Says where tasks are placed. */
import { plural, t } from '@lingui/core/macro';
import type { Placement } from '../../protocol/story.ts';
import { listOf } from '../words/wording.ts';

/** `web.1 on node3 and web.6 on node2`, or counts when there are many. */
export function describePlacements(placements: readonly Placement[]): string {
  if (placements.length <= 3) return listOf(placements.map(({ task, node }) => t`${task} on ${node}`));
  const count = placements.length;
  const nodes = new Set(placements.map(({ node }) => node)).size;
  return plural(nodes, { one: `${count} tasks on one node`, other: `${count} tasks on # nodes` });
}
