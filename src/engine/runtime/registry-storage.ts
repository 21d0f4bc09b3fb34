/**
 * The files in which a registry container keeps what is pushed to it. `distribution: registry/storage/paths.go`
 * Simplified: only link files are written, and a pull reads only those of the tag and the manifest.
 */
import type { ContainerConfig, Image } from './container.ts';
import type { ContainerFiles } from './container-files.ts';
import type { ImageReference } from './registry.ts';

export interface RegistryContainer {
  config: Pick<ContainerConfig, 'env'>;
  files: ContainerFiles;
  onWrite?(): void;
}

const ROOT_VARIABLE = 'REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY=';
const OTHER_DRIVER = /^REGISTRY_STORAGE(=(?!filesystem$)|_(S3|AZURE|GCS|SWIFT|OSS))/;
const CONFIG_FILES = ['/etc/docker/registry/config.yml', '/etc/distribution/config.yml'];

/** `repository` begins with the registry's address. */
function folderOf({ config }: RegistryContainer, repository: string): string {
  const root = config.env.findLast((entry) => entry.startsWith(ROOT_VARIABLE))?.slice(ROOT_VARIABLE.length);
  return `${root || '/var/lib/registry'}/docker/registry/v2/repositories${repository.slice(repository.indexOf('/'))}`;
}

const revisionOf = (digest: string): string => `_manifests/revisions/${digest.replace(':', '/')}`;

export function holdsImage(registry: RegistryContainer, repository: string, digest: string): boolean {
  return registry.files.stat(`${folderOf(registry, repository)}/${revisionOf(digest)}/link`) !== null;
}

/** Returns the digest that a reference has in this registry, or null. */
export function digestIn(registry: RegistryContainer, { repository, tag, digest }: ImageReference): string | null {
  const wanted = digest ?? registry.files.read(`${folderOf(registry, repository)}/_manifests/tags/${tag}/current/link`);
  return wanted !== null && holdsImage(registry, repository, wanted) ? wanted : null;
}

/** Returns true if the image now depends on these files. The registry's settings may have chosen another storage. */
export function writeImage(registry: RegistryContainer, { repository, tag }: ImageReference, image: Image): boolean {
  const { config, files } = registry;
  const { id, digest } = image;
  registry.onWrite?.();
  const links = [
    [`_layers/${id.replace(':', '/')}`, id],
    [revisionOf(digest), digest],
    [`_manifests/tags/${tag}/current`, digest],
    [`_manifests/tags/${tag}/index/${digest.replace(':', '/')}`, digest],
  ] as const;
  for (const [path, target] of links) {
    const folder = `${folderOf(registry, repository)}/${path}`;
    if (files.makeFolder(folder, true).ok) files.write(`${folder}/link`, target);
  }
  const isElsewhere =
    config.env.some((entry) => OTHER_DRIVER.test(entry)) || CONFIG_FILES.some((path) => files.stat(path));
  return !isElsewhere && holdsImage(registry, repository, digest);
}
