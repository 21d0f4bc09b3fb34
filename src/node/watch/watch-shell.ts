/** Creates the shell for a watched (real) swarm. Its `docker` talks to that daemon, and its files are in memory. */

import { completeDocker, docker } from '../../cli/docker/docker.ts';
import { editors } from '../../cli/editor/lazy-editors.ts';
import type { ApiClient, CancelSignal } from '../../protocol/api.ts';
import type { NetworkClient } from '../../protocol/network-call.ts';
import { whenWoken } from '../../shell/os/cancel.ts';
import { createHostFiles, MemoryFiles } from '../../shell/os/memory-files.ts';
import type { Completer, Program } from '../../shell/process.ts';
import { Shell } from '../../shell/shell.ts';
import type { WallClock } from './wall-clock.ts';

const programs: ReadonlyMap<string, Program> = new Map([['docker', docker], ...editors]);

/** Tab completion for their arguments. */
export const completers: ReadonlyMap<string, Completer> = new Map([['docker', completeDocker]]);

/** `nameOf` returns the host that the prompt names, which changes with a fail-over. */
export function watchShell(nameOf: () => string, api: ApiClient, wall: WallClock): Shell {
  const clock = {
    now: () => wall.now(),
    async sleep(ms: number, signal?: CancelSignal): Promise<void> {
      if (signal?.aborted) return;
      let cancelTimer = (): void => {};
      await whenWoken((wake) => (cancelTimer = wall.later(wake, ms)), signal);
      cancelTimer();
    },
  };
  const files = new MemoryFiles(createHostFiles(nameOf(), '127.0.0.1', wall.now()), () => wall.now());
  const host = {
    get name() {
      return nameOf();
    },
    address: '127.0.0.1',
    api,
    clock,
    files,
    network: noNetwork,
  };
  return new Shell(host, programs);
}

/** This shell has no program that uses the network directly. */
const noNetwork: NetworkClient = {
  connect: () => refuse(),
  lookUp: () => refuse(),
  facts: () => refuse(),
};

function refuse(): never {
  throw new Error('a watched swarm has no simulated network');
}
