/** Every event of a run, indexed by id, kind and task. The engine's own trace keeps only the newest. */
import type { EventId, EventKind, EventOf, Micros, TraceEvent } from '../../../protocol/events.ts';

/** The events that continue in a cluster at rest, or that no caption is about. */
const ROUTINE = /^(gossip|packet|net|store|endpoint|keys|network\.keys|agent\.task|raft\.snapshot|input\.connection)/;

type Test<Kind extends EventKind> = (event: EventOf<Kind>) => boolean;

interface TaskEnd {
  task: string;
  event: TraceEvent;
}

export class FullTrace {
  /** Oldest first, without gaps. */
  readonly events: TraceEvent[] = [];
  /** The time of the latest command or fault. */
  lastInputAt: Micros = 0;
  /** The time of the latest event that is not routine. */
  lastChangeAt: Micros = 0;
  private readonly byKind = new Map<string, { events: TraceEvent[]; isRoutine: boolean }>();
  private readonly byTask = new Map<string, TraceEvent[]>();
  private readonly endsBySlot = new Map<string, TaskEnd[]>();

  /** Returns true unless the event is routine. */
  note(event: TraceEvent): boolean {
    this.events.push(event);
    let ofKind = this.byKind.get(event.kind);
    if (!ofKind) this.byKind.set(event.kind, (ofKind = { events: [], isRoutine: ROUTINE.test(event.kind) }));
    ofKind.events.push(event);
    if (ofKind.isRoutine) return false;
    this.lastChangeAt = event.at;
    if (event.kind === 'input.fault' || event.kind === 'input.request') this.lastInputAt = event.at;
    const task = idIn(event, 'task');
    if (task && !this.byTask.get(task)?.push(event)) this.byTask.set(task, [event]);
    const hasFailed = event.kind === 'task.state' && ['failed', 'rejected'].includes(event.data.state);
    if (task && (hasFailed || event.kind === 'container.exited')) {
      const slot = this.slotOf(task);
      if (!this.endsBySlot.get(slot)?.push({ task, event })) this.endsBySlot.set(slot, [{ task, event }]);
    }
    return true;
  }

  /** Returns the exits and the reported failures in a task's slot. */
  endsBeside(task: string): readonly TaskEnd[] {
    return this.endsBySlot.get(this.slotOf(task)) ?? [];
  }

  private slotOf(task: string): string {
    const created = this.ofTask(task, 'task.created');
    return created ? `${idIn(created, 'service')} ${created.data.slot || idIn(created, 'node')}` : '';
  }

  get(id: EventId): TraceEvent | undefined {
    return this.events[id - (this.events[0]?.id ?? 0)];
  }

  last<Kind extends EventKind>(kind: Kind, test: Test<Kind> = () => true): EventOf<Kind> | undefined {
    return this.ofKind(kind).findLast(test);
  }

  /** Returns the events of a kind from a time on, oldest first. */
  since<Kind extends EventKind>(at: Micros, kind: Kind, test: Test<Kind> = () => true): EventOf<Kind>[] {
    const events = this.ofKind(kind);
    return events.slice(events.findLastIndex((event: { at: Micros }) => event.at < at) + 1).filter(test);
  }

  has<Kind extends EventKind>(at: Micros, kind: Kind, test?: Test<Kind>): boolean {
    return this.since(at, kind, test).length > 0;
  }

  /** Returns the first event of a kind about a task. */
  ofTask<Kind extends EventKind>(id: string, kind: Kind, test: Test<Kind> = () => true): EventOf<Kind> | undefined {
    return (this.byTask.get(id)?.filter((event) => event.kind === kind) as EventOf<Kind>[] | undefined)?.find(test);
  }

  private ofKind<Kind extends EventKind>(kind: Kind): EventOf<Kind>[] {
    return (this.byKind.get(kind)?.events ?? []) as EventOf<Kind>[];
  }
}

/** Returns the id of an event's object of this kind. */
export function idIn({ objects }: Pick<TraceEvent, 'objects'>, kind: 'task' | 'service' | 'node'): string | undefined {
  return objects.find((object) => object.startsWith(`${kind}:`))?.slice(kind.length + 1);
}

/** Returns true if an event happened on a host or is about it. A fault of several links is about all hosts. */
export function concernsHost(event: TraceEvent | undefined, host: string): boolean {
  if (event?.kind === 'input.fault' && 'machines' in event.data) return true;
  return event !== undefined && (event.machine === host || event.objects.includes(`machine:${host}`));
}
