/** Collects the waits and decisions that the components report. Unchanged rows and lists keep their identity. */

import { keepRows } from '../../lib/keep-rows.ts';
import type { CommandsView } from '../../protocol/command-report.ts';
import type { Decision } from '../../protocol/decision.ts';
import type { Micros } from '../../protocol/events.ts';
import { LISTED_TASKS, type Wait, waitKey } from '../../protocol/wait.ts';
import { trueTime } from '../hardware/clock.ts';
import { backoffsOf, type Stalls } from '../hardware/tcp-stalls.ts';
import type { Journal, JournalEntry } from '../kernel/journal.ts';
import type { Machine } from '../machine.ts';
import type { Manager } from '../manager/manager.ts';
import { TaskState } from '../store/objects.ts';
import type { Store, StoreReader } from '../store/store.ts';
import { commandWaits } from './command-waits.ts';

export class WaitRows {
  /** Each machine's waits, as of its `activity`. */
  private readonly ofMachines = new WeakMap<Machine, { activity: number; waits: Wait[] }>();
  private views: readonly Wait[] = [];

  /** `manager` is the one whose store the snapshot shows. */
  build(
    machines: readonly Machine[],
    manager: Manager | null,
    commands: CommandsView,
    stalls: Stalls,
    now: Micros,
  ): readonly Wait[] {
    const waits = new Map<string, Wait>();
    const add = (wait: Wait): void => {
      // A timer stands still while its daemon is frozen.
      if (wait.until !== null && wait.until < now) return;
      const key = waitKey(wait);
      const known = waits.get(key);
      waits.set(key, known ? merged(known, wait) : wait);
    };
    for (const machine of machines) {
      for (const wait of this.waitsOn(machine)) {
        const isKnown = wait.subject.kind === 'node' || manager?.store.get('service', wait.subject.id);
        if (isKnown) add(wait);
        else if (wait.reason === 'stop-grace') add(withoutService(wait, machine, manager));
      }
      if (machine.swarm.manager) for (const wait of backoffWaits(machine, stalls, now)) add(wait);
      if (!manager?.isLeading || machine.swarm.manager !== manager) continue;
      const { clock } = machine.hardwareState;
      for (const wait of manager.waits()) {
        if (wait.subject.kind === 'service' && !manager.store.get('service', wait.subject.id)) continue;
        const until = wait.until === null ? null : trueTime(clock, wait.until);
        add({ ...wait, since: trueTime(clock, wait.since), until });
      }
      const inStore = (at: Micros): Micros => Math.min(now, trueTime(clock, at - clock.offset));
      for (const wait of commandWaits(commands, manager.store, inStore)) add(wait);
    }
    this.views = keepRows<readonly Wait[]>(this.views, [...waits.values()], waitKey);
    return this.views;
  }

  private waitsOn(machine: Machine): readonly Wait[] {
    const { activity } = machine;
    const known = this.ofMachines.get(machine);
    if (known?.activity === activity) return known.waits;
    const waits = machine.hardwareState.power ? machine.executor.waits(machine.swarm.state.identity?.nodeId) : [];
    this.ofMachines.set(machine, { activity, waits });
    return waits;
  }
}

/** Only the connections between managers outlive a broken link. */
function backoffWaits({ name, swarm }: Machine, stalls: Stalls, now: Micros): Wait[] {
  const subject = { kind: 'node', id: swarm.state.identity?.nodeId ?? name, name } as const;
  return backoffsOf(stalls, name, now).map(({ to, since, until }) => ({
    reason: 'tcp-backoff',
    subject,
    tasks: [],
    name: '',
    node: to,
    count: 1,
    since,
    until,
    setting: null,
  }));
}

function merged(a: Wait, b: Wait): Wait {
  const [first, second] = b.since < a.since ? [b, a] : [a, b];
  const tasks =
    first.tasks.length < LISTED_TASKS ? [...first.tasks, ...second.tasks].slice(0, LISTED_TASKS) : first.tasks;
  return { ...first, tasks, count: a.count + b.count };
}

/** The task's service has been removed, belongs to another swarm, or is in no store that can be read. */
function withoutService(wait: Wait<'stop-grace'>, { name, swarm }: Machine, manager: Manager | null): Wait {
  const id = swarm.state.identity?.nodeId ?? name;
  const isRemoved = manager?.isLeading && manager.store.get('node', id);
  return { ...wait, subject: { kind: 'node', id, name }, setting: null, ...(isRemoved && { isRemoved: true }) };
}

export class DecisionRows {
  private built: { journal: number; store: Store | undefined; version: number | undefined } | null = null;
  /** The row of each entry, which is made again only when the entry ceases to defeat anything. */
  private readonly rows = new WeakMap<JournalEntry, Decision>();
  private views: readonly Decision[] = [];

  /** Lists the decisions about the objects in this store, the latest last. */
  build(journal: Journal, store: Store | undefined): readonly Decision[] {
    const { built } = this;
    const version = store?.state.version;
    if (built?.journal === journal.version && built.store === store && built.version === version) return this.views;
    this.built = { journal: journal.version, store, version };
    const views: Decision[] = [];
    for (const entry of journal.entries.values())
      if (store?.get(entry.subject.kind === 'node' ? 'node' : 'service', entry.subject.id))
        views.push(this.rowOf(entry, store));
    if (views.length !== this.views.length || views.some((row, at) => row !== this.views[at])) this.views = views;
    return this.views;
  }

  private rowOf(entry: JournalEntry, store: StoreReader): Decision {
    const defeats = entry.defeats === true && isInEffect(entry, store);
    const known = this.rows.get(entry);
    if (known && Boolean(known.defeats) === defeats) return known;
    const { specVersion: _version, defeats: _defeats, ...fields } = entry;
    const row: Decision = { ...fields, ...(defeats && { defeats }) };
    this.rows.set(entry, row);
    return row;
  }
}

/** A decision about where a task runs lasts as long as that task. Any other lasts until the service is changed. */
function isInEffect({ outcome, subject, specVersion, tasks, setting }: JournalEntry, store: StoreReader): boolean {
  const service = store.get('service', subject.id);
  const alive = tasks.flatMap((id) => store.get('task', id) ?? []).filter((t) => t.status.state <= TaskState.running);
  const wanted = alive.filter(({ desiredState }) => desiredState <= TaskState.complete);
  switch (outcome) {
    case 'started-beside-old':
      return alive.length > 0;
    case 'api-refused':
      return wanted.some(({ nodeId }) => store.get('node', nodeId)?.role === 'worker');
    case 'unlabelled-share':
    case 'preference-ignored':
      return (
        wanted.length > 0 &&
        Boolean(service?.spec.task.placement.preferences.some((one) => `spread=${one}` === setting.value))
      );
    case 'not-moved':
      return wanted.length > 0 && service?.specVersion === specVersion;
    default:
      return service?.specVersion === specVersion;
  }
}
