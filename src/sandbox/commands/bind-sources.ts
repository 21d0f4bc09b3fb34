/**
 * Keeps the host paths that containers bind-mount the same in a host's shell and in the engine. Only paths that a request
 * has named are shared, so other files stay out of the recording.
 * Simplified: the content of a source larger than a megabyte is not shared.
 */

import type { ContainerSpec, Mount } from '../../docker/engine-api.ts';
import type { ApiRequest } from '../../protocol/api.ts';
import { HOSTS_FILE, type HostFilesView, isWithin } from '../../protocol/host-files.ts';
import type { MemoryFiles } from '../../shell/os/memory-files.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import type { World } from '../simulation/world.ts';
import type { WorldDriver } from '../simulation/world-driver.ts';

const MAX_CHARACTERS = 1_000_000;
/** `{{.Task.Slot}}` in a source is checked for at most this many slots. */
const MAX_SLOTS = 20;

/** Paths that every Linux host with Docker has, although the shell does not show them. */
export const SYSTEM_PATH = new RegExp(
  `^/(${[
    '(proc|sys|dev|lib|lib64|bin|sbin|boot|usr/(bin|sbin|lib|share/(zoneinfo|ca-certificates)))(/.*)?',
    'home|media|mnt|opt|srv',
    'usr(/(src|share|local(/bin)?))?',
    '(var/)?run(/(docker\\.sock|(docker|containerd|dbus|systemd|udev|log)(/.*)?))?',
    'var/lib/(docker(/(containers|volumes|overlay2|plugins|image|network)(/.*)?)?|containerd|dbus(/machine-id)?)',
    'var/(tmp|cache|log(/(journal|syslog|auth\\.log))?)',
    'etc/(localtime|timezone|passwd|group|shadow|resolv\\.conf|os-release|machine-id|docker|ssl(/certs(/ca-certificates\\.crt)?)?)',
  ].join('|')})?$`,
);

const NAMES_IMAGE = /^(GET \/distribution|POST \/(auth|build|images|services))\b/;

const normal = (source: string): string => resolvePath('/', source);
const fits = (texts: readonly (string | null)[]): boolean =>
  texts.reduce((sum, text) => sum + (text?.length ?? 0), 0) <= MAX_CHARACTERS;

export class BindSources {
  readonly #driver: WorldDriver;
  readonly #host: string;
  readonly #files: MemoryFiles;
  readonly #now: () => number;
  /** The paths at the last sync, by source. They distinguish a container's deletion from a host's new file. */
  readonly #agreed = new Map<string, { world: World; executed: number; paths: ReadonlySet<string> }>();

  /** `files` must not call back into this object. */
  constructor(driver: WorldDriver, host: string, files: MemoryFiles, now: () => number) {
    this.#driver = driver;
    this.#host = host;
    this.#files = files;
    this.#now = now;
  }

