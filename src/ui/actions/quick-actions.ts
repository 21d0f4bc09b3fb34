/** The actions of the permanent buttons: kill, start, add a service, set the client rate. Each prints a command. */

import { t } from '@lingui/core/macro';
import type { ButtonResult } from '../../protocol/buttons.ts';
import { ambientOrder, DEFAULT_CLIENT_RATE } from '../../protocol/network-call.ts';
import type { LoadView } from '../../protocol/network-view.ts';
import type { RushHour } from '../../protocol/rush-hour.ts';
import type { ContainerView, MachineView, Snapshot } from '../../protocol/snapshot.ts';
import { hasLesson } from '../state/activity/activity.ts';
import { type Capability, useCapability } from '../state/capabilities.ts';
import { startLoad, stopLoad } from '../state/client-requests.ts';
import { useCluster } from '../state/cluster-store.ts';
import { containerWithId, locateTask, machineNamed, taskWithId } from '../state/rows.ts';
import { hasOwnWorker } from '../state/worker-client.ts';
import { type Effect, reportRefusal, runEffect } from './effects.ts';

/** Returns true if services and nodes may be changed by docker commands. A real swarm needs `--allow-write`. */
export const useCanChange = (): boolean => useUnlessWithheld('write');

/** Returns true if nodes and containers can be killed or added, which only a simulated swarm allows. */
export const useCanFault = (): boolean => useUnlessWithheld('faults');

/** `withheld` is set during a troubleshooting exercise, which hides these buttons. */
function useUnlessWithheld(capability: Capability): boolean {
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  return useCapability(capability) && !isWithheld;
}

const currentSnapshot = (): Snapshot | null => useCluster.getState().snapshot;

/** Nodes whose power was switched and whose button does not show it yet. */
const pendingPowerSwitches = new Set<string>();

function switchPower(machine: string, kind: 'power-on' | 'power-off'): void {
  if (pendingPowerSwitches.has(machine)) return;
  pendingPowerSwitches.add(machine);
  void runEffect({ type: 'fault', fault: { kind, machine } }).then(() => pendingPowerSwitches.delete(machine));
}

export function toggleNodePower(name: string): void {
  switchPower(name, machineNamed(currentSnapshot(), name)?.power ? 'power-off' : 'power-on');
}

export function killLeader(): void {
  const leader = currentSnapshot()?.quorum?.leader;
  if (leader) switchPower(leader, 'power-off');
  else reportRefusal(t`There is no leader to kill.`);
}

export function killEffect(machine: MachineView, container: ContainerView): Effect {
  return { type: 'command', host: machine.name, command: `docker kill ${container.name}` };
}

export function killContainer(id: string): void {
  const snapshot = currentSnapshot();
  const found = containerWithId(snapshot, id);
  if (found?.machine.power && ['running', 'paused'].includes(found.container.state))
    void runEffect(killEffect(found.machine, found.container));
  else reportRefusal(t`The container is not running.`);
}

export function killTask(taskId: string): void {
  const snapshot = currentSnapshot();
  const task = taskWithId(snapshot, taskId);
  const container = task && locateTask(snapshot, task).container;
  if (container) killContainer(container.id);
  else reportRefusal(t`The task has no running container.`);
}

/** Runs `docker service create`. The first published port gets clients, except in a lesson or on a server. */
export async function addService(command: string, publishesPort: boolean): Promise<ButtonResult> {
  const result = await runEffect({ type: 'command', host: null, command });
  const wantsClients = publishesPort && hasOwnWorker() && !hasLesson();
  if (result.exit === 0 && wantsClients && !ambientLoad(currentSnapshot()))
    await startLoad(ambientOrder(DEFAULT_CLIENT_RATE), true);
  return result;
}

/** Returns the load generator of the background clients (the "ambient" load), running or not. */
export function ambientLoad(snapshot: Snapshot | null): LoadView | undefined {
  return snapshot?.network?.loads.find(({ ambient }) => ambient);
}

export function rushHourIn(snapshot: Snapshot | null): RushHour | undefined {
  const load = ambientLoad(snapshot);
  return load?.running ? load.rushHour : undefined;
}

/** Returns every running load generator, including those of the Browser tab and of a repeated experiment. */
export const runningLoads = (snapshot: Snapshot | null): LoadView[] =>
  snapshot?.network?.loads.filter(({ running }) => running) ?? [];

/** Sets the rate of all traffic, as one Undo step. A rush hour (an overload) lasts until the old rate is back. */
export async function chooseRate(perSecond: number, joinsUndoStep = false): Promise<void> {
  const rushHour = rushHourIn(currentSnapshot());
  const loadSpec = { ...ambientOrder(perSecond), ...(rushHour && perSecond > rushHour.calmRate && { rushHour }) };
  const stopped = runningLoads(currentSnapshot()).filter(({ ambient }) => !ambient || perSecond === 0);
  if (perSecond > 0) await startLoad(loadSpec, joinsUndoStep);
  // Every call after the first joins its Undo step.
  for (const [index, { id }] of stopped.entries()) await stopLoad(id, joinsUndoStep || perSecond > 0 || index > 0);
}

/** Sets the clients' requests per second; 0 stops them. A new rate resets their counters. */
export async function setClientRate(perSecond: number, visitors?: boolean): Promise<void> {
  const load = ambientLoad(currentSnapshot());
  if (perSecond > 0) await startLoad(ambientOrder(perSecond, undefined, visitors));
  else if (load?.running) await stopLoad(load.id);
}

/** Makes the clients use the applications like visitors, or only send `GET /`. Stopped clients start again. */
export async function switchVisitors(visitors: boolean): Promise<void> {
  const load = ambientLoad(currentSnapshot());
  const loadSpec = load ? ambientOrder(load.perSecond, load.timeout / 1000) : ambientOrder(DEFAULT_CLIENT_RATE);
  const rush = rushHourIn(currentSnapshot());
  // Visitors need all of an application's ports, so the rush hour loses its route.
  await startLoad({
    ...loadSpec,
    visitors,
    ...(rush && { rushHour: { service: rush.service, calmRate: rush.calmRate } }),
  });
}
