/** Runs the scheduler's filters on one node for the page, without touching the scheduler's own state. */
import type { NodeRejection } from '../../../protocol/reasons.ts';
import { TaskState } from '../../store/objects.ts';
import type { Store } from '../../store/store.ts';
import { NodeInfo } from './node-info.ts';
import { Pipeline } from './pipeline.ts';

/** Returns why the node would be rejected for the task now, or null if the store lacks one of them. */
export function judgeNode(store: Store, taskId: string, nodeId: string): readonly NodeRejection[] | null {
  const [task, node] = [store.get('task', taskId), store.get('node', nodeId)];
  if (!task || !node) return null;
  const info = new NodeInfo(node, new Map());
  for (const other of store.all('task'))
    if (other.nodeId === nodeId && other.status.state > TaskState.pending && other.status.state <= TaskState.running)
      info.addTask(other);
  return new Pipeline(task, store).refusals([info], 1)[0]?.[4] ?? [];
}
