/**
 * The platforms that images are built for and that hosts can run, as `linux/arm64` or `linux/arm/v7`.
 * `containerd: platforms`, `moby: distribution/pull_v2.go`
 *
 * Simplified: an image's name can say its platform (`arm64v8/alpine`, `app:1.0-armhf`, `nanoserver`). No host emulates
 * another architecture.
 */
import type { Image } from './container.ts';
import { metadataOf } from './image-metadata.ts';
import type { ImageReference } from './registry.ts';

const AMD64 = 'linux/amd64';
const ARM64 = 'linux/arm64';
const ARM32 = 'linux/arm/v7';

const word = (words: string): RegExp => new RegExp(`(^|[/:._-])(${words})($|[/:._-])`);

const NAMED: readonly (readonly [RegExp, string])[] = [
  [word('windowsservercore|nanoserver|servercore|winamd64|ltsc20\\d\\d'), 'windows/amd64'],
  [word('arm64(v8)?|aarch64'), ARM64],
  [word('arm|armhf|armv[67]l?|arm32v[567]|rpi'), ARM32],
  [word('amd64|x86_64'), AMD64],
  [word('i386'), 'linux/386'],
  [word('ppc64le'), 'linux/ppc64le'],
  [word('s390x'), 'linux/s390x'],
  [word('riscv64'), 'linux/riscv64'],
];

/** Repositories that have dropped 32-bit ARM, or never had it. */
const ONLY_64_BITS = /mysql|mariadb|mongo|elasticsearch|kibana|logstash|kafka|jenkins|keycloak|sonar|influxdb|minio/;

/** By `uname -m`: the host's own platform first, then others that its processor runs. */
const RUNNABLE: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^(x86_64|amd64)$/, [AMD64, 'linux/386']],
  [/^(aarch64|arm64)$/, [ARM64, ARM32]],
  [/^arm/, [ARM32]],
];

function runnableOn(architecture: string): readonly string[] {
  return RUNNABLE.find(([pattern]) => pattern.test(architecture))?.[1] ?? [`linux/${architecture}`];
}

export const platformOfHost = (architecture: string): string => runnableOn(architecture)[0]!;

export const platformOfImage = (image: Image): string => image.platform ?? AMD64;

export const architectureIn = (platform: string): string => platform.split('/')[1] ?? '';

export function canRun(architecture: string, image: Image): boolean {
  return runnableOn(architecture).includes(platformOfImage(image));
}

/** Reads the `platform` of a request. Returns undefined if it names no architecture. */
export function parsePlatform(requested = ''): string | undefined {
  const text = requested.toLowerCase();
  const architecture = text.replace(/^(linux|windows)(\/|$)/, '').split('/')[0]!;
  if (architecture === '') return undefined;
  return text.startsWith('windows') ? `windows/${architecture}` : platformOfHost(architecture);
}

/** MySQL has ARM images only since version 8. */
const isOldMysql = ({ repository, tag }: ImageReference): boolean => repository === 'mysql' && /^5(\.|$)/.test(tag);

/** The platforms that the registry has for a reference. `image` is what it resolves to. */
export function platformsOf(reference: ImageReference, image: Image): readonly string[] {
  if (image.platform) return [image.platform];
  const { repository, tag } = reference;
  const named = NAMED.find(([pattern]) => pattern.test(`${repository}:${tag}`));
  if (named) return [named[1]];
  if (isOldMysql(reference)) return [AMD64];
  const known = metadataOf(repository)?.platforms.map(platformOfHost) ?? [AMD64, ARM64];
  return known.includes(ARM64) && !ONLY_64_BITS.test(repository) ? [...new Set([...known, ARM32])] : known;
}

/**
 * The platform that a pull gets, or null if the manifest list has no match. An image for one platform has no list, so any
 * host can pull it.
 */
export function choosePlatform(reference: ImageReference, image: Image, wanted: string): string | null {
  const offered = platformsOf(reference, image);
  const accepted = RUNNABLE.find(([, platforms]) => platforms[0] === wanted)?.[1] ?? [wanted];
  const match = accepted.find((platform) => offered.includes(platform));
  const isList = offered.length > 1 || offered[0]!.startsWith('windows') || isOldMysql(reference);
  return match ?? (isList ? null : offered[0]!);
}

/** The daemon spells out the variant of 64-bit ARM. */
const spelled = (platform: string): string => (platform === ARM64 ? `${ARM64}/v8` : platform);

export function noManifestText(wanted: string): string {
  return `no matching manifest for ${spelled(wanted)} in the manifest list entries`;
}

/** `moby: daemon/create.go` */
export function mismatchWarning(architecture: string, image: Image): string[] {
  if (canRun(architecture, image)) return [];
  const host = spelled(platformOfHost(architecture));
  return [
    `The requested image's platform (${spelled(platformOfImage(image))}) does not match the detected host platform (${host}) and no specific platform was requested`,
  ];
}
