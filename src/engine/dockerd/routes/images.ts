/** `/images` and `/distribution`. `moby: daemon/server/router/image`, `daemon/server/router/distribution` */

import type { Given } from '../../../docker/go-types/decode.ts';
import { authRequest } from '../../../docker/go-types/requests.ts';
import { familiarRepository, familiarString, parseImageReference } from '../../../docker/image-reference.ts';
import type { Micros } from '../../../protocol/events.ts';
import { milliseconds } from '../../kernel/time.ts';
import type { Filters } from '../../manager/controlapi/control-request.ts';
import { hasLabels } from '../../manager/controlapi/list-filters.ts';
import { parsePlatform } from '../../runtime/platforms.ts';
import { digestName, familiarName, type ImageReference, layersOf, parseReference } from '../../runtime/registry.ts';
import { DENIAL_TEXT, type Login, readLogin, registryUrl } from '../../runtime/registry-access.ts';
import { imageInspect, imageSummary, type NamedImage, namedImages } from '../convert/image.ts';
import { unixSeconds } from '../convert/time.ts';
import type { Daemon } from '../daemon.ts';
import { ApiError, conflict, invalidParameter, notFound, serverError, unauthorized } from '../errors.ts';
import { pruneEvent } from '../event-log.ts';
import { boolFilter, isTrue, parseFilters } from '../filters.ts';
import { pruneFilter } from '../prune-filters.ts';
import type { Route } from '../route.ts';
import type { Call } from '../state.ts';
import { importImage, taggedName } from './image-archives.ts';

const FILTERS = ['before', 'dangling', 'label', 'reference', 'since'];

export const listImages: Route = {
  start(daemon, call) {
    const filters = parseFilters(call.request.query?.filters, FILTERS);
    const { runtime, epochMs } = daemon.host;
    const dangling = boolFilter(filters, 'dangling');
    const unknown = [...(filters.before ?? []), ...(filters.since ?? [])].find((ref) => !runtime.images.find(ref));
    if (unknown !== undefined) throw notFound(`No such image: ${withTag(unknown)}`);
    const createdAtOf = (ref: string): Micros => runtime.images.find(ref)!.createdAt;
    const newestFirst = namedImages(runtime)
      .filter(({ isTagged }) => dangling === null || dangling === !isTagged)
      .filter(({ createdAt }) => (filters.since ?? []).every((ref) => createdAt > createdAtOf(ref)))
      .filter(({ createdAt }) => (filters.before ?? []).every((ref) => createdAt < createdAtOf(ref)))
      .filter(({ labels = {} }) => hasLabels(filters, 'label', labels))
      .map((image) => ({ ...image, tags: image.tags.filter((tag) => isReferred(filters, tag)) }))
      .filter(({ tags }) => tags.length > 0)
      .sort((a, b) => b.createdAt - a.createdAt);
    daemon.reply(
      call,
      newestFirst.map((image) => imageSummary(image, runtime, epochMs)),
    );
  },
};

/**
 * Patterns match the whole name, with or without its tag. `*` does not match a slash. `distribution/reference:
 * helpers.go`
 */
function isReferred({ reference: patterns }: Filters, tag: string): boolean {
  const names = [tag, tag.replace(/[:@][^/]*$/, '')];
  return !patterns?.length || patterns.some((pattern) => names.some((name) => matchesPath(pattern, name)));
}

/** Go's `path.Match`. A bracket that is not closed matches nothing. */
function matchesPath(pattern: string, name: string): boolean {
  const source = pattern.replace(/\\.|\[\^?[^\]]+\]|[\s\S]/g, (piece) => {
    if (piece === '*') return '[^/]*';
    if (piece === '?') return '[^/]';
    return piece.length > 1 ? piece : piece.replace(/[.+^${}()|[\]\\]/, '\\$&');
  });
  return new RegExp(`^${source}$`).test(name);
}

export const inspectImage: Route = {
  start(daemon, call) {
    daemon.reply(call, imageInspect(findImage(daemon, call), daemon.host.epochMs));
  },
};

/** Finds an image by name, ID or ID prefix. */
function findImage(daemon: Daemon, call: Call): NamedImage {
  const ref = call.params.name!;
  const { runtime } = daemon.host;
  const found = runtime.images.find(ref);
  if (!found) throw notFound(`No such image: ${withTag(ref)}`);
  return namedImages(runtime).find(({ id }) => id === found.id)!;
}

export function withTag(ref: string): string {
  return /[:@][^/]*$/.test(ref) ? ref : `${ref}:latest`;
}

