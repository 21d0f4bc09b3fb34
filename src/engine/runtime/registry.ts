/**
 * The simulated registry: which images exist, and what they expose and run. Digests are derived from the reference, so
 * they are the same on every host and in every run.
 *
 * Simplified: one registry serves all names, and a pushed image is pulled back unchanged. A registry in the cluster has
 * only what was pushed to it, and `ImageStore` asks whether it still does.
 */

import { CLUSTER_REGISTRY, familiarRepository, parseImageReference } from '../../docker/image-reference.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { memoized } from '../../lib/memoized.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { Micros } from '../../protocol/events.ts';
import { HEX } from '../kernel/ids.ts';
import { seconds } from '../kernel/time.ts';
import type { TaskSpec } from '../store/objects.ts';
import type { Image } from './container.ts';
import type { ImageLibrary } from './image-library.ts';

const FIRST_LANES = Int32Array.from({ length: 8 }, (_, lane) => 0x811c9dc5 ^ Math.imul(lane + 1, 0x9e3779b9));

/** A parsed image reference. The tag defaults to `latest`. */
export interface ImageReference {
  /** As users write it, without `docker.io/library/`. */
  repository: string;
  tag: string;
  digest: string | null;
}

/** Returns what a reference asks the registry for, or null if it is invalid. */
export const parseReference = memoized((text): Readonly<ImageReference> | null => {
  const parsed = parseImageReference(text);
  return parsed && { repository: familiarRepository(parsed), tag: parsed.tag ?? 'latest', digest: parsed.digest };
});

/** `name:tag` of a reference. */
export function familiarName(reference: ImageReference): string {
  return `${reference.repository}:${reference.tag}`;
}

/** `name@digest`, an immutable reference. */
export function digestName(repository: string, digest: string): string {
  return `${repository}@${digest}`;
}

/** A registry in the cluster is known by its port, because the routing mesh publishes it at every address. */
function storedName(name: string): string {
  return CLUSTER_REGISTRY.test(name) ? name.replace(/^[^/:]+/, 'localhost') : name;
}

export function storeInRegistry(
  registry: Registry,
  { repository, tag }: ImageReference,
  image: Image,
  isInContainer: boolean,
): void {
  const manifest = storedName(digestName(repository, image.digest));
  registry.pushed[storedName(`${repository}:${tag}`)] = image;
  registry.manifests[manifest] = image;
  registry.inContainers[manifest] = isInContainer;
}

/** Returns true if this image can only come from the storage of a registry container. */
export const isInContainer = (registry: Registry, repository: string, { digest }: Image): boolean =>
  ownValue(registry.inContainers, storedName(digestName(repository, digest))) === true;

/** The simulation's additions to the registry. */
export interface Registry {
  /** The latest push of each `name:tag`. */
  pushed: Record<string, Image>;
  /** Everything that was ever pushed, by `name@digest`. */
  manifests: Record<string, Image>;
  /** By `name@digest`, whether its latest push went into a registry container's files. Any other lasts for ever. */
  inContainers: Record<string, boolean>;
  /** Names that were tagged locally on some machine. Other machines cannot pull them until they are pushed. */
  own: Record<string, true>;
  /** A build has begun on some machine. See `isUnbuilt`. */
  hasBuilds?: true;
  /** See `Start.privateImages`. */
  privateImages?: boolean;
  /** The only images outside the catalogue that are published. A name without a tag has all tags. Absent: any. */
  standIns?: readonly string[];
  /** Tasks that failed in the swarm that this one is a copy of, with the behaviour labels that make them fail here. */
  failing?: readonly { task: TaskSpec; labels: Readonly<Record<string, string>> }[];
}

/** Returns the behaviour labels that make a task fail as its original did. Forcing or moving it cures nothing. */
export function copiedFailure({ failing }: Registry, spec: TaskSpec): Readonly<Record<string, string>> | undefined {
  const parts = ({ container, limits, networks }: TaskSpec): unknown => [container, limits, networks];
  return failing?.find(({ task }) => deepEqual(parts(task), parts(spec)))?.labels;
}

export function initialRegistry(): Registry {
  return { pushed: {}, manifests: {}, inContainers: {}, own: {} };
}

export function latestPush(registry: Registry, reference: ImageReference): Image | undefined {
  const { repository, digest } = reference;
  return digest === null
    ? ownValue(registry.pushed, storedName(familiarName(reference)))
    : ownValue(registry.manifests, storedName(digestName(repository, digest)));
}

export function asPulled(image: Image, reference: ImageReference): Image {
  return { ...image, tags: [familiarName(reference)], isTagged: reference.digest === null };
}

