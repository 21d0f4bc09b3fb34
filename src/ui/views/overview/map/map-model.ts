/**
 * Builds the Overview's model incrementally for the map of a large cluster. Only nodes whose data has changed are
 * rebuilt. The others keep their objects, so `===` decides what to repaint. For steady tasks, see `steady-tile.ts`.
 */

import { t } from '@lingui/core/macro';
import { isOutOfContact } from '../../../../diagnosis/assessment/assess.ts';
import { isInDoubt } from '../../../../diagnosis/assessment/nodes.ts';
import { cached } from '../../../../lib/cached.ts';
import { keep } from '../../../../lib/keep-rows.ts';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { MachineView, NodeView, ServiceView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { reservedByNode } from '../../../state/reservations.ts';
import { nodeOfMachine, nodeWithId, taskWithId } from '../../../state/rows.ts';
import { tilesByMachine } from '../../parts/columns/node-tiles.ts';
import { cardNode } from '../../parts/columns/plan.ts';
import { rememberedServiceStyles, serviceStylesOf } from '../../parts/columns/service-styles.ts';
import { dispatcherOf } from '../../shared/dispatcher-of.ts';
import { hostCondition, type NodeCondition, nodeConditions } from '../../shared/node-condition.ts';
import { type StatusLine, TIME_PLACEHOLDER } from '../../shared/node-line.ts';
import { missedHeartbeats } from '../../shared/node-problems.ts';
import { type NodeStatus, type StatusNote, secondsText } from '../../shared/node-status.ts';
import { electionTimer } from '../../shared/node-timer.ts';
import { partitionSidesOf } from '../../shared/partition-sides.ts';
import { ENDED_TASK_SHOWN_FOR, hasEnded, isWantedDown } from '../../shared/task-states.ts';
import { cutsOf } from '../../shared/tools/cuts.ts';
import type { NodeModel, OverviewModel } from '../model/model.ts';
import { raftOf } from '../model/raft-model.ts';
import { sessionOf } from '../model/sessions.ts';
import { type GroupedTasks, groupTasks } from './grouped-tasks.ts';
import { fullTile, isSteady, type MapTile, steadyTile } from './steady-tile.ts';

export type MapNode = NodeStatus &
  Pick<NodeModel, 'name' | 'isManager' | 'power' | 'session' | 'line' | 'belief'> & {
    tiles: MapTile[];
    conditions: NodeCondition[];
  };

export interface MapModel extends Pick<OverviewModel, 'pending' | 'raft' | 'leader' | 'islands'> {
  nodes: MapNode[];
}

/** A cached value, and the inputs from which it was computed. */
interface Memo<Value> {
  inputs: readonly unknown[];
  value: Value;
}

const isCurrent = (known: Memo<unknown> | undefined, inputs: readonly unknown[]): boolean =>
  known?.inputs.length === inputs.length && inputs.every((input, index) => input === known.inputs[index]);

const NO_TASKS: readonly TaskView[] = [];
const hostKeys = new WeakMap<MachineView, string>();
const retiredTasks = new WeakMap<readonly TaskView[], TaskView[]>();

export class MapModelBuilder {
  #grouped: GroupedTasks | undefined;
  /** By host name. Tasks without a node are under null. */
  readonly #tiles = new Map<string | null, Memo<MapTile[]>>();
  readonly #nodes = new Map<string, Memo<MapNode> & { text: string }>();
  /** The same string while it is equal, or each host would compare all of its characters. */
  #servicesKey = '';
  readonly #looks = new Map(rememberedServiceStyles);

  /** `shown` has the rows of `snapshot` that pass the filter. */
  describe(snapshot: Snapshot, shown = snapshot): MapModel {
    this.#grouped = groupTasks(snapshot.tasks, this.#grouped);
    this.#updateTiles(snapshot, shown);
    const [raft, leader, islands] = [raftOf(snapshot), dispatcherOf(snapshot), partitionSidesOf(snapshot)];
    const members = snapshot.quorum?.members.map(({ machine }) => machine);
    const { faultyLinks } = cutsOf(snapshot);
    const sharedKey = JSON.stringify([
      leader,
      raft?.links,
      faultyLinks,
      members,
      snapshot.nodes.length,
      !snapshot.stale,
    ]);
    const nodes = shown.machines.map((machine): MapNode => {
      const { name } = machine;
      const node = nodeOfMachine(snapshot, name);
      const tiles = this.#tiles.get(name)!.value;
      const inputs = statusInputs(sharedKey, machine, node, snapshot);
      // With the same inputs the cached node is reused. Otherwise it is rebuilt, but keeps its identity if it is equal.
      const known = this.#nodes.get(name);
      if (known && isCurrent(known, inputs)) {
        if (known.value.tiles !== tiles) known.value = { ...known.value, tiles };
        return known.value;
      }
      const card = cardNode(machine, snapshot);
      const info = {
        ...card,
        notes: [...card.notes, ...holdingNotes(machine)],
        line: withElectionTime(card.line, machine, snapshot),
        conditions: nodeConditions(snapshot, machine),
        session: sessionOf(machine, card, leader, snapshot),
      };
      const text = JSON.stringify(info);
      const value = known?.text === text && known.value.tiles === tiles ? known.value : { ...info, tiles };
      this.#nodes.set(name, { inputs, value, text });
      return value;
    });
    return { nodes, pending: this.#tiles.get(null)!.value.map(fullTile), raft, leader, islands };
  }

  /** Rebuilds the tiles of changed hosts. Only unsteady tasks and their successors get full tiles. */
  #updateTiles(snapshot: Snapshot, shown: Snapshot): void {
    for (const [name, look] of serviceStylesOf(snapshot)) this.#looks.set(name, look);
    const isFiltered = shown.tasks !== snapshot.tasks;
    const services = new Map<string | null, ServiceView>(shown.services.map((service) => [service.id, service]));
    const sharedKey = `${isFiltered} ${shown.services.map(({ id, image, left }) => [id, image, !left])}`;
    this.#servicesKey = keep(this.#servicesKey, sharedKey);
    const machines: MachineView[] = [];
    const unsteadyTasks = new Set<TaskView>();
    const drafts: { name: string | null; inputs: unknown[]; slots: TileOrRef[] }[] = [];
    // First pass: steady tasks get their tiles, and the others are collected. `undefined` stands for "no node yet".
    for (const machine of [undefined, ...shown.machines]) {
      const name = machine?.name ?? null;
      const hostTasks = this.#grouped?.on.get(name) ?? NO_TASKS;
      const inputs = tileInputs(this.#servicesKey, machine, hostTasks, snapshot);
      if (isCurrent(this.#tiles.get(name), inputs)) continue;
      const node = nodeWithId(snapshot, machine?.nodeId ?? null);
      const isUp = machine?.power && node?.state !== 'down' && !isInDoubt(machine, node);
      const containers = new Map(machine?.containers.map((one) => [one.taskId ?? one.id, one]));
      const slots = hostTasks
        .toSorted((a, b) => a.createdAt - b.createdAt || a.slot - b.slot)
        .map((task): TileOrRef => {
          const service = services.get(task.serviceId);
          if (isUp && service && isSteady(task, containers.get(task.id), machine)) {
            containers.delete(task.id);
            return steadyTile(task, machine, service, this.#looks.get(service.name)!.label);
          }
          unsteadyTasks.add(task).add(taskWithId(snapshot, task.successor) ?? task);
          return `task:${task.id}`;
        });
      drafts.push({ name, inputs, slots });
      if (machine && (containers.size > 0 || slots.some((slot) => typeof slot === 'string')))
        machines.push({ ...machine, containers: [...containers.values()] });
    }
    // Second pass: the collected tasks get full tiles, which fill the gaps in the drafts.
    const tasks = [...unsteadyTasks].filter(({ serviceId }) => !isFiltered || services.has(serviceId));
    const modelled = tilesByMachine(snapshot, { machines, tasks }, this.#looks, { isFiltered });
    for (const { name, inputs, slots } of drafts)
      this.#tiles.set(name, { inputs, value: resolveTiles(slots, modelled.get(name)) });
  }
}

/** A steady tile, or the ref of a task that may get a full tile. */
type TileOrRef = MapTile | ObjectRef;

function resolveTiles(slots: readonly TileOrRef[], modelled: readonly MapTile[] = []): MapTile[] {
  const byRef = new Map(modelled.map((tile) => [tile.ref, tile]));
  const tasks = slots
    .map((slot) => (typeof slot === 'string' ? byRef.get(slot) : slot))
    .filter((tile) => tile !== undefined);
  // From afar, a service can be seen only if its tiles stand together.
  tasks.sort((a, b) => a.hueIndex - b.hueIndex);
  return tasks.concat(modelled.filter(({ ref }) => ref.startsWith('container:')));
}

/** Returns the values on which a host's tiles depend. `statusInputs` does the same for its status. */
function tileInputs(
  sharedKey: string,
  machine: MachineView | undefined,
  tasks: readonly TaskView[],
  snapshot: Snapshot,
): unknown[] {
  const inputs: unknown[] = [sharedKey, tasks];
  const retired = cached(retiredTasks, tasks, () => tasks.filter((task) => hasEnded(task.state) || isWantedDown(task)));
  for (const { successor, since, nodeId } of retired)
    inputs.push(
      taskWithId(snapshot, successor),
      snapshot.now < since + ENDED_TASK_SHOWN_FOR,
      nodeWithId(snapshot, nodeId)?.state,
    );
  if (!machine) return inputs;
  const { name, containers, power, daemon, swarm, nodeId } = machine;
  const node = nodeOfMachine(snapshot, name);
  inputs.push(containers, power, daemon, swarm, nodeId, node?.state === 'down', isInDoubt(machine, node));
  inputs.push(JSON.stringify(machine.desiredStates), retired.length > 0 && isOutOfContact(machine, snapshot));
  return inputs;
}

function statusInputs(
  sharedKey: string,
  machine: MachineView,
  node: NodeView | undefined,
  snapshot: Snapshot,
): unknown[] {
  // A manager's status is rebuilt for every snapshot.
  if (machine.raft) return [snapshot];
  const { now, findings } = snapshot;
  const reserved = reservedByNode(snapshot.tasks).get(machine.nodeId ?? '');
  const host = cached(hostKeys, machine, () => JSON.stringify({ ...machine, containers: null }));
  const inputs: unknown[] = [
    sharedKey,
    host,
    hostCondition(snapshot, machine),
    node,
    isOutOfContact(machine, snapshot),
    reserved?.nanoCpus,
    reserved?.memoryBytes,
  ];
  if (node?.silence) inputs.push(findings, missedHeartbeats(node.silence, now).length);
  return inputs;
}

/** Replaces the `TIME_PLACEHOLDER` placeholder with the seconds left on the election timer. */
function withElectionTime(line: StatusLine, machine: MachineView, { now }: Snapshot): StatusLine {
  const left = secondsText(electionTimer(machine, now)?.left ?? 0);
  return { ...line, wordings: line.wordings.map((text) => text.replace(TIME_PLACEHOLDER, left)) };
}

/** Lists a node's volumes, secrets and configs by name only. Comparing volumes between nodes would be too slow here. */
function holdingNotes({ volumes = [], secrets = [], configs = [] }: MachineView): StatusNote[] {
  return [
    ...volumes.flatMap(({ name, anonymous }) => (anonymous ? [] : t`Volume ${name}`)),
    ...secrets.map((name) => t`Secret ${name}`),
    ...configs.map((name) => t`Config ${name}`),
  ].map((text) => ({ text, tone: 'plain', kind: 'plate' }));
}
