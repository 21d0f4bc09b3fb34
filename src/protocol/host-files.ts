/**
 * The host files that both a shell and the engine use: bind mount sources, NFS exports, volumes and
 * `/var/lib/docker/swarm`. Shells keep their files outside the simulation, so each change to a shared file enters it as
 * a recorded input.
 */

import type { Micros } from './events.ts';
import type { Firewall } from './firewall.ts';

/** The parts of a node's `/var/lib/docker/swarm`: its certificate, the Raft log and its agent's tasks. */
export const SWARM_PARTS = ['identity', 'raft', 'tasks'] as const;
export type SwarmPart = (typeof SWARM_PARTS)[number];

export type HostFileChange =
  /** Paths are relative to `source` and start with a slash. A null text is a directory. */
  | {
      kind: 'bind-source';
      source: string;
      exists: boolean;
      written: readonly { path: string; text: string | null }[];
      removed: readonly string[];
    }
  /** Changes the files at a volume's mount point, which only the engine keeps. A removal includes what is below the path. */
  | { kind: 'volume-write'; volume: string; path: string; text: string | null }
  | { kind: 'volume-remove'; volume: string; path: string }
  /** Each exported path is a bind source too. */
  | { kind: 'nfs-server'; server: NfsServer }
  /** The engine keeps the part's content under the name `copy`. The shell's file holds only that name. */
  | { kind: 'swarm-copy'; part: SwarmPart; copy: string }
  /** Replaces the part with a copy from any host. Null, or an unknown name, deletes it. */
  | { kind: 'swarm-replace'; part: SwarmPart; copy: string | null }
  /** Replaces the rules of `iptables` and `ufw`. */
  | { kind: 'firewall'; firewall: Firewall }
  /** Deletes a bridge from `/sys/class/net` while the daemon is stopped. */
  | { kind: 'bridge-delete'; device: string };

/** `assumed` marks a path that a container used before any shell had reported on it. */
export type BindSourceState = 'present' | 'missing' | 'assumed';

export interface SharedFile {
  readonly text: string | null;
  readonly writtenAt: Micros;
}

export interface HostFilesView {
  sources: Readonly<Record<string, BindSourceState>>;
  /** Returns the files below a source, as containers see them. A file that is itself the source is `/`. */
  filesAt(source: string): Readonly<Record<string, SharedFile>>;
  /** Returns true if all hosts see the same files at a source. */
  isOnAllHosts(source: string): boolean;
  nfs: NfsServer | null;
  volumes(): string[];
  /** Returns the files at a volume's mount point, by relative path, or null if there is no such volume. */
  volumeFiles(volume: string): Readonly<Record<string, SharedFile>> | null;
}

export interface NfsServer {
  running: boolean;
  exports: readonly NfsExport[];
}

/** One client of one line of `/etc/exports`. */
export interface NfsExport {
  path: string;
  /** `*`, a host's name or address, or a network. */
  client: string;
  options: readonly string[];
}

export interface SwarmFile {
  /** Relative to `/var/lib/docker/swarm`. */
  path: string;
  part: SwarmPart;
  /** Null for the one file that stands for the whole part. */
  text: string | null;
}

/** The user's home folder on every host. */
export const HOME = '/home/docker';
export const VOLUMES_DIRECTORY = '/var/lib/docker/volumes';
export const HOSTS_FILE = '/etc/hosts';

/** Returns the absolute form of a path that is absolute or below the home folder. */
export const homePath = (path: string): string => (path.startsWith('/') ? path : `${HOME}/${path}`);

/** Returns a volume's mount point on its host. */
export const volumePath = (volume: string): string => `${VOLUMES_DIRECTORY}/${volume}/_data`;

/** Splits a host path at a volume's mount point. The rest is empty or starts with a slash. */
export function volumeFolderOf(hostPath: string): { volume: string; path: string } | null {
  const [, volume, path = ''] = /^\/var\/lib\/docker\/volumes\/([^/]+)\/_data(\/.+?)?\/?$/.exec(hostPath) ?? [];
  return volume === undefined ? null : { volume, path };
}

export const isWithin = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(directory === '/' ? '/' : `${directory}/`);

/** Returns the IPv4 address that the text of a hosts file gives a name, or null. */
export function addressInHosts(text: string, name: string): string | null {
  for (const line of text.toLowerCase().split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (names.includes(name.toLowerCase()) && /^\d{1,3}(\.\d{1,3}){3}$/.test(address)) return address;
  }
  return null;
}
