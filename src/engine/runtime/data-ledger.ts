/**
 * Remembers what the latest containers of each slot hold, so that `container.started` can say what the next one lacks. It
 * only observes: nothing in the simulation depends on it.
 *
 * A slot is known by its name, such as `db.1`, so it outlasts a service that is removed and created again from the same
 * image repository. A global task's slot is its node. Jobs are left out. To keep the state small, a container is entered
 * only if it may hold data or follows one that did.
 */
import type { Micros } from '../../protocol/events.ts';
import type { MissingData } from '../../protocol/missing-data.ts';
import { seconds } from '../kernel/time.ts';
import { lossBetween } from './compare-holdings.ts';
import { type Container, SERVICE_ID } from './container.ts';
import { type Holdings, holdingsOf, isEmpty } from './holdings.ts';
import type { RecordCounts } from './program.ts';
import type { Runtime } from './runtime.ts';

interface Holder {
  machine: string;
  container: string;
  serviceId: string;
  repository: string;
  startedAt: Micros;
  /** The container's data at its exit. It is null while the container is up. */
  held: Holdings | null;
  /** The records that init scripts created in an earlier container, whose data this one has taken over. */
  seeded?: RecordCounts | undefined;
  /** Its machine has lost its disk since. */
  isWiped?: true;
}

/** The containers of each slot, in the order of their starts. */
export type DataLedgerState = Map<string, Holder[]>;

/** A container that ends sooner than this and holds nothing is a failed attempt, and its successor is compared with its predecessor. */
const SHORTEST_TENURE: Micros = seconds(10);
const HOLDERS_PER_SLOT = 3;

export class DataLedger {
  private readonly slots: DataLedgerState;
  private readonly runtimeOf: (machine: string) => Runtime;

  constructor(slots: DataLedgerState, runtimeOf: (machine: string) => Runtime) {
    this.slots = slots;
    this.runtimeOf = runtimeOf;
  }

  /** Returns the data that a starting container lacks, compared with the previous one of its slot. Null if none. */
  starting(machine: string, container: Container): MissingData | null {
    const previous = this.slots.get(slotOf(container))?.at(-1);
    if (!previous) return null;
    const holder = this.watch(machine, container)!;
    // With `start-first`, the previous container is still up, so its data is read now.
    const holdings = previous.held ?? this.holdingsNow(previous);
    if (!holdings || (previous.serviceId !== holder.serviceId && previous.repository !== holder.repository))
      return null;
    const loss = lossBetween(
      { holdings, runtime: this.runtimeOf(previous.machine), isWiped: previous.isWiped === true },
      { runtime: this.runtimeOf(machine), container },
    );
    // No records were lost, so this container takes over those of the init scripts too.
    if (!loss || loss.unit === 'file') holder.seeded = holdings.records?.seeded;
    return loss && { container: previous.container, from: previous.machine, ...loss };
  }

  /** Lists the data of ended containers that have no successor yet, and that none could get back. */
  irrecoverable(): (MissingData & { slot: string })[] {
    return [...this.slots].flatMap(([slot, holders]) => {
      const { held, machine, container, isWiped = false } = holders.at(-1)!;
      const loss = held && lossBetween({ holdings: held, runtime: this.runtimeOf(machine), isWiped }, null);
      return loss ? { slot, container, from: machine, ...loss } : [];
    });
  }

  /** Enters a running container that may come to hold data, so that a successor finds it. Null if it has no slot. */
  watch(machine: string, container: Container): Holder | null {
    const slot = slotOf(container);
    if (slot === '') return null;
    const holders = this.slots.get(slot) ?? [];
    const known = holders.find((one) => one.container === container.id);
    if (known) return known;
    const { id, config, startedAt } = container;
    const holder: Holder = {
      machine,
      container: id,
      serviceId: config.labels[SERVICE_ID] ?? '',
      // Strips the tag and the digest.
      repository: config.image.replace(/(:[^/@]*)?(@.*)?$/, ''),
      startedAt: startedAt ?? 0,
      held: null,
    };
    this.slots.set(slot, [...holders, holder].sort((a, b) => a.startedAt - b.startedAt).slice(-HOLDERS_PER_SLOT));
    return holder;
  }

  /** Records an exiting container's data while its main process still has its state. Only the first call counts. */
  ending(container: Container, now: Micros): void {
    const slot = slotOf(container);
    const holder = this.slots.get(slot)?.find((one) => one.container === container.id);
    if (!holder || holder.held) return;
    holder.held = this.holdingsNow(holder, container);
    const holders = this.slots.get(slot)!;
    const hasData = holder.held !== null && !isEmpty(holder.held);
    const hasServed = now - holder.startedAt >= SHORTEST_TENURE && container.health.status !== 'starting';
    // A container that had data or really served replaces its predecessors. It stays in the list only if it has data.
    const superseding = hasData || hasServed ? holders.slice(holders.indexOf(holder)) : holders;
    const kept = superseding.filter((one) => one !== holder || hasData);
    if (kept.length > 0) this.slots.set(slot, kept);
    else this.slots.delete(slot);
  }

  diskLost(machine: string): void {
    for (const holders of this.slots.values())
      for (const holder of holders) if (holder.machine === machine) holder.isWiped = true;
  }

  private holdingsNow({ machine, container: id, seeded }: Holder, given?: Container): Holdings | null {
    const runtime = this.runtimeOf(machine);
    const container = given ?? runtime.state.containers.get(id);
    if (!container) return null;
    const { records, files } = holdingsOf(runtime, container);
    return { records: records && { ...records, seeded: records.seeded ?? seeded }, files };
  }
}

/** Returns `SERVICE.SLOT` or `SERVICE.NODE_ID`. It is empty for a container that is not a service's running task. */
function slotOf({ taskId, isRerun, config }: Container): string {
  const name = config.labels['com.docker.swarm.task.name'];
  return taskId === null || !name || isRerun || config.isJob ? '' : name.slice(0, name.lastIndexOf('.'));
}
