/** Finds the data that a copy loses, leaves behind on a node, or splits between servers. */
import { countDataSets, storageOf } from '../../diagnosis/assessment/data-sets.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import type { MissingData } from '../../protocol/missing-data.ts';
import type { DataHarm, DataLoss, DataSplit } from '../../protocol/outcome.ts';
import type { MachineView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import type { World } from '../simulation/world.ts';
import { placeOf, standingsOf } from './standing.ts';

export class DataWatch {
  readonly #world: World;
  readonly #first: Snapshot;
  readonly #lostBefore: ReadonlySet<string>;
  /** By the container that held the data. */
  readonly #losses = new Map<string, DataLoss>();
  /** By service. */
  readonly #splits = new Map<string, DataSplit>();

  constructor(world: World) {
    this.#world = world;
    this.#first = world.snapshot();
    this.#lostBefore = new Set(world.irrecoverableData().map(keyOf));
    this.#noteReplicas(this.#first);
  }

  note(events: readonly TraceEvent[]): void {
    for (const { kind, data } of events) {
      if (kind !== 'container.started') continue;
      // A task's container is named `SERVICE.SLOT.TASK`.
      const service = data.name.replace(/(\.\w+){2}$/, '');
      if (data.missing) this.#noteLoss(service, data.missing);
      this.#noteOverlap(service, data.name);
    }
  }

  /** The harms so far. Replicas that have separate data count even if they had it from the beginning. */
  get harms(): DataHarm[] {
    const snapshot = this.#world.snapshot();
    this.#noteReplicas(snapshot);
    for (const missing of this.#world.irrecoverableData())
      if (!this.#losses.has(missing.container)) this.#noteLoss(missing.slot.replace(/\.\w+$/, ''), missing);
    const losses = [...this.#losses.values()];
    const moves = this.#moves(snapshot).filter(({ service }) => !losses.some((one) => one.service === service));
    return [...this.#splits.values(), ...losses, ...moves];
  }

  #noteLoss(service: string, missing: MissingData): void {
    const { container, from, unit, count, reason } = missing;
    if (this.#lostBefore.has(keyOf(missing))) return;
    const is = reason.is === 'stayed' || reason.is === 'unmounted' ? 'stranded' : 'lost';
    this.#losses.set(container, { is, service, from, amount: { count, unit }, reason: reason.is });
  }

  #noteReplicas(snapshot: Snapshot): void {
    for (const { service, live } of standingsOf(snapshot).values()) {
      const hosts = service.unreplicatedData ? live.map(({ machine }) => hostNamed(snapshot, machine)) : [];
      if (hosts.length > 1) this.#noteSplit(service, service.unreplicatedData!, hosts);
    }
  }

  /** With `start-first`, the only task of a database meets its successor, if only for a moment. */
  #noteOverlap(name: string, started: string): void {
    const { services, machines } = this.#world.snapshot();
    const service = services.find((one) => one.name === name);
    if (!service?.mounts || service.desired !== 1) return;
    const containers = machines.flatMap((host) =>
      host.power ? host.containers.flatMap((one) => (one.name.startsWith(`${name}.`) ? { ...one, host } : [])) : [],
    );
    const next = containers.find((one) => one.name === started);
    const startedAt = next?.startedAt ?? 0;
    const old = containers.find(
      (one) => one !== next && (one.startedAt ?? Infinity) < startedAt && (one.finishedAt ?? Infinity) > startedAt,
    );
    const folder = next && old && this.#world.dataFolderOf(service.id);
    if (folder && countDataSets(service, folder, [old.host, next.host]) === 1)
      this.#noteSplit(service, folder, [old.host, next.host]);
  }

  #noteSplit(service: ServiceView, folder: string, hosts: readonly (MachineView | undefined)[]): void {
    const sets = Math.max(countDataSets(service, folder, hosts), this.#splits.get(service.name)?.sets ?? 0);
    this.#splits.set(service.name, { is: 'split', service: service.name, sets });
  }

  /** A database that is still empty has nothing to miss, but whatever it had would stay behind in the same way. */
  #moves(snapshot: Snapshot): DataLoss[] {
    return [...standingsOf(this.#first).values()].flatMap(({ service, live }) => {
      const now = (service.mounts && standingsOf(snapshot).get(service.id)?.live) ?? [];
      const moved = live.find((old) => now.some((one) => placeOf(one) === placeOf(old) && one.machine !== old.machine));
      const folder = moved && this.#world.dataFolderOf(service.id);
      return folder && storageOf(service, folder, hostNamed(this.#first, moved.machine)) === 'node'
        ? { is: 'stranded', service: service.name, from: moved.machine, amount: null, reason: 'stayed' }
        : [];
    });
  }
}

const keyOf = ({ container, reason }: MissingData): string => `${container} ${reason.is}`;

const hostNamed = ({ machines }: Snapshot, host: string): MachineView | undefined =>
  machines.find(({ name }) => name === host);
