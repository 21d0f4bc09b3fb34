/** Copies a cluster together with its shells, so that commands can be tried without touching the original. */
import type { CommandRunner } from '../commands/command-runner.ts';
import type { SessionInput } from '../simulation/recording.ts';
import type { World } from '../simulation/world.ts';
import { WorldDriver } from '../simulation/world-driver.ts';
import { Laboratory, type TrialPlatform } from './trial.ts';

/** A simulation, its hosts' shells and files, and the means to copy it. */
export interface Sandbox<Simulation extends World = World> {
  world: Simulation;
  runner: CommandRunner;
  platform: TrialPlatform;
  /** Records the inputs that do not pass through the runner's driver. */
  note?(input: SessionInput): void;
}

export function copySandbox({ world, runner, platform }: Sandbox, { keepsShells = false } = {}): Sandbox {
  const copy = new Laboratory(platform, () => false).copyOf(world).world;
  const driver = new WorldDriver(copy, {
    turn: () => platform.turn(),
    loadPrograms: () => platform.loadPrograms?.() ?? null,
  });
  return { world: copy, runner: runner.fork(driver, { keepsShells }), platform };
}
