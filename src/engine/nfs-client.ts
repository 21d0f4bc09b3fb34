/**
 * One machine's NFS client. It mounts the folders that `exportfs` has published on a simulated host. `nfs(5)`, `exports(5)`
 *
 * Simplified: no packet travels, so a mount succeeds or fails at once, and all clients see a write at once. Only TCP
 * port 2049 is needed. There are no locks.
 */

import { type ParseResult, parsed, unparsable } from '../lib/go-template/parse-result.ts';
import { isWithin as isInSubnet, isIpv4 } from '../lib/subnets.ts';
import { isWithin, type NfsExport } from '../protocol/host-files.ts';
import type { Hardware } from './hardware/hardware.ts';
import { addressInHostsOf, addressOfHost } from './network/resolver.ts';
import type { HostFolder, Volume } from './runtime/container.ts';
import { holds } from './runtime/container-files.ts';
import type { RuntimeState } from './runtime/runtime.ts';
import type { NfsMounts } from './runtime/runtime-host.ts';
import { mountFailure, mountOptions, remoteFolder, whileMounting } from './runtime/volume-options.ts';

export const NFS_PORT = 2049;
const NO_SUCH_FOLDER = 'no such file or directory';
/** The mount options that are simulated, or that only tune what is left out: caches, locks, sizes and retries. */
const OPTION =
  /^(|r[ow]|defaults|a?sync|hard|soft(err)?|[bf]g|tcp|proto=tcp|port=(0|2049)|sec=sys|(nfs)?vers=(3|4(\.[012])?)|(no)?(lock|intr|ac|acl|cto|fsc|resvport|sharecache|rdirplus|suid|dev|exec|(dir|rel|strict)?atime)|([rw]size|timeo|retrans|retry|actimeo|ac(reg|dir)(min|max)|nconnect|namlen|minorversion)=\d+|((client|mount)?addr|local_lock|lookupcache|mountproto|mountvers)=.*)$/;
/** The options that depend on how a server is set up. One outside the swarm is taken to match them. */
const SERVER_OPTION = /^(udp|(proto|(mount)?port|sec|xprtsec)=\w+)$/;

export class NfsClient implements NfsMounts {
  private readonly hardware: Hardware;
  private readonly machine: string;
  readonly diskOf: (host: string) => RuntimeState;

  constructor(hardware: Hardware, machine: string, diskOf: (host: string) => RuntimeState) {
    this.hardware = hardware;
    this.machine = machine;
    this.diskOf = diskOf;
  }

  mount(volume: Volume, outside: HostFolder | null): ParseResult<HostFolder> {
    const { type } = volume.options;
    const options = mountOptions(volume.options);
    const { server: given = '', path } = remoteFolder(volume.options) ?? {};
    // The kernel takes only an address, and Docker resolves a name only for the type `nfs`.
    if (path === undefined || (type === 'nfs4' && !isIpv4(given)))
      return unparsable(mountFailure(volume, 'invalid argument'));
    const unknown = volume.options.o
      ?.split(',')
      .find((word) => !OPTION.test(word) && !(outside && SERVER_OPTION.test(word)));
    if (unknown !== undefined)
      return unparsable(
        `swarmscope: failed to mount local volume ${volume.name}: the NFS option ${unknown} is wrong or not simulated`,
      );
    if (outside) return parsed(outside);
    const address = isIpv4(given) ? given : this.lookUp(given);
    if (address === null) {
      const error = `error resolving passed in network volume address: lookup ${given}: no such host`;
      return unparsable(whileMounting(volume, error));
    }
    const host = address.startsWith('127.') ? this.machine : this.hardware.machineAt(address, this.machine)?.name;
    if (host === undefined)
      return unparsable(
        `swarmscope: failed to mount local volume ${volume.name}: ${given} is not a simulated host. Export the folder on a node with exportfs, and use that node's address`,
      );
    const isVersion4 = type === 'nfs4' || /^4/.test(options.get('nfsvers') ?? options.get('vers') ?? '');
    const folder = this.obstacle(host) ?? this.find(host, path, isVersion4);
    if (typeof folder === 'string') return unparsable(mountFailure(volume, folder));
    return parsed({ ...folder, readOnly: options.has('ro') });
  }

  answers({ host, source, path }: HostFolder): boolean {
    return this.obstacle(host) === null && this.exportsAbove(host, source + path).length > 0;
  }

  deniesWrites({ host, source, path }: HostFolder): boolean {
    return this.exportsAbove(host, source + path)[0]?.options.includes('rw') === false;
  }

  /** Returns the exports that contain a path, innermost first. */
  private exportsAbove(host: string, wanted: string): NfsExport[] {
    return this.exportsOf(host)
      .filter(({ path }) => isWithin(wanted, path))
      .sort((a, b) => b.path.length - a.path.length);
  }

  private lookUp(name: string): string | null {
    return addressInHostsOf(this.diskOf(this.machine), name) ?? addressOfHost(this.hardware, this.machine, name);
  }

  /** Returns the error of a connection to the host's server, or null. */
  private obstacle(host: string): string | null {
    const { hardware, machine } = this;
    const failure = hardware.blocked(machine, host, NFS_PORT, 'tcp') ?? hardware.blocked(host, machine, 0, 'tcp');
    if (failure) return hardware.answersArp(machine, host) ? 'connection timed out' : 'no route to host';
    return this.diskOf(host).nfs?.running ? null : 'connection refused';
  }

  /** Returns the folder at a client's path, or the server's error. */
  private find(host: string, asked: string, isVersion4: boolean): Omit<HostFolder, 'readOnly'> | string {
    const exports = this.exportsOf(host);
    const root = isVersion4 ? exports.find(({ options }) => options.some((one) => /^fsid=(0|root)$/.test(one))) : null;
    const wanted = `/${`${root?.path ?? ''}/${asked}`.split('/').filter(Boolean).join('/')}`;
    const above = this.exportsAbove(host, wanted);
    // Version 4 hides what a client may not mount.
    if (!above[0]) return isVersion4 ? NO_SUCH_FOLDER : 'permission denied';
    // The outermost export holds the files, so that the clients of nested exports see the same ones.
    const { path: source } = above.at(-1)!;
    const path = wanted.slice(source.length);
    if (path !== '' && !holds(this.diskOf(host).bound[source] ?? {}, path)) return NO_SUCH_FOLDER;
    return { host, source, path };
  }

  /** Returns the host's existing exports that admit this machine. An entry for one host comes before a wider one. */
  private exportsOf(host: string): NfsExport[] {
    const { nfs, bindSources } = this.diskOf(host);
    const { address } = this.hardware.machine(this.machine);
    const admits = (client: string): boolean =>
      client === '*' || (client.includes('/') ? isInSubnet(address, client) : [address, this.machine].includes(client));
    const width = ({ client }: NfsExport): number => (client === '*' ? 2 : Number(client.includes('/')));
    return (nfs?.exports ?? [])
      .filter(({ path, client }) => bindSources[path] === 'present' && admits(client))
      .sort((a, b) => width(a) - width(b));
  }
}
