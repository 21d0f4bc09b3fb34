/**
 * `docker run` and `docker create`. In the foreground, `run` streams the container's output and exits with its exit
 * code, or with 125 if docker itself failed. It forwards signals to the container and waits for it to exit.
 * Simplified: if Ctrl-C has no effect, the user is assumed to press it twice more within seconds, and docker then exits
 * without the container.
 * Source: `cli: cli/command/container/run.go, create.go`.
 */

import { whenAborted } from '../../../shell/os/cancel.ts';
import { boolFlag, stringFlag } from '../../flags/flag-types.ts';
import { describeError, describeOrRethrow } from '../client.ts';
import { type Command, type CommandContext, requiresMinArgs } from '../command.ts';
import { interruptedStatus } from '../root.ts';
import { type AttachedStreams, attachStreams, resizeTerminal } from './attached-streams.ts';
import { allContainerFlags, containerFlags, wantedStreams } from './container-flags.ts';
import { createContainer } from './create-container.ts';
import { waitForExit } from './wait-for-exit.ts';

const detach = boolFlag({
  name: 'detach',
  shorthand: 'd',
  description: 'Leave it running in the background and print its ID',
});
const detachKeys = stringFlag({ name: 'detach-keys', description: 'Keys that detach from the container' });
const sigProxy = boolFlag({ name: 'sig-proxy', default: true, description: 'Pass signals on to it' });

/** Exit status when docker itself has failed, not the container. */
const DOCKER_FAILED = 125;

/**
 * How long `run` waits for the container after forwarding a signal. `interrupted` is the assumed time from the first
 * Ctrl-C to the third, and `terminated` applies after the single SIGTERM that the `timeout` command sends.
 */
const PATIENCE_MS = { interrupted: 3000, terminated: 60_000 };

export const runCommand: Command = {
  kind: 'command',
  name: 'run',
  aliasLine: 'docker container run, docker run',
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  description: 'Create and run a new container from an image',
  args: requiresMinArgs(1),
  flags: [...allContainerFlags, detach, detachKeys, sigProxy],
  interspersed: false,
  run: runContainer,
};

export const createCommand: Command = {
  kind: 'command',
  name: 'create',
  aliasLine: 'docker container create, docker create',
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  description: 'Create a new container',
  args: requiresMinArgs(1),
  flags: allContainerFlags,
  interspersed: false,
  run: async (context) => {
    context.out(`${await createContainer(context, false)}\n`);
    return 0;
  },
};

async function runContainer(context: CommandContext): Promise<number> {
  const { flags, process, api } = context;
  const isDetached = flags.get(detach);
  if (isDetached && flags.get(containerFlags.attach).length > 0)
    return context.fail('conflicting options: cannot specify both --attach and --detach');
  const wantsTerminal = flags.get(containerFlags.tty) && flags.get(containerFlags.interactive);
  if (!isDetached && wantsTerminal && !process.stdin.isTerminal) return context.fail('the input device is not a TTY');
  let id: string;
  try {
    id = await createContainer(context, isDetached);
  } catch (error) {
    return failed(context, describeOrRethrow(error));
  }
  const attached = isDetached ? null : await attach(context, id);
  // Starts waiting before the start, because a short command may exit before the start request returns.
  const { exit } = await waitForExit(api, id, flags.get(containerFlags.rm) ? 'removed' : 'next-exit');
  exit.catch(() => undefined);
  if (isDetached) context.out(`${id}\n`);
  try {
    await api.post(`/containers/${id}/start`);
  } catch (error) {
    attached?.cancel();
    const line = describeOrRethrow(error);
    // With `--rm`, the daemon now removes the container.
    if (flags.get(containerFlags.rm)) await exit;
    return failed(context, line, exitOfStart(line));
  }
  if (attached && flags.get(containerFlags.tty)) await resizeTerminal(context, `/containers/${id}`);
  return attached ? follow(context, id, attached, exit) : 0;
}

async function attach(context: CommandContext, id: string): Promise<AttachedStreams> {
  const streams = wantedStreams(context);
  const streamOptions = { tty: context.flags.get(containerFlags.tty), stdin: streams.stdin };
  const attached = await attachStreams(
    context,
    `/containers/${id}/attach`,
    { query: { stream: true, ...streams } },
    streamOptions,
  );
  // Avoids an unhandled rejection. Callers that await `ended` still see the failure.
  attached.ended.catch(() => undefined);
  return attached;
}

function failed(context: CommandContext, line: string, exit = DOCKER_FAILED): number {
  return context.fail(`docker: ${line}\n\nRun 'docker run --help' for more information`, exit);
}

/**
 * A container that fails to start gets the shell's exit status for a command that cannot run. `cli: run.go
 * toStatusError`
 */
function exitOfStart(line: string): number {
  if (/executable file not found|no such file or directory/.test(line)) return 127;
  return /permission denied|is a directory/.test(line) ? 126 : DOCKER_FAILED;
}

/** Waits for the attached container to exit, forwarding Ctrl-C as a signal. Returns the command's exit status. */
async function follow(
  context: CommandContext,
  id: string,
  attached: AttachedStreams,
  exit: Promise<number | null>,
): Promise<number> {
  const { process, flags } = context;
  const forwardSignal = (): void => {
    const signal = process.signal.isTermination ? 'SIGTERM' : 'SIGINT';
    if (flags.get(sigProxy))
      void process.host.api.request({ method: 'POST', path: `/containers/${id}/kill`, query: { signal } });
  };
  const abort = whenAborted(process.signal);
  const forced = abort.promise.then(async (): Promise<'forced' | 'stdout-closed'> => {
    if (process.stdout.closed) return 'stdout-closed';
    forwardSignal();
    await process.host.clock.sleep(process.signal.isTermination ? PATIENCE_MS.terminated : PATIENCE_MS.interrupted);
    return 'forced';
  });
  process.finishAfterInterrupt?.();
  try {
    const ended = await Promise.race([attached.ended, forced]);
    if (ended === 'forced' || ended === 'stdout-closed') attached.cancel();
    if (ended === 'forced') return context.fail('\ngot 3 SIGTERM/SIGINTs, forcefully exiting');
    if (ended === 'stdout-closed') return interruptedStatus;
    if (ended === 'detached') return 0;
    return (await exit) ?? DOCKER_FAILED;
  } catch (error) {
    // The daemon is gone, so the exit code is unknown.
    if (describeError(error) === null) throw error;
    return DOCKER_FAILED;
  } finally {
    abort.forget();
  }
}
