/** Images of a host as Docker's JSON. `moby: api/types/image` */

import type * as api from '../../../docker/engine-api.ts';
import type { Image } from '../../runtime/container.ts';
import { DEFAULT_PATH } from '../../runtime/copied-command.ts';
import { architectureIn, platformOfImage } from '../../runtime/platforms.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { filled, list, struct } from '../go-json.ts';
import { healthJson } from './container-spec.ts';
import { type EpochMs, rfc3339, unixSeconds } from './time.ts';

export function imageSummary(image: NamedImage, runtime: Runtime, epochMs: EpochMs): api.ImageSummary {
  const users = [...runtime.state.containers.values()].filter(({ imageId }) => imageId === image.id);
  return {
    Id: image.id,
    ParentId: '',
    RepoTags: list(image.isTagged ? image.tags : []),
    RepoDigests: digests(image),
    Created: unixSeconds(epochMs, image.createdAt),
    Size: image.sizeBytes,
    SharedSize: -1,
    Containers: users.length === 0 ? -1 : users.length,
    Labels: image.labels ? { ...image.labels } : null,
  };
}

export function imageInspect(image: NamedImage, epochMs: EpochMs): Record<string, unknown> {
  return {
    Id: image.id,
    RepoTags: list(image.isTagged ? image.tags : []),
    RepoDigests: digests(image),
    Parent: '',
    Comment: '',
    Created: rfc3339(epochMs, image.createdAt),
    DockerVersion: '',
    Author: '',
    Config: struct({
      User: filled(image.user ?? ''),
      ExposedPorts: filled(Object.fromEntries(image.exposed.map((port) => [port, {}]))),
      Env: [`PATH=${DEFAULT_PATH}`, ...(image.env ?? [])],
      Cmd: image.command.length === 0 ? null : list(image.command),
      Healthcheck: image.health && healthJson(image.health),
      WorkingDir: image.workingDir || '/',
      Entrypoint: image.entrypoint.length === 0 ? null : list(image.entrypoint),
      Labels: image.labels && { ...image.labels },
      StopSignal: filled(image.stopSignal ?? ''),
    }),
    Architecture: architectureIn(platformOfImage(image)),
    Os: 'linux',
    Size: image.sizeBytes,
    GraphDriver: { Data: null, Name: 'overlay2' },
    RootFS: { Type: 'layers', Layers: [image.id] },
    Metadata: { LastTagTime: rfc3339(epochMs, image.createdAt) },
  };
}

/** Returns `repository@digest` for each repository, skipping tags that exist only on this host. */
function digests({ tags, digest, localTags = [] }: NamedImage): string[] {
  const known = tags.filter((tag) => !localTags.includes(tag));
  return [...new Set(known.map((tag) => `${tag.slice(0, tag.lastIndexOf(':'))}@${digest}`))];
}

/** An image with all its names. */
export interface NamedImage extends Image {
  /** Tags that exist in no registry. */
  localTags?: readonly string[];
}

/** Lists each image of a host once, with all its tags. */
export function namedImages({ state }: Runtime): NamedImage[] {
  const byId = new Map<string, NamedImage>();
  for (const image of state.images.values()) {
    const known = byId.get(image.id);
    const localTags = [...(known?.localTags ?? []), ...(image.isLocal ? image.tags : [])];
    // Merges the tags of entries with the same id. An untagged entry adds its names only if it comes first.
    const tags = [...(known?.isTagged ? known.tags : []), ...(image.isTagged || !known ? image.tags : [])].sort();
    byId.set(image.id, { ...image, tags, isTagged: image.isTagged || Boolean(known?.isTagged), localTags });
  }
  return [...byId.values()];
}
