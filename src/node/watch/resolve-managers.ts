/**
 * Decides which daemons to connect to, in the docker client's order: flags, `DOCKER_HOST`, `DOCKER_CONTEXT`, the current
 * context, the local socket. It reads files and opens no connection.
 * Source: `cli: cli/command/cli.go` (`resolveContextName`), `cli/flags/options.go`, `cli/context/store`.
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { parseJson } from '../../lib/parse-json.ts';
import { loadCertificates, type PemFiles, readSetting } from './certificates.ts';
import type { Manager } from './daemon-client.ts';
import { ConnectionSettingError, DEFAULT_PIPE, DEFAULT_SOCKET, parseEndpoint, type TlsSource } from './endpoint.ts';

export interface ConnectionFlags {
  addresses: readonly string[];
  contexts: readonly string[];
  config?: string;
  /** A folder with ca.pem, cert.pem and key.pem. */
  tlsFolder?: string;
  tlsVerify: boolean;
  ca?: string;
  cert?: string;
  key?: string;
}

/** The process's environment. An empty variable counts as unset. */
export interface Surroundings {
  env: Readonly<Record<string, string | undefined>>;
  home: string;
  platform: NodeJS.Platform;
}

interface ContextFile {
  Endpoints?: { docker?: { Host?: unknown; SkipTLSVerify?: unknown } };
}

/** Returns at least one manager, or throws `ConnectionSettingError`. */
export function resolveManagers(flags: ConnectionFlags, { env, home, platform }: Surroundings): Manager[] {
  if (flags.addresses.length > 0 && flags.contexts.length > 0)
    throw new ConnectionSettingError('give either --docker or --context, not both');
  const config = flags.config ?? (env.DOCKER_CONFIG || join(home, '.docker'));
  const tls = tlsOfFlags(flags, env, config);
  const at = (lists: readonly string[]): Manager[] =>
    unique(lists.flatMap(splitAddresses)).map((address) => ({ address, endpoint: parseEndpoint(address, tls) }));
  const ofContext = (name: string): Manager[] => {
    if (name !== 'default') return [storedContext(name, config, asksForTls(flags) ? tls : null)];
    if (env.DOCKER_HOST) return from('DOCKER_HOST', () => at([env.DOCKER_HOST!]));
    if (env.DOCKER_TLS_VERIFY || env.DOCKER_TLS || flags.tlsVerify) return at(['tcp://localhost:2376']);
    return at([platform === 'win32' ? `npipe://${DEFAULT_PIPE}` : `unix://${DEFAULT_SOCKET}`]);
  };
  if (flags.addresses.length > 0) return at(flags.addresses);
  if (flags.contexts.length > 0) return unique(flags.contexts.flatMap((list) => list.split(','))).flatMap(ofContext);
  return ofContext(env.DOCKER_HOST ? 'default' : env.DOCKER_CONTEXT || currentContext(config));
}

const unique = (values: readonly string[]): string[] => [...new Set(values)];

/** Splits a list at its commas. In the path of a socket, only a comma before another scheme counts. */
function splitAddresses(list: string): string[] {
  const addresses = list
    .split(/,\s*(?=\w+:\/\/)/)
    .flatMap((part) => (/^\s*(unix|npipe):/.test(part) ? part : part.split(',')))
    .map((address) => address.trim());
  if (addresses.includes('')) throw new ConnectionSettingError('an address is empty');
  return addresses;
}

/** Names the source of a setting in its errors, because the user did not type it. */
function from<T>(source: string, resolve: () => T): T {
  try {
    return resolve();
  } catch (error) {
    throw error instanceof ConnectionSettingError ? new ConnectionSettingError(`${source}: ${error.message}`) : error;
  }
}

const asksForTls = ({ tlsVerify, tlsFolder, ca, cert, key }: ConnectionFlags): boolean =>
  tlsVerify || (tlsFolder ?? ca ?? cert ?? key) !== undefined;

function tlsOfFlags(flags: ConnectionFlags, env: Surroundings['env'], config: string): TlsSource {
  return (isDemanded) => {
    const isAsked = asksForTls(flags) || Boolean(env.DOCKER_TLS_VERIFY);
    if (!isAsked && !isDemanded && !env.DOCKER_TLS) return null;
    const folder = flags.tlsFolder ?? (env.DOCKER_CERT_PATH || config);
    const file = (name: keyof PemFiles, isRequired: boolean) => ({
      path: flags[name] ?? join(folder, `${name}.pem`),
      isRequired: isRequired || (flags[name] ?? flags.tlsFolder) !== undefined,
    });
    const files = { ca: file('ca', isAsked), cert: file('cert', false), key: file('key', false) };
    return loadCertificates(files, isAsked || isDemanded);
  };
}

function currentContext(config: string): string {
  const path = join(config, 'config.json');
  const name = readObject<{ currentContext?: unknown }>(path)?.currentContext ?? '';
  if (typeof name !== 'string') throw new ConnectionSettingError(`${path}: currentContext must be a string`);
  return name || 'default';
}

/** A context brings its own certificates, and the environment's do not apply. `tlsOverride` comes from flags. */
function storedContext(name: string, config: string, tlsOverride: TlsSource | null): Manager {
  return from(`context ${JSON.stringify(name)}`, () => {
    const id = createHash('sha256').update(name).digest('hex');
    const stored = readObject<ContextFile>(join(config, 'contexts', 'meta', id, 'meta.json'));
    if (!stored) throw new ConnectionSettingError(`not found in ${config} (see docker context ls)`);
    const { Host: address, SkipTLSVerify } = stored.Endpoints?.docker ?? {};
    if (typeof address !== 'string' || address === '') throw new ConnectionSettingError('it has no Docker endpoint');
    const file = (part: string) => ({
      path: join(config, 'contexts', 'tls', id, 'docker', `${part}.pem`),
      isRequired: false,
    });
    const ownTls: TlsSource = (isDemanded) => {
      const tls = loadCertificates({ ca: file('ca'), cert: file('cert'), key: file('key') }, SkipTLSVerify !== true);
      return isDemanded || tls.ca || tls.cert || !tls.verify ? tls : null;
    };
    return { address, endpoint: parseEndpoint(address, tlsOverride ?? ownTls) };
  });
}

/** The docker client only warns about a damaged file. Here it is an error, or the page would show the wrong swarm. */
function readObject<T extends object>(path: string): T | undefined {
  const text = readSetting('the file', { path, isRequired: false })?.trim();
  if (!text) return undefined;
  const value = parseJson(text);
  if (typeof value !== 'object' || value === null) throw new ConnectionSettingError(`${path} is not a JSON object`);
  return value as T;
}
