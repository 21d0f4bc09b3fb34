/** Selects the waits and decisions that the inspector's Why tab lists for an object. */
import type { Decision } from '../../protocol/decision.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Concerned, Wait } from '../../protocol/wait.ts';
import type { Inspected } from './inspected.ts';

export interface Reasons {
  waits: readonly Wait[];
  /** The latest first. */
  decisions: readonly Decision[];
}

const MAX_DECISIONS = 5;

export function reasonsAbout(inspected: Inspected, snapshot: Pick<Snapshot, 'waits' | 'decisions'> | null): Reasons {
  const { waits = [], decisions = [] } = snapshot ?? {};
  return {
    waits: waits.flatMap((wait) => narrowed(wait, inspected) ?? []),
    decisions: decisions
      .flatMap((decision) => narrowed(decision, inspected) ?? [])
      .slice(-MAX_DECISIONS)
      .reverse(),
  };
}

/** Returns the row if it concerns the object. A row that several tasks share then names the selected one. */
function narrowed<Row extends Concerned & Pick<Wait, 'setting'>>(row: Row, inspected: Inspected): Row | null {
  const { subject, setting, tasks } = row;
  switch (inspected.kind) {
    case 'service':
      return subject.id === inspected.service.id ? row : null;
    case 'task':
      return tasks.includes(inspected.task.id) ? { ...row, name: inspected.name, node: inspected.task.machine } : null;
    case 'machine': {
      const { name } = inspected.machine;
      const isOwnSetting = setting?.name === 'availability' && setting.object === name;
      return isOwnSetting || (subject.kind === 'node' && subject.name === name) ? row : null;
    }
    case 'container': {
      const { name, taskId } = inspected.container;
      return (taskId ? tasks.includes(taskId) : row.name === name && row.node === inspected.machine.name) ? row : null;
    }
    case 'swarm':
      return setting?.object === '' ? row : null;
    default:
      return null;
  }
}
