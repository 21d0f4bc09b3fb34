/**
 * Pins a service's image to the current digest of its tag, so that all nodes run the same image even if the tag moves.
 * Also records the image's platforms, which the scheduler filters by.
 * Source: `moby: client/service_create.go` (`resolveContainerSpecImage`).
 */

import type { DistributionInspect, Platform, TaskSpec } from '../../../docker/engine-api.ts';
import { withDefaultTag, withDigest } from '../../../docker/image-reference.ts';
import { withoutEmpty } from '../../spec/omit-empty.ts';
import { type DockerClient, describeError } from '../client.ts';

/** A task's spec ready to be sent, and what to tell the user about its image. */
export interface PinnedTask {
  task: TaskSpec;
  warning: string | null;
}

/** Adds `:latest` where there is no tag. */
export function tagImage(task: TaskSpec): TaskSpec {
  const image = task.ContainerSpec?.Image;
  if (!image) return task;
  return { ...task, ContainerSpec: { ...task.ContainerSpec, Image: withDefaultTag(image) } };
}

/** Asks the registry, through the daemon, for digest and platforms of the (tagged) image. */
export async function pinImage(
  api: DockerClient,
  task: TaskSpec,
  headers?: Record<string, string>,
): Promise<PinnedTask> {
  const image = task.ContainerSpec?.Image ?? '';
  const inspected = await inspectDistribution(api, image, headers);
  if (inspected === null) return { task, warning: independentWarning(image) };
  const pinned = {
    ...task,
    ContainerSpec: { ...task.ContainerSpec, Image: withDigest(image, inspected.Descriptor.digest) },
  };
  const platforms = (inspected.Platforms ?? []).map(toPlatform);
  if (platforms.length === 0) return { task: pinned, warning: null };
  return { task: { ...pinned, Placement: { ...task.Placement, Platforms: platforms } }, warning: null };
}

/** Nodes report ARM as `armv7l` and the like, but images as `arm`, so that architecture is left unset. */
function toPlatform({ architecture, os }: { architecture: string; os: string }): Platform {
  return withoutEmpty({ Architecture: architecture.toLowerCase() === 'arm' ? '' : architecture, OS: os });
}

async function inspectDistribution(
  api: DockerClient,
  image: string,
  headers?: Record<string, string>,
): Promise<DistributionInspect | null> {
  try {
    return (await api.request('GET', `/distribution/${image}/json`, { headers })).body as DistributionInspect;
  } catch (error) {
    // Whatever the reason: the service is created all the same, with a warning.
    if (describeError(error) !== null) return null;
    throw error;
  }
}

function independentWarning(image: string): string {
  return [
    `image ${image} could not be accessed on a registry to record`,
    `its digest. Each node will access ${image} independently,`,
    'possibly leading to different nodes running different',
    'versions of the image.\n',
  ].join('\n');
}
