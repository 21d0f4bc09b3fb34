/** Reads from a trial deployment how each service is played, so that the review cannot differ from what then runs. */
import { containerOfService } from '../../diagnosis/assessment/execution.ts';
import type { ServiceLine } from '../../protocol/import.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import type { Build } from './deploy/builds.ts';

const STEP_MICROS = 5_000_000;
const MOST_STEPS = 9;

/** Waits a while for tasks that are still being pulled, and for scripts that have not yet started their server. */
export async function serviceLines(
  { driver }: CommandRunner,
  stack: string,
  builds: readonly Build[],
  failed: ReadonlyMap<string, string>,
): Promise<ServiceLine[]> {
  for (let step = 0; ; step++) {
    const snapshot = driver.world.snapshot();
    const services = snapshot.services.filter(({ name }) => name.startsWith(`${stack}_`));
    const lines = services.map(({ id, name: fullName, image, hueIndex }): ServiceLine => {
      const name = fullName.slice(stack.length + 1);
      const build =
        builds.find(({ service }) => service === name) ?? builds.find((one) => one.image === image.replace(/@.*/, ''));
      const { execution, standInPorts = [] } = containerOfService(snapshot, id) ?? {};
      const buildError = build && failed.get(build.image);
      const taskError = !execution && snapshot.tasks.findLast((task) => task.serviceId === id && task.err)?.err;
      return {
        name,
        image,
        hueIndex,
        ...(execution && { execution }),
        ...(build && { dockerfile: build.dockerfile }),
        ...(buildError !== undefined && { buildError }),
        ...(taskError && { taskError }),
        standInPorts,
      };
    });
    const isUndecided = ({ execution, taskError }: ServiceLine, index: number): boolean =>
      execution
        ? execution.kind === 'imitated' && execution.of === 'shell'
        : !taskError && services[index]!.desired > 0;
    if (step === MOST_STEPS || !lines.some(isUndecided)) return lines;
    await driver.advance(driver.world.now + STEP_MICROS);
  }
}
