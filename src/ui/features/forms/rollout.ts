/** The versions that a service can be updated to, and the command that rolls one out. */
import { familiarRepository, parseImageReference } from '../../../docker/image-reference.ts';
import { saysAbsent } from '../../../lib/says-absent.ts';
import { quoteForTrace } from '../../../lib/text/quoting.ts';
import { DEFAULT_UPDATE_POLICY, type ServiceView, type Snapshot } from '../../../protocol/snapshot.ts';

export interface Rollout {
  image: string;
  parallelism: string;
  delay: string;
  order: string;
}

export interface Versions {
  /** Null for an image that was built in this cluster, until a newer one has been pushed. */
  good: string | null;
  /** A tag that no registry has. Unlike a failing command, it leaves nothing in the spec for an update to undo. */
  broken: string;
}

const repositoryOf = (image: string): string => {
  const reference = parseImageReference(image);
  return reference ? familiarRepository(reference) : image;
};
const tagOf = (image: string): string => parseImageReference(image)?.tag ?? 'latest';

export function versionsOf({ machines, pushedImages = [], tasks }: Snapshot, service: ServiceView): Versions {
  const repository = repositoryOf(service.image);
  const isSameRepository = ({ name }: { name: string }): boolean => repositoryOf(name) === repository;
  // After a failed update the spec names a bad tag, so the next version is derived from the running tasks.
  const running = tasks.filter(({ serviceId, state }) => serviceId === service.id && state === 'running');
  const tags = running.filter(({ image }) => isSameRepository({ name: image })).map(({ image }) => tagOf(image));
  const specTag = tagOf(service.image);
  const tag = tags.includes(specTag) ? specTag : (tags[0] ?? specTag);
  const next = `${repository}:${nextTag(tag.replace(/-missing$/, ''))}`;
  const broken = `${next}-missing`;
  // An image that was built in the cluster has only the versions that were pushed.
  const [newest] = pushedImages.filter(isSameRepository).sort((a, b) => b.createdAt - a.createdAt);
  if (newest) return { good: tagOf(newest.name) === specTag ? null : newest.name, broken };
  return { good: machines.some(({ builtImages }) => builtImages?.some(isSameRepository)) ? null : next, broken };
}

/**
 * Returns the next minor version: `1.26` becomes `1.27`, `latest` becomes `stable`, and `alpine` becomes `alpine-r2`.
 * The next major one may not exist, or may refuse the old one's data.
 */
export function nextTag(tag: string): string {
  // Splits `v1.2.3-alpine` into `v1.2`, `3` and `-alpine`, so `minor` is the last of several numbers.
  const [, major, minor, variant = ''] = /^(v?\d+(?:\.\d+)*?)(?:\.(\d+))?(-.+)?$/.exec(tag) ?? [];
  if (major && !saysAbsent(tag)) return `${major}.${Number(minor ?? 0) + 1}${variant}`;
  return tag === 'latest' || saysAbsent(tag) ? 'stable' : `${tag.replace(/-r\d+$/, '')}-r${revisionOf(tag) + 1}`;
}

const revisionOf = (tag: string): number => Number(/-r(\d+)$/.exec(tag)?.[1] ?? 1);

/** Returns false for a job, which takes no update settings. */
export const hasRollingUpdates = ({ mode }: ServiceView): boolean => mode === 'replicated' || mode === 'global';

/** Returns the service's update policy, as the values of the flags `--update-*`. */
function policyOf({ updatePolicy = DEFAULT_UPDATE_POLICY }: ServiceView): Omit<Rollout, 'image'> {
  const { parallelism, delay, order } = updatePolicy;
  return { parallelism: String(parallelism), delay: `${delay / 1e6}s`, order };
}

export const proposedRollout = (snapshot: Snapshot, service: ServiceView): Rollout => ({
  image: versionsOf(snapshot, service).good ?? service.image,
  ...policyOf(service),
});

/** A flag changes the service's policy for good, so the command has one only for what the user has changed. */
export function rolloutCommand(service: ServiceView, rollout: Rollout): string {
  const policy = policyOf(service);
  const flags = (['parallelism', 'delay', 'order'] as const)
    .filter((setting) => hasRollingUpdates(service) && rollout[setting] !== policy[setting])
    .map((setting) => ` --update-${setting} ${rollout[setting]}`);
  return `docker service update -d --image ${quoteForTrace(rollout.image)}${flags.join('')} ${service.name}`;
}
