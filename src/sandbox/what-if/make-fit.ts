/**
 * Finds why a task is not on a node, and the smallest change that would bring it there. Each change is made on a copy of the simulation,
 * with ordinary commands and faults, and the copy's own scheduler decides the result.
 */

import { assess } from '../../diagnosis/assessment/assess.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { EventOf } from '../../protocol/events.ts';
import type { Fit, TriedChange } from '../../protocol/fit.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { nameOf } from '../../protocol/task-slot.ts';
import { holdRefusal } from '../copy/hold-refusal.ts';
import { copySandbox, type Sandbox } from '../copy/sandbox.ts';
import type { World } from '../simulation/world.ts';
import type { WorldDriver } from '../simulation/world-driver.ts';
import { type Change, changesFor } from './fit-remedies.ts';

/** Long enough for a node to boot and register, and for the task to be assigned. */
const HORIZON = 40_000_000;
const SAMPLE = 250_000;
const COLUMNS = 200;
const COMMAND_SECONDS = 30;

/** Returns null if the task or the node does not exist. Throws `CallError` while Raft messages are held. */
export async function makeFit(sandbox: Sandbox, taskId: string, machine: string): Promise<Fit | null> {
  const { world } = sandbox;
  const snapshot = world.snapshot();
  if (snapshot.raftHold) throw new CallError(holdRefusal());
  const task = snapshot.tasks.find(({ id }) => id === taskId);
  const host = snapshot.machines.find(({ name }) => name === machine);
  if (!task?.serviceName || !host) return null;
  const isHere = task.machine === machine;
  // A host that has joined again has several entries, and one that has left has only its old one.
  const entries = snapshot.nodes.filter((node) => node.machine === machine);
  const node = entries.find(({ id }) => id === host.nodeId) ?? entries[0];
  const judged = node && world.judgeNode(task.id, node.id);
  if (!judged) return null;
  const rejections = isHere ? [] : [...judged];
  const isKnown = rejections.some(({ code }) => code === 'not-ready' || code === 'availability');
  const isSilent = !isKnown && (host.nodeId !== node.id || assess(snapshot).nodes.get(machine)?.outage !== null);
  const wanted = isHere || isSilent ? [] : changesFor(snapshot, task, host, rejections);
  const changes: TriedChange[] = [];
  for (const change of wanted) {
    changes.push(await tried(sandbox, task, machine, change));
    // The remaining changes are larger, so the first that works is enough.
    if (changes.at(-1)?.result === 'here') break;
  }
  const name = nameOf(task);
  return { service: task.serviceName, task: name, machine, rejections, isHere, ...(isSilent && { isSilent }), changes };
}

/** Makes the change on a copy and reports where the copy's scheduler assigns the task. */
async function tried(sandbox: Sandbox, task: TaskView, machine: string, change: Change): Promise<TriedChange> {
  const { world: copy, runner: shell } = copySandbox(sandbox);
  const from = copy.now;
  const lastEvent = copy.lastEventId;
  const host = copy.snapshot().quorum?.leader;
  if (!host) return { ...change, result: 'not', machine: null, seconds: 0 };
  for (const one of change.faults) copy.fault(one);
  for (const line of change.commands) {
    const { exit, screen } = await shell.run(host, line, COLUMNS, COMMAND_SECONDS);
    if (exit !== 0) return { ...change, result: 'not', machine: null, seconds: 0, error: screen.join(' ').trim() };
  }
  await until(shell.driver, () => decisionOf(copy, task, lastEvent) !== undefined);
  const decision = decisionOf(copy, task, lastEvent);
  const seconds = (copy.now - from) / 1e6;
  if (!decision) return { ...change, result: 'not', machine: null, seconds };
  const chosen = decision.data.node;
  const refused = decision.data.refused ?? [];
  const fits = !refused.some(([name]) => name === machine) && isReady(copy.snapshot(), machine);
  return { ...change, result: chosen === machine ? 'here' : fits ? 'fits' : 'not', machine: chosen, seconds };
}

/** Returns the copy's newest decision about the task's slot after the event with id `after`. */
function decisionOf(copy: World, task: TaskView, after: number): EventOf<'scheduler.decision'> | undefined {
  const current = currentTask(copy.snapshot(), task);
  if (!current) return undefined;
  let found: EventOf<'scheduler.decision'> | undefined;
  for (const event of copy.events())
    if (event.id > after && event.kind === 'scheduler.decision' && event.objects.includes(`task:${current.id}`))
      found = event;
  return found;
}

async function until(driver: WorldDriver, isDone: () => boolean): Promise<void> {
  const end = driver.world.now + HORIZON;
  while (driver.world.now < end && !isDone()) await driver.advance(Math.min(end, driver.world.now + SAMPLE));
}

const isReady = ({ nodes }: Snapshot, machine: string): boolean =>
  nodes.some((node) => node.machine === machine && node.state === 'ready');

/** Returns the slot's current task; an update may have replaced the original one. */
function currentTask({ tasks }: Snapshot, { serviceId, slot, id }: TaskView): TaskView | undefined {
  const own = tasks.filter(
    (task) =>
      task.serviceId === serviceId &&
      (slot > 0 ? task.slot === slot : task.id === id) &&
      ['running', 'ready', 'complete'].includes(task.desiredState),
  );
  return own.sort((a, b) => a.createdAt - b.createdAt).at(-1);
}
