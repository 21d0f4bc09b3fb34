/**
 * Builds the `Outcome` that is saved with a session: the engine's version, the run's random decisions, its rejected
 * requests and a summary of the final cluster. A replay on a changed engine repeats the decisions, and
 * `differencesFrom` lists where it has ended differently, such as with another leader.
 */

import { fnv } from '../../lib/fnv.ts';
import { ENGINE_VERSION } from '../../protocol/earlier-rules.ts';
import type { Decisions, Outcome, ReplayDifference, Summary } from '../../protocol/replay.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import type { RecordedInput } from '../simulation/recording.ts';
import type { World } from '../simulation/world.ts';

/** Rows per table of a summary. The digest covers the others. */
const MAX_ROWS = 100;

/** Decisions per topic that a link carries. Files and autosaves carry all. */
const LINK_DECISIONS = 200;

type Row = [name: string, value: string];

/** `inputs` are the ones that the simulation has received. */
export function outcomeOf(world: World, inputs: readonly RecordedInput[]): Outcome {
  return { ...steeringOf(world, inputs), summary: summarize(world.snapshot()) };
}

/** As `outcomeOf`, but a large cluster gets no summary, because a pass over all its tasks would interrupt playing. */
export function quickOutcomeOf(world: World, inputs: readonly RecordedInput[]): Outcome {
  return world.isLarge ? steeringOf(world, inputs) : outcomeOf(world, inputs);
}

/** Returns the outcome without its summary: the part that guides a replay. */
function steeringOf(world: World, inputs: readonly RecordedInput[]): Outcome {
  const failed = new Set(world.rejectedRequests);
  const rejected = inputs.flatMap((input) => (isWrite(input) && failed.has(input.id) ? [input.id] : []));
  return { engine: ENGINE_VERSION, decisions: world.decisions(), rejected };
}

/** Adds what masking must know. `world` may be further on, and then knows of later answers. */
export const withUnaccepted = (outcome: Outcome, world: World): Outcome => ({
  ...outcome,
  unaccepted: [...world.unacceptedRequests],
});

export function isWrite(input: RecordedInput): input is Extract<RecordedInput, { kind: 'request' }> {
  return input.kind === 'request' && input.request.method !== 'GET' && input.request.method !== 'HEAD';
}

/** Keeps the earliest decisions of each topic, so that the link of a large cluster stays short. */
export function shortened(outcome: Outcome): Outcome {
  const decisions: Decisions = {};
  for (const [topic, subjects] of Object.entries(outcome.decisions)) {
    let left = LINK_DECISIONS;
    const kept = Object.entries(subjects).flatMap(([subject, values]) => {
      const some = values.slice(0, left);
      left -= some.length;
      return some.length > 0 ? [[subject, some] as const] : [];
    });
    decisions[topic] = Object.fromEntries(kept);
  }
  return { ...outcome, decisions };
}

/** Leaves out times, messages and addresses: a later release may correct those without changing what happened. */
export function summarize(snapshot: Snapshot): Summary {
  const { nodes, services, tasks } = tablesOf(snapshot);
  const details = [
    ...[...nodes, ...services].map((row) => row.join(' ')),
    ...[...snapshot.nodes, ...snapshot.services, ...(snapshot.networks ?? [])].map(({ id }) => id),
    ...snapshot.tasks.map((task) => `${task.id} ${slotOf(task)} ${task.desiredState} ${task.state} ${task.machine}`),
    ...snapshot.machines.flatMap(({ containers }) =>
      containers.filter(({ taskId }) => taskId === null).map(({ name, state }) => `${name} ${state}`),
    ),
  ];
  const table = (rows: Row[]): Record<string, string> => Object.fromEntries(rows.slice(0, MAX_ROWS));
  return {
    leader: snapshot.quorum?.leader ?? null,
    nodes: table(nodes),
    services: table(services),
    tasks: table(tasks),
    digest: digestOf(details),
  };
}

export function differencesFrom(saved: Summary, snapshot: Snapshot): ReplayDifference[] {
  const { leader, digest } = summarize(snapshot);
  const tables = tablesOf(snapshot);
  const differences: ReplayDifference[] = [];
  if (leader !== saved.leader) differences.push({ code: 'leader', saved: saved.leader, now: leader });
  for (const code of ['node', 'service', 'task'] as const) {
    const before = new Map(Object.entries(saved[`${code}s`]));
    const after = new Map(tables[`${code}s`]);
    // A full table does not tell whether a row that it lacks existed.
    const names = new Set([...before.keys(), ...(before.size < MAX_ROWS ? after.keys() : [])]);
    for (const name of names)
      if (before.get(name) !== after.get(name))
        differences.push({ code, name, saved: before.get(name) ?? null, now: after.get(name) ?? null });
  }
  return differences.length === 0 && digest !== saved.digest ? [{ code: 'details' }] : differences;
}

/** Describes each host, service and slot in a few words, such as `['web.2', 'running node1']`. */
function tablesOf({ machines, nodes, services, tasks }: Snapshot): Record<'nodes' | 'services' | 'tasks', Row[]> {
  const nodeOf = new Map(nodes.map((node) => [node.id, node]));
  const newest = new Map<string, TaskView>();
  for (const task of tasks) {
    const other = newest.get(slotOf(task));
    if (!other || other.createdAt <= task.createdAt) newest.set(slotOf(task), task);
  }
  const words = (...parts: (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' ');
  return {
    nodes: machines.map(({ name, power, nodeId, swarm }) => {
      const node = nodeOf.get(nodeId ?? '') ?? (power ? undefined : nodes.findLast(({ machine }) => machine === name));
      return [name, words(!power && 'off', node ? words(node.state, node.availability, node.role) : swarm)];
    }),
    services: services.map(({ name, running, desired, image, updateStatus }) => [
      name,
      words(`${running}/${desired}`, image.split('@')[0], updateStatus?.state),
    ]),
    tasks: [...newest].map(([name, { state, machine }]) => [name, words(state, machine)]),
  };
}

function slotOf({ serviceName, slot, machine }: TaskView): string {
  return `${serviceName}.${slot || machine}`;
}

/** The sum of the lines' FNV-1a hashes, which does not depend on their order. */
function digestOf(lines: readonly string[]): string {
  return lines.reduce((sum, line) => (sum + fnv(line)) >>> 0, 0).toString(36);
}
