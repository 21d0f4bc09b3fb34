/**
 * S14: a task's container matches its spec: image, command, environment, limits, health check, mounts, secrets and
 * configs with their contents, host ports, network addresses and identifying labels.
 * Source: `docker service create --help`.
 */
import { Buffer } from 'node:buffer';
import type { ContainerConfig, Image } from '../../engine/runtime/container.ts';
import type { FileReference, Task } from '../../engine/store/objects.ts';

const DEFAULT_GRACE = 10_000_000;

/** The base64 contents of secrets and configs by id; null for a template. */
export type FileData = ReadonlyMap<string, string | null>;

/** Describes how a container differs from its task's spec, or returns null. Call when the container starts. */
export function containerMismatch(
  task: Task,
  config: ContainerConfig,
  image: Image | undefined,
  machine: string,
  data: FileData,
): string | null {
  // Expands only the templates that simulated users write.
  const filled = (text: string): string =>
    text
      .replace('{{.Task.Slot}}', String(task.slot || task.nodeId))
      .replace('{{.Service.Name}}', task.serviceAnnotations.name)
      .replace('{{.Node.Hostname}}', machine);
  const { container: spec, limits } = task.spec;
  const { health } = spec;
  const isChecked = health !== null && health.test.length > 0 && health.test[0] !== 'NONE';
  const hostPorts = (task.endpoint?.ports ?? []).filter(({ publishMode }) => publishMode === 'host');
  const files = [...filesOf(spec.secrets, '/run/secrets/', data), ...filesOf(spec.configs, '/', data)];
  const pairs: Readonly<Record<string, readonly [is: unknown, asked: unknown]>> = {
    image: [config.image, spec.image],
    command: [
      [config.entrypoint, config.command],
      [spec.command, spec.args],
    ],
    environment: [config.env, [...(image?.env ?? []), ...spec.env.map(filled), ...resourcesOf(task)]],
    'host name': [spec.hostname && config.hostname, filled(spec.hostname)],
    'stop signal': [config.stopSignal, spec.stopSignal || (image?.stopSignal ?? '')],
    mounts: [
      config.mounts
        .map(({ type, source, target, readOnly }) => [type, source.replace(/^[0-9a-f]{64}$/, ''), target, readOnly])
        .slice(0, spec.mounts.length),
      spec.mounts.map(({ type, source, target, readOnly }) => [type, filled(source), target, readOnly]),
    ],
    user: [
      [config.user, config.workingDir],
      [spec.user || (image?.user ?? ''), spec.dir || (image?.workingDir ?? '')],
    ],
    limits: [
      [config.memoryBytes, config.nanoCpus],
      [limits.memoryBytes, limits.nanoCpus],
    ],
    'time to stop': [config.stopGrace, spec.stopGracePeriod ?? DEFAULT_GRACE],
    'health check': [config.health, isChecked ? health : null],
    files: [
      (config.files ?? []).map(({ path, text, mode, uid, gid }, i) => [
        path,
        files[i]?.[1] === null ? null : text,
        mode,
        uid,
        gid,
      ]),
      files,
    ],
    ports: [
      config.ports.map(({ target, published, protocol }) => [target, published, protocol]),
      hostPorts.map(({ targetPort, publishedPort, protocol }) => [targetPort, publishedPort, protocol]),
    ],
    addresses: [
      config.networks.map(({ id, address }) => [id, address]),
      task.networks.map(({ networkId, addresses, predefined }) => [
        predefined === undefined ? networkId : '',
        addresses[0] ?? '',
      ]),
    ],
    labels: [
      [config.labels['com.docker.swarm.task.id'], config.labels['com.docker.swarm.service.name']],
      [task.id, task.serviceAnnotations.name],
    ],
  };
  for (const what in pairs) {
    if (pairs[what]![0] === pairs[what]![1]) continue;
    const [is, asked] = pairs[what]!.map((value) => JSON.stringify(value));
    if (is !== asked) return `has as its ${what} ${is}, not ${asked}`;
  }
  return null;
}

/** Returns one environment variable for each kind of generic resource assigned to the task. */
function resourcesOf({ spec, assignedGeneric }: Task): string[] {
  return spec.reservations.generic.map(
    ({ kind }) =>
      `DOCKER_RESOURCE_${kind.toUpperCase()}=${assignedGeneric.flatMap((one) => (one.kind === kind ? one.value : []))}`,
  );
}

/** Describes each file's path, contents (null for a template) and owner. */
function filesOf(references: readonly FileReference[], folder: string, data: FileData): unknown[][] {
  return references.map(({ id, target, mode, uid, gid }) => {
    const path = target.startsWith('/') ? target : `${folder}${target}`;
    const text = data.get(id) === null ? null : Buffer.from(data.get(id) ?? '', 'base64').toString();
    return [path, text, mode, uid, gid];
  });
}
