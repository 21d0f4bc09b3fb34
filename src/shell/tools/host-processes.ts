/** The processes of a host outside its shells: a fixed set of system processes, and each container's main process. */

import { signalName } from '../os/signals.ts';
import type { HostContext } from '../process.ts';
import { DAEMON_PID, signalDaemon } from './daemon-signals.ts';
import { ownMachine } from './local-machine.ts';

interface HostProcess {
  pid: number;
  command: string;
  container?: { id: string; isPaused: boolean; restarts: boolean };
}

interface Inspected {
  Path?: string;
  Args?: string[];
  State?: { Pid?: number; Paused?: boolean };
  HostConfig?: { RestartPolicy?: { Name?: string } };
}

const SYSTEM: readonly HostProcess[] = [
  { pid: 1, command: '/sbin/init' },
  { pid: 612, command: 'sshd: /usr/sbin/sshd -D' },
];

export async function hostProcesses({ api }: HostContext): Promise<readonly HostProcess[]> {
  // The request fails if the daemon is stopped, and then no container runs.
  const answer = await api.request({ method: 'GET', path: '/containers/json' }).catch(() => null);
  if (answer === null) return SYSTEM;
  const containers = Array.isArray(answer.body) ? (answer.body as { Id: string }[]) : [];
  const mains = await Promise.all(
    containers.map(async ({ Id: id }): Promise<HostProcess[]> => {
      const { body } = await api.request({ method: 'GET', path: `/containers/${id}/json` });
      const { Path, Args, State, HostConfig } = body as Inspected;
      const restarts = (HostConfig?.RestartPolicy?.Name || 'no') !== 'no';
      const container = { id, isPaused: State?.Paused === true, restarts };
      return State?.Pid ? [{ pid: State.Pid, command: [Path, ...(Args ?? [])].join(' '), container }] : [];
    }),
  );
  return [...SYSTEM, { pid: DAEMON_PID, command: '/usr/bin/dockerd' }, ...mains.flat().sort((a, b) => a.pid - b.pid)];
}

/**
 * Returns the error, or null.
 * Simplified: a signal other than KILL is sent as by `docker kill`. That would turn a restart policy off, so a container
 * with one gets a note instead.
 */
export async function signalProcess(host: HostContext, pid: number, signal: number): Promise<string | null> {
  if (pid === DAEMON_PID) return signalDaemon(host, signal);
  const missing = `(${pid}) - No such process`;
  const machine = ownMachine(host);
  const target = machine && (await hostProcesses(host)).find((one) => one.pid === pid);
  if (!machine || !target) return missing;
  if (signal === 0) return null;
  const { container } = target;
  const name = signalName(signal);
  if (!container) return 'swarmscope: signals to system processes other than dockerd are not simulated.';
  if (container.isPaused || name === 'STOP')
    return 'swarmscope: stopping a process, or signalling a paused one, is not simulated. Use docker pause and unpause.';
  if (name === 'KILL')
    return machine.inject({ kind: 'container-crash', machine: host.name, container: container.id, exitCode: 137 });
  if (container.restarts)
    return 'swarmscope: this signal is not simulated for a container with a restart policy. Use kill -9.';
  const path = `/containers/${container.id}/kill`;
  const { status } = await host.api.request({ method: 'POST', path, query: { signal: `SIG${name}` } });
  return status < 300 ? null : missing;
}
