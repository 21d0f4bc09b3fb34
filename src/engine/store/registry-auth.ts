/** The registry login that a service hands to its nodes. `moby: daemon/cluster/services.go` (`PullOptions`) */
import type { ServiceSpec, TaskSpec } from './objects.ts';

export function taskWithRegistryAuth(task: TaskSpec, registryAuth: string | undefined): TaskSpec {
  if (task.container.registryAuth === registryAuth) return task;
  const { registryAuth: _, ...container } = task.container;
  return { ...task, container: { ...container, ...(registryAuth && { registryAuth }) } };
}

/** Without a login, the spec stays as it is. */
export function withRegistryAuth(spec: ServiceSpec, registryAuth: string | undefined): ServiceSpec {
  return registryAuth ? { ...spec, task: taskWithRegistryAuth(spec.task, registryAuth) } : spec;
}
