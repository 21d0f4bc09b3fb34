/** The receipt of an update: slot by slot, what went, what came, when, and how long the slot was without a running task. */
import type { Micros, TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';

export interface UpdatedSlot {
  slot: number;
  /** When its new task was created, ran, and where. */
  created: Micros;
  running: Micros | null;
  machine: string;
  state: string;
  /** When the old one was told to go. */
  told: Micros | null;
}

/** The slots that the last update has touched, in the order in which it did; empty when none is remembered. */
export function updateOf(service: ServiceView, own: readonly TraceEvent[]): UpdatedSlot[] {
  const began = own.findLast(({ kind }) => kind === 'service.update.started' || kind === 'service.update.rolled-back');
  if (!began) return [];
  const slots = new Map<string, UpdatedSlot & { task: string }>();
  for (const event of own) {
    if (event.id < began.id) continue;
    const task = event.objects.find((ref) => ref.startsWith('task:')) ?? '';
    const slot = Number(event.data?.slot ?? 0);
    if (event.kind === 'task.created' && event.objects.includes(`service:${service.id}`))
      slots.set(`${slot} ${task}`, {
        task,
        slot,
        created: event.at,
        running: null,
        machine: '',
        state: 'new',
        told: null,
      });
    const known = slots.get(`${slot} ${task}`);
    if (event.kind === 'task.state' && known) {
      known.state = String(event.data?.state);
      known.machine = String(event.data?.hostname ?? known.machine);
      if (known.state === 'running') known.running ??= event.at;
    }
    if (event.kind === 'task.desired' && event.data?.to === 'shutdown' && !known)
      for (const other of slots.values()) if (other.slot === slot && other.told === null) other.told = event.at;
  }
  return [...slots.values()];
}