export const pullImage: Route = {
  body: 'archive',
  start(daemon, call) {
    const { fromImage = '', tag = '' } = call.request.query ?? {};
    if (fromImage === '') return importImage(daemon, call);
    const separator = tag.startsWith('sha256:') ? '@' : ':';
    const text = tag === '' ? fromImage : `${fromImage}${separator}${tag}`;
    const reference = parseImageReference(text);
    if (!reference) throw invalidParameter('invalid reference format');
    const named = familiarString({ ...reference, tag: reference.tag || (reference.digest ? null : 'latest') });
    const { runtime } = daemon.host;
    const platform = parsePlatform(call.request.query?.platform);
    const refusal = runtime.images.refusal(named, loginOf(call), platform);
    if (refusal) throw refusal.reason === 'platform' ? notFound(refusal.message) : serverError(refusal.message);
    const wanted = parseReference(named);
    const image = wanted && runtime.images.inRegistry(wanted);
    const isPresent = runtime.images.isCurrent(named);
    if (wanted && isPresent && !image) throw notFound(absent(daemon, wanted));
    call.partial = {
      named,
      isPresent,
      layers: image && !runtime.images.hasContent(image.digest) ? layersOf(image) : [],
    };
    // The stream opens only if the registry has the image. Otherwise `failed.pulled` sends a plain error.
    if (image) {
      const id = named.includes('@') ? named.slice(named.indexOf('@') + 1) : named.slice(named.lastIndexOf(':') + 1);
      daemon.stream(call);
      noteAssumedRegistry(daemon, call, familiarRepository(reference));
      daemon.host.chunk(call.id, { json: { status: `Pulling from ${reference.path}`, id } });
      reportLayers(daemon, call, 'Pulling fs layer');
    }
    runtime.images.pull(named, daemon.token(call, 'pulled'), platform);
  },
  stages: {
    pulled(daemon, call) {
      const { named, isPresent } = call.partial as Pulling;
      const image = daemon.host.runtime.images.find(named);
      reportLayers(daemon, call, 'Download complete');
      reportLayers(daemon, call, 'Pull complete');
      const say = (status: string) => daemon.host.chunk(call.id, { json: { status } });
      say(`Digest: ${image?.digest ?? ''}`);
      say(`Status: ${isPresent ? 'Image is up to date' : 'Downloaded newer image'} for ${named}`);
      daemon.endStream(call);
    },
  },
  failed: {
    pulled(daemon, call, { status, message }) {
      const { named } = call.partial as Pulling;
      // A disk error comes after the registry has responded, so it goes into the stream.
      if (status === 500) return daemon.endStream(call, message);
      throw new ApiError({ status, message: absent(daemon, parseReference(named)) });
    },
  },
};

/** The `call.partial` of a pull or push. `named` is the image's short name, and `isPresent` means up to date here. */
interface Pulling {
  readonly named: string;
  readonly isPresent: boolean;
  readonly layers: readonly string[];
}

function noteAssumedRegistry({ host }: Daemon, call: Call, repository: string): void {
  const { note } = host.runtime.images.routeTo(repository);
  if (note !== undefined) host.chunk(call.id, { json: { status: note } });
}

function reportLayers(daemon: Daemon, call: Call, status: string): void {
  for (const id of (call.partial as Pulling).layers)
    daemon.host.chunk(call.id, { json: { status, progressDetail: {}, id } });
}

/** Returns the error for a missing registry, repository or tag. A null `reference` could not be parsed. */
export function absent(daemon: Daemon, reference: ImageReference | null): string {
  if (!reference) return 'invalid reference format';
  const { repository, tag, digest } = reference;
  const { images } = daemon.host.runtime;
  const failure = images.unreachable(reference);
  if (failure !== null) return failure;
  if (!images.hasRepository(repository))
    return `pull access denied for ${repository}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied`;
  const name = digest === null ? `${repository}:${tag}` : digestName(repository, digest);
  return `manifest for ${name} not found: manifest unknown: manifest unknown`;
}

/** Removing one of several tags only untags the image. `moby: daemon/images/image_delete.go` */
export const removeImage: Route = {
  start(daemon, call) {
    const image = findImage(daemon, call);
    const { runtime } = daemon.host;
    const isForced = isTrue(call.request.query?.force);
    const ref = parseReference(call.params.name!);
    const name = ref && image.tags.includes(familiarName(ref)) ? familiarName(ref) : null;
    if (name !== null && image.tags.length > 1) {
      runtime.images.untag(name);
      daemon.event({ type: 'image', action: 'untag', id: image.id, attributes: { name } });
      return daemon.reply(call, [{ Untagged: name }]);
    }
    const short = image.id.slice(7, 19);
    if (name === null && image.tags.length > 1 && !isForced)
      throw conflict(
        `conflict: unable to delete ${short} (must be forced) - image is referenced in multiple repositories`,
      );
    // A container that uses the image blocks its removal. `force` overrides that unless the container is running.
    for (const container of runtime.state.containers.values()) {
      if (container.imageId !== image.id || (isForced && container.state !== 'running')) continue;
      const what = name === null || isForced ? `delete ${short}` : `remove repository reference "${call.params.name}"`;
      const how = isForced ? 'cannot be forced' : name === null ? 'must be forced' : 'must force';
      const why =
        name === null || isForced
          ? `image is being used by ${container.state === 'running' ? 'running' : 'stopped'} container ${container.id.slice(0, 12)}`
          : `container ${container.id.slice(0, 12)} is using its referenced image ${short}`;
      throw conflict(`conflict: unable to ${what} (${how}) - ${why}`);
    }
    daemon.reply(call, deleteImage(daemon, image));
  },
};

