/** The settings behind the scheduler's results, as it reports them: which ruled out nodes, and what preferences did. */

import { labelValue } from '../../../docker/constraints.ts';
import { memoryValue, type Setting, settingOf } from '../../../protocol/settings.ts';
import type { DecisionReport } from '../../kernel/journal.ts';
import { decisionOnTasks, defeating, serviceSetting } from '../../store/concerned.ts';
import type { Node, Task } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { strictestConstraint } from '../orchestrator/constraint-setting.ts';
import type { FilterName } from './filter.ts';
import { hostname, type NodeInfo } from './node-info.ts';

/** Returns the setting by which a filter has rejected some of these nodes, or null if it is no setting's doing. */
export function settingBehind(filter: FilterName, task: Task, nodes: readonly NodeInfo[]): Setting | null {
  const { placement, reservations } = task.spec;
  switch (filter) {
    case 'ready': {
      const inactive = nodes.find(({ node }) => node.status.state === 'ready' && node.spec.availability !== 'active');
      return inactive ? settingOf('availability', hostname(inactive), inactive.node.spec.availability) : null;
    }
    case 'constraints':
      return strictestConstraint(
        task,
        placement.constraints,
        nodes.map(({ node }) => node),
      );
    case 'resources':
      if (nodes.some(({ freeMemory }) => freeMemory < reservations.memoryBytes))
        return serviceSetting(task, 'reserve-memory', memoryValue(reservations.memoryBytes));
      return nodes.some(({ freeCpus }) => freeCpus < reservations.nanoCpus)
        ? serviceSetting(task, 'reserve-cpu', reservations.nanoCpus / 1e9)
        : null;
    case 'max-replicas':
      return serviceSetting(task, 'replicas-max-per-node', placement.maxReplicas);
    default:
      return null;
  }
}

/** Reports what the first preference that misfired has done to these newly placed tasks, or else the first of all. */
export function preferenceDecision(reader: StoreReader, placed: readonly Task[], hasChoice: boolean): DecisionReport {
  const first = placed[0]!;
  const reports = first.spec.placement.preferences.map((descriptor) => {
    const setting = serviceSetting(first, 'placement-pref', `spread=${descriptor}`);
    const hasLabel = (node: Node | undefined): boolean => Boolean(node && labelValue(descriptor, node));
    if (!hasChoice || ![...reader.all('node')].some(hasLabel))
      return defeating(decisionOnTasks('preference-ignored', placed, reader, setting));
    const strays = placed.filter(({ nodeId }) => !hasLabel(reader.get('node', nodeId)));
    return strays.length > 0
      ? defeating(decisionOnTasks('unlabelled-share', strays, reader, setting))
      : decisionOnTasks('spread', placed, reader, setting);
  });
  return reports.find(({ defeats }) => defeats) ?? reports[0]!;
}
