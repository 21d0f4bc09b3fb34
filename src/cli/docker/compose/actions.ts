/** The implementations of the `docker compose` commands, by name. This module loads on first use. */
import type { CommandContext } from '../command.ts';
import { config } from './config.ts';
import { attach, cp, exec, run, stats } from './container-commands.ts';
import { build, pull, push } from './image-commands.ts';
import { down, kill, pause, restart, rm, start, stop, unpause, wait } from './lifecycle.ts';
import { images, ls, port, ps, top, version } from './listings.ts';
import { logs } from './logs.ts';
import { create, scale, up } from './up.ts';

export const actions = {
  attach,
  build,
  config,
  cp,
  create,
  down,
  exec,
  images,
  kill,
  logs,
  ls,
  pause,
  port,
  ps,
  pull,
  push,
  restart,
  rm,
  run,
  scale,
  start,
  stats,
  stop,
  top,
  unpause,
  up,
  version,
  wait,
} satisfies Record<string, (context: CommandContext) => Promise<number>>;

export type Action = keyof typeof actions;
