/** Changes a container's main program according to its behaviour labels. */

import { behaviourOf, definesApplication } from '../docker/behaviour/labels.ts';
import type { ContainerConfig, Image } from '../engine/runtime/container.ts';
import type { MainProcess } from '../engine/runtime/image-library.ts';
import type { Program } from '../engine/runtime/program.ts';
import { formatDuration } from '../lib/go-template/go-duration.ts';
import { MAIN_SHELL } from './launch.ts';
import { programNamed } from './program-registry.ts';
import { definedApplication, endsBySignal } from './servers/defined-application.ts';

/** Waits for the `startup` time, and then runs the program that its first argument names. */
export const slowStart: Program<{ argv: readonly string[] }> = {
  name: 'slow-start',
  start(context, argv) {
    const { startup = 0 } = behaviourOf(context.config.labels);
    context.log('stdout', `starting, which takes ${formatDuration(startup * 1000)}`);
    context.schedule(startup, 'started');
    return { argv };
  },
  timer: (context, { argv: [name = '', ...argv] }) => context.exec(programNamed(name), argv),
  signal: endsBySignal,
};

/** Returns what runs in place of the `usual` program. */
export function withDefinedBehaviour(usual: MainProcess, config: ContainerConfig, image: Image): MainProcess {
  const behaviour = behaviourOf(config.labels);
  if (isOneOffCommand(usual, config, image)) return usual;
  const launch = definesApplication(behaviour) ? { program: definedApplication as Program, argv: usual.argv } : usual;
  if (!behaviour.startup) return launch;
  return { ...launch, program: slowStart, argv: [launch.program.name, ...launch.argv] };
}

/** `docker run IMAGE ls` and `docker compose run SERVICE sh` run their command, and not the application. */
function isOneOffCommand(
  { program }: MainProcess,
  { entrypoint, command, labels }: ContainerConfig,
  image: Image,
): boolean {
  if (program.name !== MAIN_SHELL || entrypoint.length + command.length === 0) return false;
  return labels['com.docker.compose.oneoff'] === 'True' || definesApplication(behaviourOf(image.labels ?? {}));
}