/** Removes an image and all its tags. Returns the entries for the response. */
function deleteImage(daemon: Daemon, image: NamedImage): Removed[] {
  const removed: Removed[] = [];
  for (const name of image.tags) {
    if (image.isTagged) removed.push({ Untagged: name });
    if (!image.localTags?.includes(name))
      removed.push({ Untagged: `${name.slice(0, name.lastIndexOf(':'))}@${image.digest}` });
    daemon.event({ type: 'image', action: 'untag', id: image.id, attributes: { name } });
  }
  daemon.host.runtime.images.remove(image.id);
  daemon.event({ type: 'image', action: 'delete', id: image.id, attributes: { name: image.id } });
  return [...removed, { Deleted: image.id }];
}

type Removed = { Untagged: string } | { Deleted: string };

export const tagImage: Route = {
  start(daemon, call) {
    const image = findImage(daemon, call);
    const { repo = '', tag = '' } = call.request.query ?? {};
    const name = taggedName(repo, tag);
    daemon.host.runtime.images.tag(image, name);
    daemon.event({ type: 'image', action: 'tag', id: image.id, attributes: { name } });
    daemon.reply(call, null, 201);
  },
};

/** Lists the steps of a locally built image. For other images, the steps are derived from their configuration. */
export const imageHistory: Route = {
  start(daemon, call) {
    const image = findImage(daemon, call);
    const jsonList = (list: readonly string[]): string => `[${list.map((word) => JSON.stringify(word)).join(' ')}]`;
    const at = image.createdAt;
    const derivedSteps = [
      ...(image.command.length > 0 ? [`CMD ${jsonList(image.command)}`] : []),
      ...image.exposed.map((port) => `EXPOSE ${port}`),
      ...(image.entrypoint.length > 0 ? [`ENTRYPOINT ${jsonList(image.entrypoint)}`] : []),
    ].map((createdBy) => ({ createdBy, sizeBytes: 0, createdAt: at }));
    const base = { createdBy: 'ADD rootfs.tar.gz / # buildkit', sizeBytes: image.sizeBytes, createdAt: at };
    const steps = image.history ?? [...derivedSteps, base];
    daemon.reply(
      call,
      steps.map(({ createdBy, sizeBytes, createdAt }, i) => ({
        Id: i === 0 ? image.id : '<missing>',
        Created: unixSeconds(daemon.host.epochMs, createdAt),
        CreatedBy: createdBy,
        Tags: i === 0 && image.isTagged ? image.tags : null,
        Size: sizeBytes,
        Comment: image.history ? '' : 'buildkit.dockerfile.v0',
      })),
    );
  },
};

/** Removes unused untagged images, or all unused images with `dangling=false`. `moby: daemon/images/image_prune.go` */
export const pruneImages: Route = {
  start(daemon, call) {
    const filter = pruneFilter(call, daemon, ['dangling', 'until']);
    const dangling = boolFilter(filter.filters, 'dangling');
    const { runtime } = daemon.host;
    const used = new Set([...runtime.state.containers.values()].map(({ imageId }) => imageId));
    const unused = namedImages(runtime).filter(
      (image) =>
        !used.has(image.id) &&
        (dangling === false || !image.isTagged) &&
        filter.passes(image.labels ?? {}, image.createdAt),
    );
    const deleted = unused.flatMap((image) => deleteImage(daemon, image));
    const reclaimed = unused.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    daemon.event(pruneEvent('image', reclaimed));
    daemon.reply(call, { ImagesDeleted: deleted.length > 0 ? deleted : null, SpaceReclaimed: reclaimed });
  },
};

/** Duration of a push. */
const PUSH_TIME = milliseconds(600);

