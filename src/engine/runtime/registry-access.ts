/**
 * How a daemon reaches a registry, and which pulls and pushes need a login. `distribution: registry/auth/htpasswd`, `moby: registry/auth.go`
 *
 * A registry in the cluster checks its `htpasswd` file.
 * Simplified: outside the cluster, a repository needs a login if its name contains `private`, and any login is accepted.
 */
import { decodeBase64Text } from '../../lib/base64.ts';
import { acceptsLogin } from '../../lib/htpasswd.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { ContainerConfig } from './container.ts';
import type { RegistryContainer } from './registry-storage.ts';

export interface Login {
  username: string;
  password: string;
}

export type Denial = 'no-login' | 'wrong-login';

/** What a daemon finds at a registry's address. */
export interface RegistryRoute {
  readonly registries: readonly RegistryContainer[];
  /** Nothing but these containers answers there. */
  readonly isOnHost?: true;
  /** The daemon's error if it reaches no registry. */
  readonly failure?: string;
  /** What the simulator assumes. */
  readonly note?: string;
}

const PUBLIC_REGISTRY =
  /(^|\.)(docker\.io|ghcr\.io|gcr\.io|quay\.io|k8s\.io|gitlab\.com|elastic\.co|microsoft\.com|lscr\.io|ecr\.aws)$/;

/** Reads `X-Registry-Auth`: JSON in URL-safe base64. A client that is not logged in sends no user name. */
export function readLogin(header: string | undefined): Login | null {
  try {
    const given = header ? JSON.parse(decodeBase64Text(header.replaceAll('-', '+').replaceAll('_', '/'))) : null;
    return given?.username ? { username: String(given.username), password: String(given.password ?? '') } : null;
  } catch {
    return null; // An invalid header counts as not logged in.
  }
}

/** The registry's `host[:port]` in a repository name. Null for Docker Hub. */
export function domainOf(repository: string): string | null {
  return /^(localhost|[^/]*[.:][^/]*)\//.exec(repository)?.[1] ?? null;
}

/** The path of the file with a registry's users, or null if it asks for no login. */
export function usersPathOf({ env }: Pick<ContainerConfig, 'env'>): string | null {
  const prefix = 'REGISTRY_AUTH_HTPASSWD_PATH=';
  return env.findLast((entry) => entry.startsWith(prefix))?.slice(prefix.length) || null;
}

/** Returns false for Docker Hub and the other public registries. */
export function isClusterDomain(domain: string | null): domain is string {
  return domain !== null && !PUBLIC_REGISTRY.test(domain);
}

/** Returns why a registry refuses this login for a repository, or null. */
export function denialOf(
  repository: string,
  login: Login | null,
  { registries, isOnHost }: RegistryRoute,
  earlier: EarlierRules = [],
): Denial | null {
  const [file] = registries.flatMap(({ config, files }) => {
    const path = usersPathOf(config);
    return path === null ? [] : (files.read(path) ?? '');
  });
  if (file === undefined) return !isOnHost && /(^|[/._-])private/.test(repository) && !login ? 'no-login' : null;
  if (!login) return 'no-login';
  return acceptsLogin(file, login.username, login.password, earlier.includes('uncheckedHashesAndNames'))
    ? null
    : 'wrong-login';
}

/** The daemon tries plain HTTP only for the loopback addresses. */
export function registryUrl(domain: string): string {
  return `${/^(localhost|127\.)/.test(domain) ? 'http' : 'https'}://${domain}/v2/`;
}

export const DENIAL_TEXT: Readonly<Record<Denial, string>> = {
  'no-login': 'no basic auth credentials',
  'wrong-login': 'unauthorized: authentication required',
};

/** The daemon's error for a refused pull. */
export function deniedPullText(repository: string, tag: string, denial: Denial): string {
  const domain = domainOf(repository);
  if (domain === null)
    return `pull access denied for ${repository}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied`;
  return `Head "${registryUrl(domain)}${repository.slice(domain.length + 1)}/manifests/${tag}": ${DENIAL_TEXT[denial]}`;
}

/** The daemon's error for a failed connection to a registry. `address` is null if the name has none. */
export function dialError(domain: string, address: string | null, why: string): string {
  const target = address === null ? '' : ` ${address}:${domain.split(':')[1] ?? 443}`;
  return `Get "${registryUrl(domain)}": dial tcp${target}: ${why}`;
}
