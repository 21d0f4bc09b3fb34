/** The registries that run in the cluster: their users and their storage. */
import type { Machine } from './machine.ts';
import { type Image, isUp } from './runtime/container.ts';
import type { ImageReference } from './runtime/registry.ts';
import { domainOf, isClusterDomain, usersPathOf } from './runtime/registry-access.ts';
import { holdsImage, type RegistryContainer, writeImage } from './runtime/registry-storage.ts';

interface RunningRegistry extends RegistryContainer {
  machine: Machine;
}

function* registriesOn(machines: readonly Machine[], port: number): Generator<RunningRegistry> {
  for (const machine of machines) {
    const { runtime, state, hardwareState } = machine;
    if (!hardwareState.power) continue;
    for (const container of runtime.state.containers.values()) {
      const [main] = container.processes;
      if (!isUp(container) || !main || !runtime.library.programNamed(main.program.name).isRegistry) continue;
      const task = state.swarm.agent?.tasks.get(container.taskId ?? '')?.task;
      const ports = [
        ...container.attached.ports.map(({ published }) => published),
        ...(task?.endpoint?.ports ?? []).map(({ publishedPort }) => publishedPort),
        ...(container.config.mode === 'host' ? container.listening.map((socket) => socket.port) : []),
      ];
      if (ports.includes(port)) yield { machine, config: container.config, files: runtime.filesOf(container) };
    }
  }
}

/** Returns the `htpasswd` file of the registry that is published on this port, or null. */
export function registryUsers(machines: readonly Machine[], port: number): string | null {
  for (const { config, files } of registriesOn(machines, port)) {
    const path = usersPathOf(config);
    if (path !== null) return files.read(path) ?? '';
  }
  return null;
}

function registriesAt(machines: readonly Machine[], domain: string | null): RunningRegistry[] {
  if (!isClusterDomain(domain)) return [];
  const port = domain.split(':')[1];
  return (port ? [Number(port)] : [443, 80]).flatMap((one) => [...registriesOn(machines, one)]);
}

export const runsRegistry = (machines: readonly Machine[], domain: string): boolean =>
  registriesAt(machines, domain).length > 0;

/** Simplified: of several registries on one port, any that has the image serves it. */
export const servesImage = (machines: readonly Machine[], repository: string, digest: string): boolean =>
  registriesAt(machines, domainOf(repository)).some((registry) => holdsImage(registry, repository, digest));

/**
 * Records a push in the storage of the registry that the name addresses. Returns true if the image depends on that.
 * Simplified: of several registries on one port, the first gets it.
 */
export function storePush(machines: readonly Machine[], reference: ImageReference, image: Image): boolean {
  const [registry] = registriesAt(machines, domainOf(reference.repository));
  if (!registry) return false;
  registry.machine.activity++;
  return writeImage(registry, reference, image);
}
