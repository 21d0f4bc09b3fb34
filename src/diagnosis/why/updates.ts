/** Reconstructs a service's last rolling update from its events, slot by slot, for the inspector's Why tab. */
import { isKind, type Micros, type TraceEvent } from '../../protocol/events.ts';
import type { TaskStateName } from '../../protocol/snapshot.ts';
import { objectId } from '../facts/history/event-ref.ts';

/** The new task of one slot. */
export interface UpdatedSlot {
  task: string;
  slot: number;
  created: Micros;
  /** When it began to run; null if it has not. */
  running: Micros | null;
  machine: string;
  state: TaskStateName;
  /** The leader has told it to stop since, which a node that is away never confirms. */
  isUnwanted?: true;
}

/** Returns the slots in the order in which the update reached them. */
export function updateOf(serviceEvents: readonly TraceEvent[]): UpdatedSlot[] {
  const start = serviceEvents.findLast(isKind('service.update.started', 'service.update.rolled-back'));
  if (!start) return [];
  const slots = new Map<string, UpdatedSlot>();
  for (const event of serviceEvents) {
    const { id, at, kind, data } = event;
    if (id < start.id) continue;
    const task = objectId(event, 'task') ?? '';
    const slot = slots.get(task);
    if (kind === 'task.created' && (data.reasonCode?.code === 'update' || data.reasonCode?.code === 'rollback'))
      slots.set(task, { task, slot: data.slot, created: at, running: null, machine: '', state: 'new' });
    else if (kind === 'task.desired' && slot && (data.to === 'shutdown' || data.to === 'remove'))
      slot.isUnwanted = true;
    else if (kind === 'task.state' && slot) {
      slot.state = data.state;
      slot.machine = data.hostname ?? slot.machine;
      if (data.state === 'running') slot.running ??= at;
    }
  }
  return [...slots.values()];
}