  get #view(): HostFilesView | undefined {
    return this.#driver.world.hostFiles(this.#host);
  }

  /** The shared sources, or only those above and below `path`. */
  shared(path = '/'): string[] {
    return Object.entries(this.#view?.sources ?? {})
      .filter(([, state]) => state !== 'assumed')
      .map(([source]) => source)
      .filter((source) => isWithin(path, normal(source)) || isWithin(normal(source), path));
  }

  /** True if containers here use the path from before it could be reported, as in older saved work. */
  isAssumed(source: string): boolean {
    return this.#view?.sources[source] === 'assumed';
  }

  /** Starts to share a source, or brings it up to date. With `creates`, a missing one becomes a directory, as for `-v`. */
  share(source: string, creates = false): void {
    const root = normal(source);
    if (root === '/' || (SYSTEM_PATH.test(root) && !this.#exists(root))) return;
    for (const above of this.shared(root)) if (this.#view?.isOnAllHosts(above)) this.pull(above);
    this.pull(source);
    if (creates && !this.#exists(root)) this.#files.makeDirectory(root);
    this.push(source);
  }

  /** Shares the hosts file if it has an entry for a name that a request uses as a registry's, which the daemon resolves. */
  shareNamesIn(request: ApiRequest): void {
    const names = (this.#files.read(HOSTS_FILE) ?? '').match(/(?<=\s)[a-z][\w.-]*/gi) ?? [];
    const own = names.filter((name) => name !== 'localhost' && name !== this.#host);
    const text = own.length > 0 ? JSON.stringify([request.path, request.query, request.body]) : '';
    if (own.some((name) => text.includes(name)) && !this.isAssumed(HOSTS_FILE)) this.share(HOSTS_FILE);
  }

  /** Takes over what containers have written and deleted. */
  pull(source: string): void {
    const { world } = this.#driver;
    const view = this.#view;
    if (view?.sources[source] && view.isOnAllHosts(source)) return this.#mirror(source, view);
    const last = this.#agreed.get(source);
    const agreed = last?.world === world ? last : undefined;
    if (view?.sources[source] !== 'present' || agreed?.executed === world.executed) return;
    const tree = view.filesAt(source);
    const at = (path: string): string => normal(`${source}${path}`);
    for (const path of agreed?.paths ?? []) if (!(path in tree)) this.#files.remove(at(path));
    for (const [path, { text, writtenAt }] of Object.entries(tree)) {
      const modifiedAt = this.#files.modifiedAt(at(path));
      const isNewer = modifiedAt === null || this.#now() - (world.now - writtenAt) / 1000 > modifiedAt;
      if (!isNewer || this.#files.isDirectory(at(path))) continue;
      if (text === null) this.#files.makeDirectory(at(path));
      else if (this.#files.read(at(path)) !== text) this.#files.write(at(path), text);
    }
    this.#agree(source);
  }

  /** Any host may change a folder that all share, so only the engine knows its files. */
  #mirror(source: string, view: HostFilesView): void {
    const root = normal(source);
    if (view.sources[source] === 'missing') return void this.#files.remove(root);
    const tree = view.filesAt(source);
    const own = this.#below(root);
    const paths = Object.keys(tree);
    for (const [path, text] of own) {
      const isKept = text === null ? paths.some((other) => isWithin(other, path)) : path in tree || !fits([text]);
      if (!isKept || (path in tree && (text === null) !== (tree[path]!.text === null)))
        this.#files.remove(normal(root + path));
    }
    if (!this.#exists(root) && !('/' in tree)) this.#files.makeDirectory(root);
    for (const [path, { text }] of Object.entries(tree))
      if (text === null) this.#files.makeDirectory(normal(root + path));
      else if (own.get(path) !== text) this.#files.write(normal(root + path), text);
  }

  /** Sends the differences between the shell's files and the engine's. */
  push(source: string): void {
    const view = this.#view;
    if (!view) return;
    const root = normal(source);
    const exists = this.#exists(root);
    const own = this.#below(root);
    const tree = view.filesAt(source);
    const allFit = fits([...own.values()]);
    const isSent = (text: string | null): boolean => allFit || (view.isOnAllHosts(source) && fits([text]));
    const changed = [...own].filter(([path, text]) => isSent(text) && tree[path]?.text !== text);
    const removed = Object.keys(tree).filter((path) => !own.has(path));
    if (changed.length + removed.length > 0 || view.sources[source] !== (exists ? 'present' : 'missing')) {
      const written = changed.map(([path, text]) => ({ path, text }));
      this.#driver.changeHostFiles(this.#host, { kind: 'bind-source', source, exists, written, removed });
    }
    this.#agree(source);
  }

  #agree(source: string): void {
    const { world } = this.#driver;
    const paths = new Set(Object.keys(this.#view?.filesAt(source) ?? {}));
    this.#agreed.set(source, { world, executed: world.executed, paths });
  }

  #exists(path: string): boolean {
    return this.#files.modifiedAt(path) !== null;
  }

  /** Texts by relative path. A file that is itself the source is `/`. */
  #below(root: string): Map<string, string | null> {
    const { files, directories } = this.#files.data;
    const found = new Map<string, string | null>();
    for (const path in directories) if (path !== root && isWithin(path, root)) found.set(path.slice(root.length), null);
    for (const path in files) if (isWithin(path, root)) found.set(path.slice(root.length) || '/', files[path]!.text);
    return found;
  }
}

type DriverOptions = Readonly<Record<string, string>> | null | undefined;

interface Mounting {
  DriverOpts?: DriverOptions;
  Name?: string;
  Mode?: { Replicated?: { Replicas?: number } };
  TaskTemplate?: { ContainerSpec?: ContainerSpec };
  HostConfig?: { Binds?: readonly string[] | null; Mounts?: readonly Mount[] | null };
  HostFiles?: Record<string, unknown>;
}

const isAbsolute = (source: unknown): source is string => typeof source === 'string' && source.startsWith('/');

/** Returns the host path that a volume's options need: the device of a bind, or the hosts file for a server's name. */
function sourceOfVolume(options: DriverOptions): string | undefined {
  if (/(^|,)r?bind(,|$)/.test(String(options?.o))) return options?.device;
  return /(^|,)addr=[\d.]*[a-z]/i.test(String(options?.o)) ? HOSTS_FILE : undefined;
}

function sourcesOf(mounts: readonly Mount[] | null | undefined): string[] {
  return (Array.isArray(mounts) ? mounts : [])
    .map((mount) =>
      mount?.Type === 'bind' ? mount.Source : sourceOfVolume(mount?.VolumeOptions?.DriverConfig?.Options),
    )
    .filter(isAbsolute);
}

/** The sources that a service's tasks would mount on this host, with the templates that the shell can expand. */
export function serviceSources({ Name = '', Mode, TaskTemplate }: Mounting, host: string): string[] {
  const slots = Array.from({ length: Math.min(Mode?.Replicated?.Replicas ?? 1, MAX_SLOTS) }, (_, i) => i + 1);
  const expanded = sourcesOf(TaskTemplate?.ContainerSpec?.Mounts).flatMap((source) =>
    (source.includes('{{') ? slots : [0]).map((slot) =>
      source
        .replace(/{{ *\.Task\.Slot *}}/g, String(slot))
        .replace(/{{ *\.Node\.Hostname *}}/g, host)
        .replace(/{{ *\.Service\.Name *}}/g, () => Name),
    ),
  );
  return expanded.filter((source) => !source.includes('{{'));
}

/**
 * Shares the sources that a request to `target` mounts, and returns the request to send. It also repairs the differences
 * that a rewind or a new host has left. `isLocal` says that the client runs on `target`.
 */
export function shareSources(
  hosts: ReadonlyMap<string, BindSources>,
  target: string,
  request: ApiRequest,
  isLocal: boolean,
): ApiRequest {
  const all = [...hosts.values()];
  if (NAMES_IMAGE.test(`${request.method} ${request.path}`)) for (const one of all) one.shareNamesIn(request);
  if (request.method !== 'POST') return request;
  const body = (request.body ?? {}) as Mounting;
  const isService = request.path.startsWith('/services/');
  const isShareable = (source: string): boolean => !all.some((one) => one.isAssumed(source));
  const known = [...new Set(all.flatMap((one) => one.shared()))];
  for (const [host, sources] of hosts) {
    const named = isService ? serviceSources(body, host).filter(isShareable) : [];
    for (const source of new Set([...known, ...named])) if (!sources.isAssumed(source)) sources.share(source);
  }
  const own = hosts.get(target);
  const device = sourceOfVolume(body.DriverOpts);
  if (request.path === '/volumes/create' && isAbsolute(device) && isShareable(device)) own?.share(device);
  if (!own || request.path !== '/containers/create') return request;
  const { HostConfig, HostFiles = {} } = body;
  // A remote client sends its own files along, as docker-machine's shared home directory would provide them.
  const isOnTarget = (source: string): boolean => isShareable(source) && (isLocal || !(source in HostFiles));
  const binds = (Array.isArray(HostConfig?.Binds) ? HostConfig.Binds : []).map((text) => String(text).split(':')[0]);
  for (const source of binds.filter(isAbsolute).filter(isOnTarget)) own.share(source, true);
  for (const source of sourcesOf(HostConfig?.Mounts).filter(isOnTarget)) own.share(source);
  if (!isLocal || !body.HostFiles) return request;
  const unshared = Object.entries(HostFiles).filter(([source]) => !own.shared().includes(source));
  return { ...request, body: { ...body, HostFiles: Object.fromEntries(unshared) } };
}
