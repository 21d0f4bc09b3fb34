/** Deploys an imported stack once more, on a new swarm like the one that it was imported for. */
import type { Service } from '../../../docker/engine-api.ts';
import { CallError } from '../../../protocol/call-error.ts';
import { sandboxOf } from '../../../sandbox/copy/sandbox.ts';
import { Trial } from '../../../sandbox/copy/trial.ts';
import { managerOf } from '../../../sandbox/observer/standing.ts';
import { formWorld } from '../../../sandbox/simulation/world.ts';
import { runDeployment } from '../../import/read-import.ts';
import { deployCommand } from '../../import/scenario-for-stack.ts';
import type { Baseline } from '../baseline.ts';
import type { TestOrder } from '../test-order.ts';

/** Throws `CallError` if Docker refuses the files. */
export async function deployAnew(
  { start: { decisions: _, ...original }, places }: Baseline,
  changed: Readonly<Record<string, string>>,
  { platform, isCancelled }: TestOrder,
): Promise<Trial> {
  const start = { ...original, files: { ...original.files, ...places.texts, ...changed } };
  const world = formWorld(start);
  const { runner } = sandboxOf(world, start, {}, platform);
  const { exit, messages } = await runDeployment(runner, start, deployCommand(start));
  if (exit !== 0) throw new CallError(messages.at(-1) ?? '');
  return Trial.of(world, platform, isCancelled);
}

/**
 * Returns true if a new deployment of the unchanged files gives the cluster under test. If not, a problem may come from
 * a later command or fault, and would seem cured by any change to the files.
 */
export async function filesDescribe(baseline: Baseline, order: TestOrder): Promise<boolean> {
  try {
    return outlineOf(await deployAnew(baseline, {}, order)) === outlineOf(baseline.copy());
  } catch (error) {
    // Files that Docker refuses describe nothing.
    if (error instanceof CallError) return false;
    throw error;
  }
}

/** Returns the cluster's service specs, nodes and faults as a text, for comparing two clusters. */
function outlineOf(trial: Trial): string {
  const snapshot = trial.world.snapshot();
  const rows = [
    ...(trial.get<Service[]>(managerOf(snapshot), '/services') ?? []).map(({ Spec }) => Spec),
    ...snapshot.nodes.map(({ machine, role, state, availability, labels }) => [
      machine,
      role,
      state,
      availability,
      labels,
    ]),
    ...snapshot.machines.map(({ name, closedPorts, troubles }) => [name, closedPorts, troubles]),
    ...(snapshot.links ?? []),
  ];
  // Removes the 25-character ids of networks, secrets and configs, because they are random.
  return rows
    .map((row) => JSON.stringify(row).replace(/"[a-z\d]{25}"/g, ''))
    .sort()
    .join();
}
