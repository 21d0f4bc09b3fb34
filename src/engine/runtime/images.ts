/**
 * One machine's image store: pull, build, tag and push. A tag can move to another image, but a digest cannot.
 * Simplified: pull time does not depend on image size.
 */

import type { PullRefusal } from '../../protocol/event-payloads.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { milliseconds } from '../kernel/time.ts';
import type { Container, Image } from './container.ts';
import type { PublishedPlatforms } from './image-library.ts';
import { choosePlatform, noManifestText, platformOfHost, platformOfImage } from './platforms.ts';
import {
  asPulled,
  digestName,
  familiarName,
  findInRegistry,
  hasRepository,
  type ImageReference,
  isInContainer,
  latestPush,
  parseReference,
  type Registry,
  storeInRegistry,
} from './registry.ts';
import {
  type Denial,
  denialOf,
  deniedPullText,
  dialError,
  domainOf,
  type Login,
  type RegistryRoute,
} from './registry-access.ts';
import { digestIn, holdsImage, type RegistryContainer, writeImage } from './registry-storage.ts';
import { done, failed, type RuntimeHost } from './runtime-host.ts';

const PULL_TIME = { least: milliseconds(250), most: milliseconds(750) };

export interface ImageState {
  /** By `name:tag`. An image without a tag is stored under `name@digest`, or `<none>@id` if no registry has it. */
  images: Map<string, Image>;
  /** The registry that all hosts share. */
  registry: Registry;
  /** Pulls in progress by reference, with the tokens that wait for each. */
  pulls: Record<string, string[]>;
  /** When each of them ends. */
  pullEnds: Record<string, Micros>;
}

export class ImageStore {
  private readonly kernel: Kernel;
  private readonly machine: string;
  private readonly state: ImageState;
  private readonly host: RuntimeHost;

  constructor(kernel: Kernel, machine: string, state: ImageState, host: RuntimeHost) {
    this.kernel = kernel;
    this.machine = machine;
    this.state = state;
    this.host = host;
  }

  /** Finds an image by name, digest or unique ID prefix. */
  find(reference: string): Image | undefined {
    const parsed = parseReference(reference);
    if (parsed?.digest) return this.withDigest(parsed.repository, parsed.digest);
    const image = parsed && this.state.images.get(familiarName(parsed));
    if (image) return image;
    const [, prefix] = /^(?:sha256:)?([0-9a-f]{4,64})$/.exec(reference) ?? [];
    if (prefix === undefined) return undefined;
    return [...this.state.images.values()].find(({ id }) => id.startsWith(`sha256:${prefix}`));
  }

  private withDigest(repository: string, digest: string): Image | undefined {
    for (const image of this.state.images.values())
      if (image.digest === digest && !image.isLocal && repositoryOf(image) === repository) return image;
    return undefined;
  }

  /** Returns the image that a container was created from, whatever its name means now. */
  ofContainer({ imageId }: Container): Image | undefined {
    for (const image of this.state.images.values()) if (image.id === imageId) return image;
    return undefined;
  }

  /** Returns true if the host has this image and the registry has no other under its name. */
  isCurrent(text: string): boolean {
    const present = this.find(text);
    const reference = present && parseReference(text);
    const offered = reference?.digest === null ? this.inRegistry(reference) : null;
    return present !== undefined && (!offered || offered.id === present.id);
  }

  /** Returns true if the content with this digest is present, under any name. */
  hasContent(digest: string): boolean {
    return [...this.state.images.values()].some((image) => image.digest === digest);
  }

  /** Returns what this daemon finds at the address of a repository's registry. */
  routeTo(repository: string): RegistryRoute {
    const domain = domainOf(repository);
    return domain === null ? { registries: [] } : this.host.registryAt(domain);
  }

  /** Returns the image that a pull of this reference gets, or null. */
  inRegistry(reference: ImageReference): Image | null {
    const { repository } = reference;
    const { registries, isOnHost, failure } = this.routeTo(repository);
    if (isOnHost) {
      const image = failure === undefined ? this.pushedTo(registries, reference) : undefined;
      return image ? asPulled(image, reference) : null;
    }
    const image = findInRegistry(this.host.library, this.state.registry, reference, this.kernel.earlier);
    return image && this.isServed(registries, repository, image) ? image : null;
  }

