/** Reads the image catalogue: what a repository's images run, expose and need. */
import type { Micros } from '../../protocol/events.ts';
import { seconds } from '../kernel/time.ts';
import type { Image } from './container.ts';
import { type CatalogueEntry, type ImageBase, MODELLED_IMAGES, SERVER_IMAGES } from './image-catalogue.ts';

/** A `CatalogueEntry` with its lists split and its defaults filled in. */
export interface ImageMetadata {
  base: ImageBase;
  exposed: readonly string[];
  entrypoint: readonly string[];
  command: readonly string[];
  volumes: readonly string[];
  env: readonly string[];
  tools: readonly string[];
  /** Linux architectures, as image manifests spell them. */
  platforms: readonly string[];
  sizeBytes: number;
  /** 0 if the image has no server. */
  memoryBytes: number;
  startup: Micros;
  speaksHttp: boolean;
}

const MB = 1_000_000;

const KNOWN: ReadonlyMap<string, ImageMetadata> = new Map(
  Object.entries({ ...MODELLED_IMAGES, ...SERVER_IMAGES }).map(([name, entry]) => [name, expand(entry)]),
);

/** Returns the metadata of a repository by its familiar name (`grafana/grafana`). */
export function metadataOf(repository: string): ImageMetadata | undefined {
  return KNOWN.get(repository);
}

/** The name of an image without its tag. */
export function repositoryOf(image: Image): string {
  return (image.tags[0] ?? '').replace(/:[^/]*$/, '');
}

/** Repositories that are known by name. */
export function knownRepositories(): string[] {
  return [...KNOWN.keys()];
}

/** Returns true for a server that is known only by its catalogue entry. */
export function isPlainServer(repository: string): boolean {
  return Object.hasOwn(SERVER_IMAGES, repository);
}

function expand(entry: CatalogueEntry): ImageMetadata {
  const [entrypoint, command] = entry.run.includes('|') ? entry.run.split('|') : ['', entry.run];
  return {
    base: entry.base,
    exposed: words(entry.ports).map((port) => (port.includes('/') ? port : `${port}/tcp`)),
    entrypoint: words(entrypoint),
    command: words(command),
    volumes: words(entry.volumes),
    env: words(entry.env),
    tools: words(entry.tools),
    platforms: words(entry.platforms ?? 'amd64 arm64'),
    sizeBytes: Math.round(entry.size * MB),
    memoryBytes: (entry.memory ?? 0) * MB,
    startup: seconds(entry.startup ?? 0),
    speaksHttp: entry.http ?? true,
  };
}

function words(text = ''): string[] {
  return Array.from(text.matchAll(/'([^']*)'|\S+/g), ([word, quoted]) => quoted ?? word);
}
