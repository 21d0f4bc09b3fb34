/**
 * Tutorials reach their hosts through Multipass, Vagrant, `DOCKER_HOST`, or containers that run Docker. None of these
 * is simulated, so this file moves such a command of a lab sheet to the terminal of its host.
 */
import { isInit, isJoin, REMOTE_PREFIX, remoteCommand } from './command-shapes.ts';
import { removeRunButton } from './name-files.ts';
import { commandSegment, type Segment } from './read-code.ts';

const SHELL = /^(?:\/bin\/)?(?:ba|a)?sh$/;
/** Matches a change of `DOCKER_HOST`, except to port 2376, on which the simulated hosts do listen. */
const SETS_DOCKER_HOST =
  /^(?:export DOCKER_HOST=["']?(?:(?:tcp|ssh):\/\/)?(?:\w+@)?([\w.-]*)(?::2375)?["']?|unset DOCKER_HOST)$/;
const CREATES_HOST = /^(?:multipass launch|docker (?:container )?run)\b.* (?:--name|-n)[ =]([\w.-]+)/;

export function moveRemoteCommands(segments: readonly Segment[]): void {
  const commands = segments.filter(({ kind }) => kind === 'command');
  // A container is a host only if it enters a swarm.
  const hosts = new Set(
    commands.flatMap(({ text, command }) => {
      const remote = remoteCommand(text);
      return remote && (!remote.isContainer || isInit(command) || isJoin(command)) ? remote.host : [];
    }),
  );
  // A command that cannot move, because it has variables or is part of a longer line, stays in the reader's shell and
  // reaches its host through `docker-machine ssh`.
  const bySsh = (wrapper: string, machine?: string, container?: string): string =>
    machine !== undefined || hosts.has(container!) ? `docker-machine ssh ${machine ?? container} ` : wrapper;
  for (const segment of commands) {
    const remote = remoteCommand(segment.text);
    const isMoved = remote !== undefined && hosts.has(remote.host) && !remote.inner.includes('$');
    const unwrapped = isMoved ? remote.inner.replace(SHELL, `ssh ${remote.host}`) : segment.text;
    const text = unwrapped.replace(REMOTE_PREFIX, bySsh);
    if (text !== segment.text) Object.assign(segment, commandSegment(text), isMoved && { host: remote.host });
    if (hosts.has(CREATES_HOST.exec(segment.command)?.[1] ?? '')) removeRunButton(segment);
  }
  for (const segment of commands) {
    const match = SETS_DOCKER_HOST.exec(segment.command);
    if (match) segment.dockerHost = match[1]?.replace(/^(localhost|127\..*)$/, '') ?? '';
  }
}
