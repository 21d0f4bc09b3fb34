/** Reads the options of a local volume as `mount(2)` gets them. `moby/sys: mount/flags_unix.go` */
import { ownValue } from '../../lib/go-template/own-value.ts';
import { volumePath } from '../../protocol/host-files.ts';
import type { Volume } from './container.ts';

/** The words of `o` that become flags. The others are passed on to the file system as data. */
const FLAGS: Readonly<Record<string, number>> = {
  defaults: 0,
  rw: 0,
  async: 0,
  ro: 0x1,
  nosuid: 0x2,
  nodev: 0x4,
  noexec: 0x8,
  sync: 0x10,
  noatime: 0x400,
  nodiratime: 0x800,
  bind: 0x1000,
  rbind: 0x5000,
  relatime: 0x200000,
};

/** Returns the words of `o` by name. A word without a value has an empty one. */
export function mountOptions({ o = '' }: Volume['options']): Map<string, string> {
  return new Map(o.split(',').map((word) => [word.split('=')[0]!, word.replace(/^[^=]*=?/, '')]));
}

/** Returns what the options of a volume mount. Those of a plugin's volume mean nothing to Docker. */
export function volumeKind({
  driver,
  options,
}: Pick<Volume, 'driver' | 'options'>): 'plain' | 'bind' | 'nfs' | 'tmpfs' | 'other' {
  const { type, o = '' } = options;
  if (type === undefined || driver !== 'local') return 'plain';
  if (/(^|,)r?bind(,|$)/.test(o)) return 'bind';
  if (type === 'nfs' || type === 'nfs4') return 'nfs';
  return type === 'tmpfs' ? 'tmpfs' : 'other';
}

/** Returns the server and the path on it that the options name, for NFS, CIFS, Ceph and GlusterFS. Null for other types. */
export function remoteFolder(options: Volume['options']): { server: string; path: string } | null {
  const { type = '', device = '' } = options;
  const pattern = /^(cifs|smb3)$/.test(type) ? /^\/\/([^/]+)(\/.+)$/ : /^([^/]*):(.*)$/;
  const [, host, path] = /^(nfs4?|cifs|smb3|ceph|glusterfs)$/.test(type) ? (pattern.exec(device) ?? []) : [];
  const server = mountOptions(options).get('addr') || (type.startsWith('nfs') ? '' : host);
  return server && path !== undefined ? { server, path } : null;
}

export function whileMounting({ name }: Volume, error: string): string {
  return `error while mounting volume '${volumePath(name)}': ${error}`;
}

/** Returns Docker's error for a `mount(2)` that has failed with the text `errno`. */
export function mountFailure(volume: Volume, errno: string): string {
  const { device, o = '' } = volume.options;
  const words = o.split(',');
  const flags = words.reduce((all, word) => all | (ownValue(FLAGS, word) ?? 0), 0);
  const data = words.filter((word) => !Object.hasOwn(FLAGS, word)).join(',');
  const call = [
    `mount ${device}:${volumePath(volume.name)}`,
    flags && `flags: 0x${flags.toString(16)}`,
    data && `data: ${data}`,
  ];
  return whileMounting(volume, `failed to mount local volume: ${call.filter(Boolean).join(', ')}: ${errno}`);
}