  /** Returns each pushed `name:tag` that these registries have, or that depends on no registry's files. */
  pushed(registries: readonly RegistryContainer[]): [name: string, image: Image][] {
    return Object.keys(this.state.registry.pushed).flatMap((name) => {
      const image = this.pushedTo(registries, parseReference(name)!);
      return image ? [[name, image]] : [];
    });
  }

  /** The latest push of a name may have gone to another registry on the same port. Then the files decide. */
  private pushedTo(registries: readonly RegistryContainer[], reference: ImageReference): Image | undefined {
    const { registry } = this.state;
    const latest = latestPush(registry, reference);
    if (latest && !isInContainer(registry, reference.repository, latest)) return latest;
    const digests = registries.flatMap((one) => digestIn(one, reference) ?? []);
    if (latest && digests.includes(latest.digest)) return latest;
    return Object.values(registry.manifests).findLast(({ digest }) => digests.includes(digest));
  }

  private isServed(registries: readonly RegistryContainer[], repository: string, image: Image): boolean {
    if (!isInContainer(this.state.registry, repository, image)) return true;
    return registries.some((one) => holdsImage(one, repository, image.digest));
  }

  /** Returns the daemon's error if it reaches no registry for this reference, or null. */
  unreachable(reference: ImageReference): string | null {
    const { repository } = reference;
    const { registries, failure } = this.routeTo(repository);
    if (failure !== undefined || registries.length > 0) return failure ?? null;
    // A domain name has led to a registry container that no longer runs.
    const latest = latestPush(this.state.registry, reference);
    const domain = domainOf(repository) ?? '';
    const isGone = latest && isInContainer(this.state.registry, repository, latest);
    return isGone ? dialError(domain, domain.split(':')[0]!, 'connect: connection refused') : null;
  }

  hasRepository(repository: string): boolean {
    return hasRepository(this.host.library, this.state.registry, repository, this.kernel.earlier);
  }

  /** The platforms that the registry has for a reference. `image` is what it resolves to. */
  platformsOf(reference: ImageReference, { platform }: Image): PublishedPlatforms {
    return platform
      ? { platforms: [platform], isList: platform.startsWith('windows') }
      : this.host.library.platformsOf(reference);
  }

  /** The platform that this host asks for unless a request names another. */
  get platform(): string {
    return platformOfHost(this.host.architecture());
  }

  /** Returns why a registry refuses this login for a repository, or null. */
  denial(repository: string, login: Login | null): Denial | null {
    return denialOf(repository, login, this.routeTo(repository), this.kernel.earlier);
  }

  /** Returns why the registry would not hand out an image, apart from its absence, or null. */
  refusal(
    text: string,
    login: Login | null,
    platform = this.platform,
  ): { reason: PullRefusal; message: string } | null {
    const reference = parseReference(text);
    if (!reference) return null;
    const { failure } = this.routeTo(reference.repository);
    if (failure !== undefined) return { reason: 'no-registry', message: failure };
    const denial = this.denial(reference.repository, login);
    if (denial) return { reason: denial, message: deniedPullText(reference.repository, reference.tag, denial) };
    const image = this.inRegistry(reference);
    const isOffered = !image || choosePlatform(this.platformsOf(reference, image), platform) !== null;
    return isOffered ? null : { reason: 'platform', message: noManifestText(platform) };
  }

  /** Pulls an image. Completes at once if the host's copy is current, and for `platform` if that is given. */
  pull(reference: string, token: string, platform?: string): void {
    const parsed = parseReference(reference);
    if (!parsed) return this.host.operationDone(token, failed('invalid', 'invalid reference format'));
    const name = familiarName(parsed);
    const present = this.isCurrent(reference) && this.find(reference);
    if (present && (!platform || platformOfImage(present) === platform)) return this.host.operationDone(token, done());
    const key = pullKey(name, parsed);
    const waiting = this.state.pulls[key];
    if (waiting) {
      waiting.push(token);
      return;
    }
    this.state.pulls[key] = [token];
    this.kernel.emit('image.pulling', this.machine, [`machine:${this.machine}`], { image: name });
    const takes = this.kernel.random('runtime', `${this.machine} pull`).between(PULL_TIME.least, PULL_TIME.most);
    this.state.pullEnds[key] = this.kernel.now + Math.round(takes / this.kernel.rateOf(this.machine));
    const data = { machine: this.machine, name, reference: { ...parsed, platform } };
    this.kernel.schedule(takes, 'runtime.pulled', this.machine, data);
  }