/** Returns the image that a pull of this reference gets, or null. A digest overrides the tag. */
export function findInRegistry(
  library: ImageLibrary,
  registry: Registry,
  reference: ImageReference,
  earlier: EarlierRules,
): Image | null {
  const { repository, digest } = reference;
  const name = familiarName(reference);
  const pushed = latestPush(registry, reference);
  if (pushed) return asPulled(pushed, reference);
  // A service that was pinned before the name became someone's own keeps its image.
  const isOwn =
    (Object.hasOwn(registry.own, name) || isUnbuilt(library, registry, repository, earlier)) &&
    digest !== digestOf(reference);
  const isPublished =
    library.isPublished(reference, earlier) && isOffered(library, registry, repository, reference.tag);
  return isPublished && !isOwn && !CLUSTER_REGISTRY.test(repository) ? imageOf(library, reference) : null;
}

/**
 * Returns true for a name that only the user's own build could provide. Simplified: in a scenario with `privateImages`, such
 * a name is a stand-in until the first build.
 */
function isUnbuilt(library: ImageLibrary, registry: Registry, repository: string, earlier: EarlierRules): boolean {
  const { hasBuilds, privateImages, standIns } = registry;
  const isAssumed = !hasBuilds && (privateImages || earlier.includes('standInCode'));
  return !isAssumed && !standIns && !library.mayBePublic(repository);
}

/**
 * Returns false if the scenario rules out a stand-in for this repository, or for this tag of it.
 * Simplified: such a scenario lacks images that Docker Hub has, so that a made-up name fails.
 */
function isOffered(library: ImageLibrary, { standIns }: Registry, repository: string, tag?: string): boolean {
  if (!standIns || (library.isWellKnown(repository) && !library.isUsersOwn(repository))) return true;
  return standIns.some((name) => {
    const listed = parseImageReference(name);
    return (
      listed && familiarRepository(listed) === repository && (listed.tag === null || listed.tag === (tag ?? listed.tag))
    );
  });
}

/** Returns false if a registry says that there is no such repository, rather than no such tag. */
export function hasRepository(
  library: ImageLibrary,
  registry: Registry,
  repository: string,
  earlier: EarlierRules,
): boolean {
  const { own, pushed } = registry;
  const isIn = (names: object): boolean => Object.keys(names).some((name) => name.startsWith(`${repository}:`));
  if (isIn(pushed) || CLUSTER_REGISTRY.test(repository)) return true;
  if (isUnbuilt(library, registry, repository, earlier)) return false;
  return library.isPublished({ repository, tag: 'latest' }) && isOffered(library, registry, repository) && !isIn(own);
}

/** Returns the short IDs of an image's layers. */
export function layersOf({ id, sizeBytes }: Image): string[] {
  const count = sizeBytes < 20_000_000 ? 1 : 3 + (Number.parseInt(id.slice(7, 9), 16) % 4);
  return Array.from({ length: count }, (_, i) => hash64(`layer ${i} of ${id}`).slice(0, 12));
}

/** The digest that the registry has for a reference: stable, derived from the name. */
function digestOf(reference: ImageReference): string {
  return `sha256:${hash64(familiarName(reference))}`;
}

/** Returns the image that a host stores after a pull. */
export function imageOf(library: ImageLibrary, reference: ImageReference): Image {
  return {
    id: `sha256:${hash64(`config of ${familiarName(reference)}`)}`,
    tags: [familiarName(reference)],
    isTagged: reference.digest === null,
    digest: reference.digest ?? digestOf(reference),
    createdAt: -builtBefore(familiarName(reference)),
    origin: familiarName(reference),
    ...library.contentOf(reference),
  };
}

/** Returns a build time some weeks before the simulation's start. */
function builtBefore(name: string): Micros {
  const days = 9 + (Number.parseInt(hash64(name).slice(0, 4), 16) % 80);
  return seconds(days * 86_400);
}

/** 64 hex digits that depend on all of `text` (FNV-1a, eight lanes). Not a cryptographic hash; nothing here needs one. */
export function hash64(text: string): string {
  // Every endpoint id comes from here, so the text is read once and the result is built in one piece.
  const lanes = FIRST_LANES.slice();
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    for (let lane = 0; lane < 8; lane++) lanes[lane] = Math.imul(lanes[lane]! ^ code, 0x01000193);
  }
  const digits = new Array<number>(64);
  for (let lane = 0; lane < 8; lane++) {
    const mixed = Math.imul(lanes[lane]! ^ (lanes[lane]! >>> 15), 0x2c1b3c6d);
    const bits = mixed ^ (mixed >>> 13);
    for (let i = 0; i < 8; i++) digits[8 * lane + i] = HEX.charCodeAt((bits >>> (28 - 4 * i)) & 15);
  }
  return String.fromCharCode(...digits);
}
