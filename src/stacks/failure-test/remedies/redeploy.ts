/** Deploys changed stack files on a copy of the cluster, as the user would. */
import type { Service } from '../../../docker/engine-api.ts';
import { CallError } from '../../../protocol/call-error.ts';
import { homePath } from '../../../protocol/host-files.ts';
import { Trial } from '../../../sandbox/copy/trial.ts';
import { managerOf } from '../../../sandbox/observer/standing.ts';
import { WorldDriver } from '../../../sandbox/simulation/world-driver.ts';
import { PROGRESS_LINE } from '../../import/read-import.ts';
import type { Baseline } from '../baseline.ts';
import type { TestOrder } from '../test-order.ts';
import type { Change } from './change.ts';

const COLUMNS = 1000;
const LIMIT_SECONDS = 300;

/** Throws `CallError` if a command of the changes fails, or if Docker refuses the files. */
export async function redeploy(
  { source, unmarkedCopy }: Baseline,
  changed: Readonly<Record<string, string>>,
  changes: readonly Change[],
  { platform, isCancelled }: TestOrder,
): Promise<Trial> {
  const { host, command, shell, runner: original } = source!;
  const { world } = unmarkedCopy();
  const runner = original.fork(new WorldDriver(world, platform));
  for (const [file, text] of Object.entries(changed)) runner.host(host)!.files.write(homePath(file), text);
  const ownShell = runner.createShell(host, shell)!;
  const first = changes.flatMap(({ commands = [] }) => commands);
  const later = changes.flatMap(({ afterwards = [] }) => afterwards);
  for (const line of [...first, command, ...later]) {
    const { exit, screen } = await runner.run(host, line, COLUMNS, LIMIT_SECONDS, { ownShell });
    if (exit !== 0) throw new CallError(screen.findLast((one) => !PROGRESS_LINE.test(one)) ?? '');
  }
  return Trial.of(world, platform, isCancelled);
}

/**
 * Returns true if a deployment of the unchanged files changes no service. If it does, a problem may come from a later
 * command, and would seem cured by any change to the files.
 */
export async function filesDescribe(baseline: Baseline, order: TestOrder): Promise<boolean> {
  try {
    return specsOf(await redeploy(baseline, {}, [], order)) === specsOf(baseline.unmarkedCopy());
  } catch (error) {
    // Files that Docker refuses describe nothing.
    if (error instanceof CallError) return false;
    throw error;
  }
}

function specsOf(trial: Trial): string {
  const services = trial.get<Service[]>(managerOf(trial.world.snapshot()), '/services') ?? [];
  return JSON.stringify(services.map(({ Spec }) => Spec));
}