export const pushImage: Route = {
  start(daemon, call) {
    const reference = parseImageReference(`${call.params.name}:${call.request.query?.tag || 'latest'}`);
    if (!reference) throw invalidParameter('invalid reference format');
    daemon.stream(call);
    const say = (status: string) => daemon.host.chunk(call.id, { json: { status } });
    say(`The push refers to repository [${reference.domain}/${reference.path}]`);
    const named = familiarString(reference);
    const image = daemon.host.runtime.images.find(named);
    if (!image)
      return daemon.endStream(
        call,
        `An image does not exist locally with the tag: ${named.slice(0, named.lastIndexOf(':'))}`,
      );
    const { failure } = daemon.host.runtime.images.routeTo(named);
    if (failure !== undefined) return daemon.endStream(call, failure);
    noteAssumedRegistry(daemon, call, familiarRepository(reference));
    call.partial = { named, isPresent: false, layers: layersOf(image) };
    reportLayers(daemon, call, 'Preparing');
    const denial = daemon.host.runtime.images.denial(`${reference.domain}/${reference.path}`, loginOf(call));
    if (denial && reference.domain !== 'docker.io') return daemon.endStream(call, DENIAL_TEXT[denial]);
    daemon.later(call, mayPush(call, reference) ? 'sent' : 'denied', PUSH_TIME);
  },
  stages: {
    sent(daemon, call) {
      const { named } = call.partial as Pulling;
      const { runtime } = daemon.host;
      const image = runtime.images.find(named);
      if (!image) return daemon.endStream(call, `tag does not exist: ${named}`);
      const { failure } = runtime.images.routeTo(named);
      if (failure !== undefined) return daemon.endStream(call, failure);
      runtime.images.push(named);
      reportLayers(daemon, call, 'Pushed');
      const tag = named.slice(named.lastIndexOf(':') + 1);
      const size = 500 + (call.partial as Pulling).layers.length * 222;
      daemon.host.chunk(call.id, { json: { status: `${tag}: digest: ${image.digest} size: ${size}` } });
      daemon.host.chunk(call.id, { json: { progressDetail: {}, aux: { Tag: tag, Digest: image.digest, Size: size } } });
      daemon.event({ type: 'image', action: 'push', id: named, attributes: { name: named.split(':')[0]! } });
      daemon.endStream(call);
    },
    denied: (daemon, call) => daemon.endStream(call, 'denied: requested access to the resource is denied'),
  },
};

/** Docker Hub accepts a push only into the logged-in user's namespace. */
function mayPush(call: Call, { domain, path }: { domain: string; path: string }): boolean {
  if (domain !== 'docker.io') return true;
  const auth = loginOf(call);
  return !path.startsWith('library/') && auth?.username === path.split('/')[0];
}

const loginOf = ({ request }: Call): Login | null => readLogin(request.headers?.['X-Registry-Auth']);

/** `docker login`. Simplified: a registry outside the cluster accepts any user name and password. */
export const login: Route = {
  body: authRequest,
  start(daemon, call) {
    const { username = '', password = '', serveraddress = '' } = daemon.body<Given<typeof authRequest>>(call);
    if (username === '' || password === '')
      throw unauthorized(
        `Get "https://${serveraddress.includes('docker.io') || serveraddress === '' ? 'registry-1.docker.io' : serveraddress}/v2/": unauthorized: incorrect username or password`,
      );
    const domain = serveraddress.replace(/^https?:\/\/|\/.*$/g, '');
    const { failure } = daemon.host.runtime.images.routeTo(`${domain}/`);
    if (failure !== undefined) throw serverError(failure);
    if (daemon.host.runtime.images.denial(`${domain}/`, { username, password }))
      throw unauthorized(`login attempt to ${registryUrl(domain)} failed with status: 401 Unauthorized`);
    daemon.reply(call, { IdentityToken: '', Status: 'Login Succeeded' });
  },
};

/** Returns the registry's digest for a name. The CLI pins services to it. */
export const distribution: Route = {
  start(daemon, call) {
    const text = call.params.name!;
    if (!parseImageReference(text))
      throw invalidParameter(
        /[A-Z]/.test(text) ? 'invalid reference format: repository name must be lowercase' : 'invalid reference format',
      );
    const reference = parseReference(text);
    const denial = reference && daemon.host.runtime.images.denial(reference.repository, loginOf(call));
    if (denial) throw unauthorized(DENIAL_TEXT[denial]);
    const image = reference && daemon.host.runtime.images.inRegistry(reference);
    if (!reference || !image) throw notFound(absent(daemon, reference));
    daemon.reply(call, {
      Descriptor: {
        mediaType: 'application/vnd.oci.image.index.v1+json',
        digest: image.digest,
        size: 10_229,
      },
      Platforms: daemon.host.runtime.images.platformsOf(reference, image).platforms.map((platform) => {
        const [os, architecture, variant] = platform.split('/');
        return { architecture, os, ...(variant && { variant }) };
      }),
    });
  },
};
