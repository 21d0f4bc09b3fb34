/** Looks up the catalogue of well-known images (`entries.ts`): what a repository's images run, expose and need. */

import { seconds } from '../../engine/kernel/time.ts';
import type { Image } from '../../engine/runtime/container.ts';
import { signalName } from '../../engine/runtime/signals.ts';
import { memoized } from '../../lib/memoized.ts';
import type { Micros } from '../../protocol/events.ts';
import { type CatalogueEntry, type ImageBase, MODELLED_IMAGES, SERVER_IMAGES, TAG_VARIANTS } from './entries.ts';

/** A `CatalogueEntry` with its lists split and its defaults filled in. */
export interface ImageMetadata {
  base: ImageBase;
  /** The name of the simulated program that plays its server. Empty if there is none. */
  program: string;
  executables: readonly string[];
  exposed: readonly string[];
  entrypoint: readonly string[];
  command: readonly string[];
  volumes: readonly string[];
  env: readonly string[];
  /** Empty for root. */
  user: string;
  /** Empty for the default. */
  stopSignal: string;
  /** The signals, without `SIG`, on which its server finishes its requests before it exits. */
  finishesOn: readonly string[];
  keepAlive: Micros | undefined;
  tools: readonly string[];
  /** Linux architectures, as image manifests spell them. */
  platforms: readonly string[];
  lastMajor: number;
  sizeBytes: number;
  /** 0 if the image has no server. */
  memoryBytes: number;
  startup: Micros;
  speaksHttp: boolean;
  tlsPort: number | undefined;
}

const MB = 1_000_000;

const KNOWN: ReadonlyMap<string, ImageMetadata> = new Map(
  Object.entries({ ...MODELLED_IMAGES, ...SERVER_IMAGES }).map(([name, entry]) => [name, expand(entry)]),
);

const VARIANTS = TAG_VARIANTS.map(([name, tags, fields]) => ({
  name,
  tags,
  metadata: expand({ ...(MODELLED_IMAGES[name] ?? SERVER_IMAGES[name]!), ...fields }),
}));

/** Maps the name or path of an executable to the name of the program that it starts. */
const EXECUTABLES: ReadonlyMap<string, string> = new Map(
  [...KNOWN.values()].flatMap(({ executables, program }) => executables.map((name) => [name, program])),
);

/** Returns the metadata of a repository by its familiar name (`grafana/grafana`). */
export function metadataOf(repository: string, tag = ''): ImageMetadata | undefined {
  const name = canonical(repository);
  return VARIANTS.find((one) => one.name === name && one.tags.test(tag))?.metadata ?? KNOWN.get(name);
}

/** Prefixes under which an official image is also published: mirrors, and Docker Hub's per-architecture accounts. */
const MIRROR =
  /^(public\.ecr\.aws\/docker\/library|mirror\.gcr\.io(\/library)?|docker\.elastic\.co\/\w+|quay\.io|amd64|i386|arm64v8|arm32v[567]|ppc64le|s390x|riscv64)\//;

function canonical(repository: string): string {
  return repository.replace(MIRROR, '');
}

/** Returns the repository and tag that an image, or the base of a built image, was pulled as. */
export function originOf({ origin = '' }: Pick<Image, 'origin'>): { repository: string; tag: string } {
  const colon = origin.lastIndexOf(':');
  return { repository: canonical(origin.slice(0, colon)), tag: origin.slice(colon + 1) };
}

/** Returns the metadata of an image's origin, whatever it has been tagged as since. */
export function metadataOfImage(image: Pick<Image, 'origin'>): ImageMetadata | undefined {
  return metadataOfOrigin(image.origin ?? '') ?? undefined;
}

const metadataOfOrigin = memoized((origin) => {
  const { repository, tag } = originOf({ origin });
  return metadataOf(repository, tag) ?? null;
});

/** The names of all tools that catalogue entries list. */
export function catalogueTools(): string[] {
  return [...KNOWN.values()].flatMap(({ tools }) => tools.map((tool) => tool.replace('?', '')));
}

/** Returns the name of the program that an executable starts in any image, by its path or else its name. */
export function programOfExecutable(path: string): string | undefined {
  return EXECUTABLES.get(path) ?? EXECUTABLES.get(path.slice(path.lastIndexOf('/') + 1));
}

/** Returns the metadata of the first repository whose server this program plays. */
export function metadataOfProgram(name: string): ImageMetadata | undefined {
  return [...KNOWN.values()].find(({ program }) => program === name);
}

/** Repositories that are known by name. */
export function knownRepositories(): string[] {
  return [...KNOWN.keys()];
}

/** Returns true for a server that is known only by its catalogue entry. */
export function isPlainServer(repository: string): boolean {
  return Object.hasOwn(SERVER_IMAGES, canonical(repository));
}

function expand(entry: CatalogueEntry): ImageMetadata {
  const [entrypoint, command] = entry.run.includes('|') ? entry.run.split('|') : ['', entry.run];
  return {
    base: entry.base,
    program: entry.program ?? '',
    executables: words(entry.executables),
    exposed: words(entry.ports).map((port) => (port.includes('/') ? port : `${port}/tcp`)),
    entrypoint: words(entrypoint),
    command: words(command),
    volumes: words(entry.volumes),
    env: words(entry.env),
    user: entry.user ?? '',
    stopSignal: entry.stopSignal ?? '',
    finishesOn: words(entry.finishesOn).map(signalName),
    keepAlive: entry.keepAlive === undefined ? undefined : seconds(entry.keepAlive),
    tools: words(entry.tools),
    platforms: words(entry.platforms ?? 'amd64 arm64'),
    lastMajor: entry.lastMajor ?? Number.POSITIVE_INFINITY,
    sizeBytes: Math.round(entry.size * MB),
    memoryBytes: (entry.memory ?? 0) * MB,
    startup: seconds(entry.startup ?? 0),
    speaksHttp: entry.http ?? true,
    tlsPort: entry.tlsPort,
  };
}

/** Splits at whitespace. A phrase in single quotes is one word. */
function words(text = ''): string[] {
  return Array.from(text.matchAll(/'([^']*)'|\S+/g), ([word, quoted]) => quoted ?? word);
}
