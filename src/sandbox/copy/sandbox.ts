/** Copies a cluster together with its shells, so that commands can be tried without touching the original. */

import type { Start } from '../../protocol/start.ts';
import { CommandRunner } from '../commands/command-runner.ts';
import type { SavedFiles } from '../saved/saved-files.ts';
import { applyInput, newFuture, type SessionInput } from '../simulation/recording.ts';
import { restoreWorld, type World } from '../simulation/world.ts';
import { WorldDriver } from '../simulation/world-driver.ts';
import { createYield, type Trial, type TrialPlatform } from './trial.ts';

/** A simulation, its hosts' shells and files, and the means to copy it. */
export interface Sandbox<Simulation extends World = World> {
  world: Simulation;
  runner: CommandRunner;
  platform: TrialPlatform;
}

/** The copy keeps the rules of an earlier engine, because grading asks it what happened in a recorded past. */
export function copySandbox({ world, runner, platform }: Sandbox, { keepsShells = false } = {}): Sandbox {
  const copy = restoreWorld(world.checkpoint());
  for (const input of newFuture(copy)) if (input.kind !== 'rules') applyInput(copy, input);
  return { world: copy, runner: runner.fork(new WorldDriver(copy, platform), { keepsShells }), platform };
}

/** Lets a copy take steps as a `Trial` does, while its commands go on. */
export function steppable({ world, runner, platform }: Sandbox): Pick<Trial, 'step'> {
  const yieldIfDue = createYield(platform);
  return {
    async step(span) {
      await runner.driver.advance(world.now + span);
      await yieldIfDue();
      return world.takeEvents();
    },
  };
}

export function sandboxOf(
  world: World,
  start: Start,
  files: SavedFiles,
  platform: TrialPlatform,
  note?: (input: SessionInput) => void,
): Sandbox {
  const driver = new WorldDriver(world, { turn: () => platform.turn(), onInput: note });
  return { world, runner: new CommandRunner(driver, start.hosts, start.files, files), platform };
}
