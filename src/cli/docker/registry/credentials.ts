/**
 * Registry credentials in `~/.docker/config.json`, as docker stores them without a credential helper.
 * Source: `cli: cli/config/configfile/file.go`, `cli/config/credentials/file_store.go`.
 */

import { parseImageReference } from '../../../docker/image-reference.ts';
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../../lib/base64.ts';
import type { Process } from '../../../shell/process.ts';

/** The key for Docker Hub's credentials. */
const HUB = 'https://index.docker.io/v1/';

export interface Credentials {
  username: string;
  password: string;
}

interface ConfigFile {
  auths?: Record<string, { auth?: string }>;
  currentContext?: string;
}

/** The inputs for reading the client's settings. */
type Client = Pick<Process, 'env'> & { host: Pick<Process['host'], 'files'> };

export function configDirectory({ env }: Client): string {
  return env.get('DOCKER_CONFIG') ?? `${env.get('HOME') ?? '/home/docker'}/.docker`;
}

/** Reads `config.json`. Invalid JSON counts as an empty file. */
export function readConfigFile(process: Client): ConfigFile {
  const text = process.host.files.read(`${configDirectory(process)}/config.json`);
  try {
    const value: unknown = JSON.parse(text ?? '{}');
    return typeof value === 'object' && value !== null ? (value as ConfigFile) : {};
  } catch {
    return {}; // The user's mistake; docker warns and goes on.
  }
}

export function writeConfigFile(process: Process, settings: ConfigFile): void {
  const folder = configDirectory(process);
  process.host.files.makeDirectory(folder);
  process.host.files.write(`${folder}/config.json`, JSON.stringify(settings, null, '\t'));
}

/** The key of a server: Docker Hub's long one, else its name. */
export function serverKey(server: string): string {
  const name = server.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
  return name === '' || /^(index\.|registry-1\.)?docker\.io$/.test(name) ? HUB : name;
}

export function credentialsFor(process: Client, server: string): Credentials | null {
  const entry = readConfigFile(process).auths?.[serverKey(server)];
  if (!entry?.auth) return null;
  const [username = '', ...rest] = decodeBase64Text(entry.auth).split(':');
  return { username, password: rest.join(':') };
}

export function saveCredentials(process: Process, server: string, { username, password }: Credentials): void {
  const settings = readConfigFile(process);
  const auth = encodeBase64(utf8Bytes(`${username}:${password}`));
  writeConfigFile(process, { ...settings, auths: { ...settings.auths, [serverKey(server)]: { auth } } });
}

/** Returns true if there were credentials to erase. */
export function eraseCredentials(process: Process, server: string): boolean {
  const settings = readConfigFile(process);
  const { [serverKey(server)]: known, ...auths } = settings.auths ?? {};
  if (known) writeConfigFile(process, { ...settings, auths });
  return known !== undefined;
}

/** Returns `X-Registry-Auth`: JSON in URL-safe base64, or an empty object if not logged in. */
export function authHeader(process: Process, server: string): string {
  const credentials = credentialsFor(process, server);
  const json = JSON.stringify(credentials ? { ...credentials, serveraddress: serverKey(server) } : {});
  return encodeBase64(utf8Bytes(json)).replaceAll('+', '-').replaceAll('/', '_');
}

/** The headers that pass on the login for an image's registry. */
export function authHeadersFor(process: Process, image = ''): Record<string, string> {
  return { 'X-Registry-Auth': authHeader(process, parseImageReference(image)?.domain ?? '') };
}

/** The same for a pull, which needs no header without a login. */
export function pullHeadersFor(process: Process, image: string): Record<string, string> | undefined {
  return credentialsFor(process, parseImageReference(image)?.domain ?? '') ? authHeadersFor(process, image) : undefined;
}
