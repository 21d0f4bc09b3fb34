/** Finds the registries that run in the cluster and ask for a login. */
import type { Machine } from './machine.ts';
import { isUp } from './runtime/container.ts';
import { usersPathOf } from './runtime/registry-access.ts';

/** Returns the `htpasswd` file of the registry that is published on this port, or null. */
export function registryUsers(machines: readonly Machine[], port: number): string | null {
  for (const { runtime, state, hardwareState } of machines) {
    if (!hardwareState.power) continue;
    for (const container of runtime.state.containers.values()) {
      if (!isUp(container) || container.processes[0]?.program.name !== 'registry') continue;
      const path = usersPathOf(container.config);
      const task = state.swarm.agent?.tasks.get(container.taskId ?? '')?.task;
      const ports = [
        ...container.attached.ports.map(({ published }) => published),
        ...(task?.endpoint?.ports ?? []).map(({ publishedPort }) => publishedPort),
        ...(container.config.mode === 'host' ? container.listening.map((socket) => socket.port) : []),
      ];
      if (path !== null && ports.includes(port)) return runtime.filesOf(container).read(path) ?? '';
    }
  }
  return null;
}
