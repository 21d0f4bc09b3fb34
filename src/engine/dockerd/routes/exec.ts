/** Routes for `docker exec`. `moby: daemon/exec.go`. Simplified: an attached exec ends with its client. */

import type * as api from '../../../docker/engine-api.ts';
import { execCreateRequest, execStartRequest } from '../../../docker/go-types/requests.ts';
import { fieldsOf } from '../../../protocol/fields-of.ts';
import { hexId } from '../../kernel/ids.ts';
import { execAction } from '../../runtime/container.ts';
import { EXEC_TIME } from '../../runtime/runtime.ts';
import type { Daemon } from '../daemon.ts';
import { conflict, invalidParameter, notFound } from '../errors.ts';
import { containerEvent } from '../event-log.ts';
import type { Route } from '../route.ts';
import { findContainer } from './find-container.ts';

export const createExec: Route = {
  body: execCreateRequest,
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const body = daemon.body<api.ExecCreateRequest>(call);
    if (!body.Cmd?.length) throw invalidParameter('No exec command specified');
    if (container.state === 'paused')
      throw conflict(`Container ${call.params.id} is paused, unpause the container before exec`);
    if (container.state !== 'running') throw conflict(`container ${container.id} is not running`);
    const id = hexId(daemon.host.random('ids'));
    daemon.state.execs.set(id, {
      id,
      container: container.id,
      argv: [...body.Cmd],
      env: [...(body.Env ?? [])],
      user: body.User ?? '',
      workingDir: body.WorkingDir ?? '',
      tty: body.Tty ?? false,
      stdin: body.AttachStdin ?? false,
      exitCode: null,
    });
    emitExecEvent(daemon, id, execAction('exec_create', body.Cmd));
    daemon.reply(call, { Id: id }, 201);
  },
};

export const startExec: Route = {
  body: execStartRequest,
  start(daemon, call) {
    const exec = daemon.state.execs.get(call.params.id!);
    if (!exec) throw notFound(`No such exec instance: ${call.params.id}`);
    if (exec.exitCode !== null) throw conflict(`exec command ${exec.id} has already run`);
    const { Detach: isDetached = false, Tty: isRaw } = daemon.body<{ Detach: boolean; Tty: boolean }>(call);
    call.partial = { exec: exec.id, isDetached };
    emitExecEvent(daemon, exec.id, execAction('exec_start', exec.argv));
    daemon.host.runtime.exec(exec.container, exec.argv, daemon.token(call, 'ended'), exec);
    if (isDetached) return daemon.later(call, 'begun', EXEC_TIME.most);
    // Framing depends on this request alone, not on whether the exec has a terminal.
    daemon.stream(call, isRaw ? 'terminal' : 'streams');
  },
  stages: {
    begun: (daemon, call) => daemon.detach(call),
    ended(daemon, call, exitCode: number) {
      const { exec: id, isDetached } = call.partial as { exec: string; isDetached: boolean };
      const exec = daemon.state.execs.get(id);
      if (exec) exec.exitCode = exitCode;
      emitExecEvent(daemon, id, 'exec_die', { exitCode: String(exitCode) });
      if (isDetached) daemon.reply(call, null);
      else daemon.endStream(call);
    },
  },
  failed: {
    ended(daemon, call, { message }) {
      const { exec: id } = call.partial as { exec: string };
      const exec = daemon.state.execs.get(id);
      if (exec) exec.exitCode = 137;
      daemon.endStream(call, message);
    },
  },
};

/** Logs an event for the exec's container, if that still exists. */
function emitExecEvent(daemon: Daemon, execID: string, action: string, more: Record<string, string> = {}): void {
  const container = daemon.host.runtime.state.containers.get(daemon.state.execs.get(execID)?.container ?? '');
  if (container) daemon.event(containerEvent(container, action, { execID, ...more }));
}

export const inspectExec: Route = {
  start(daemon, call) {
    const exec = daemon.state.execs.get(call.params.id!);
    if (!exec) throw notFound(`No such exec instance: ${call.params.id}`);
    daemon.reply(call, {
      ID: exec.id,
      Running: [...daemon.state.calls.values()].some(({ partial }) => fieldsOf(partial).exec === exec.id),
      ExitCode: exec.exitCode,
      ProcessConfig: {
        tty: exec.tty,
        entrypoint: exec.argv[0]!,
        arguments: exec.argv.slice(1),
        privileged: false,
      },
      OpenStdin: exec.stdin,
      OpenStderr: true,
      OpenStdout: true,
      CanRemove: exec.exitCode !== null,
      ContainerID: exec.container,
      DetachKeys: '',
      Pid: 0,
    });
  },
};

/** Accepts a TTY resize and ignores it. */
export const resize: Route = { start: (daemon, call) => daemon.reply(call, null) };