  pulled(name: string, reference: ImageReference & { platform?: string }): void {
    const key = pullKey(name, reference);
    const waiting = this.state.pulls[key] ?? [];
    delete this.state.pulls[key];
    delete this.state.pullEnds[key];
    if (this.host.isDiskFull?.()) {
      const blob = `/var/lib/docker/tmp/GetImageBlob${this.kernel.random('runtime').int(1e9)}`;
      const result = failed('no-space', `write ${blob}: no space left on device`);
      for (const token of waiting) this.host.operationDone(token, result);
      return;
    }
    const found = this.inRegistry(reference);
    const platform = found && choosePlatform(this.platformsOf(reference, found), reference.platform ?? this.platform);
    const image = found && platform ? { ...found, platform } : null;
    if (image) {
      if (reference.digest === null) this.setTag(name, image);
      else this.state.images.set(digestName(reference.repository, reference.digest), image);
      const id = reference.digest === null ? name : `${name}@${reference.digest}`;
      this.host.event({ type: 'image', action: 'pull', id, attributes: { name: reference.repository } });
      this.kernel.begin('image.pulled', this.machine, [`machine:${this.machine}`], { image: name });
    }
    for (const token of waiting)
      this.host.operationDone(token, image ? done() : failed('not-found', `No such image: ${name}`));
  }

  remove(id: string): void {
    for (const [name, image] of this.state.images) if (image.id === id) this.state.images.delete(name);
  }

  /** Removes a tag. Removing the last tag removes the image. */
  untag(name: string): void {
    this.state.images.delete(name);
  }

  /** Adds a tag to an image, taking it from any other image that has it. */
  tag(image: Image, name: string): void {
    const reference = parseReference(name);
    // A local tag does not shadow a well-known repository in the registry.
    if (reference && !this.host.library.isWellKnown(reference.repository)) this.state.registry.own[name] = true;
    if (this.state.images.get(name)?.id !== image.id)
      this.setTag(name, { ...image, tags: [name], isTagged: true, isLocal: true });
  }

  /** The image that had the tag stays, under its digest or without a name, because containers may use it. */
  private setTag(name: string, image: Image): void {
    const { images } = this.state;
    const previous = images.get(name);
    images.delete(`<none>@${image.id}`);
    if (!image.isLocal) images.delete(digestName(repositoryOf(image), image.digest));
    images.set(name, image);
    if (!previous || previous.id === image.id) return;
    if (previous.isLocal) this.storeNameless(previous);
    else images.set(digestName(repositoryOf(previous), previous.digest), { ...previous, isTagged: false });
  }

  private storeNameless(image: Image): void {
    const nameless = `<none>@${image.id}`;
    if (![...this.state.images.values()].some(({ id }) => id === image.id))
      this.state.images.set(nameless, { ...image, tags: [nameless], isTagged: false, isLocal: true });
  }

  /** Stores a locally built image under its names, or untagged if it has none. */
  storeBuilt(image: Image, names: readonly string[]): void {
    if (names.length === 0) this.storeNameless(image);
    for (const name of names) this.tag(image, name);
  }

  /** Pushes the image with this name to the registry. */
  push(name: string): void {
    const image = this.state.images.get(name);
    const reference = parseReference(name);
    if (!image || !reference) return;
    const { isLocal: _, ...pushed } = image;
    this.state.images.set(name, pushed);
    const [first] = this.routeTo(reference.repository).registries;
    const isStored = first !== undefined && writeImage(first, reference, pushed);
    const isLasting = !isStored || this.kernel.earlier.includes('lastingRegistries');
    storeInRegistry(this.state.registry, reference, pushed, !isLasting);
  }
}

function repositoryOf({ tags: [name = ''] }: Image): string {
  return name.slice(0, name.lastIndexOf(':'));
}

/** Pulls by tag and by digest have different keys, because only the former tags the image. */
function pullKey(name: string, { digest }: ImageReference): string {
  return digest === null ? name : `${name}@${digest}`;
}
