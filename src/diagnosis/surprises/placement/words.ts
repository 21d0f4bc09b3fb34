/** Builds the caption's sentence about new tasks that were not spread over the nodes, with the reason. */
import { plural, t } from '@lingui/core/macro';
import type { PlacementSurprise } from '../../../protocol/surprise.ts';
import { code, joinNames } from '../../words/wording.ts';

/** More nodes than this are counted instead of named. */
const NAMED_NODES = 2;

export function placementText(surprise: PlacementSurprise): string {
  const { count, total, nodes } = surprise;
  const tasks = count === total ? t`All ${total} new tasks` : t`${count} of ${total} new tasks`;
  return nodes.length === 1 ? oneNodeText(tasks, nodes[0]!, surprise) : severalNodesText(tasks, surprise);
}

function oneNodeText(tasks: string, node: string, { cause, services }: PlacementSurprise): string {
  switch (cause.is) {
    case 'reconnected':
      return t`${tasks} went to ${node}, the only node that had reconnected.`;
    case 'ready':
      return t`${tasks} went to ${node}, the only node that was Ready then.`;
    case 'active':
      return t`${tasks} went to ${node}, the only node that was not drained or paused.`;
    case 'available':
      return t`${tasks} went to ${node}, the only node that was Ready and Active.`;
    case 'constraint': {
      const constraint = code(cause.expression);
      return t`${tasks} went to ${node}, the only available node that met ${constraint}.`;
    }
    case 'resources':
      return t`${tasks} went to ${node}, the only available node with enough unreserved resources.`;
    case 'filters':
      return t`${tasks} went to ${node}, the only node that passed the scheduler’s filters.`;
    case 'preference':
      return t`${tasks} went to ${node}, because a placement preference favoured its group of nodes.`;
    case 'fewest-of-service': {
      const [service = ''] = services;
      return services.length === 1
        ? t`${tasks} went to ${node}, the eligible node with the fewest ${service} tasks.`
        : t`${tasks} went to ${node}, which had the fewest tasks of their services.`;
    }
    case 'fewest':
      return t`${tasks} went to ${node}, the eligible node with the fewest tasks.`;
  }
}

function severalNodesText(tasks: string, { cause, nodes: names }: PlacementSurprise): string {
  const nodes =
    names.length > NAMED_NODES ? plural(names.length, { one: '# node', other: '# nodes' }) : joinNames(names);
  if (cause.is === 'reconnected') return t`${tasks} went to ${nodes}, because no other node had reconnected.`;
  return cause.is === 'ready'
    ? t`${tasks} went to ${nodes}, because no other node was Ready then.`
    : t`${tasks} went to ${nodes}, because no other was Ready and Active.`;
}
