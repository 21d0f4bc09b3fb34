/**
 * Resolves the addresses of `swarm init` and `swarm join`. Each is an IP address or an interface name.
 * Source: `moby: daemon/cluster/listen_addr.go`.
 *
 * Simplified: managers are reached on port 2377 whichever port they listen on, and container traffic always uses
 * `eth0`.
 */
import { parseAddress, parseCidr } from '../../manager/controlapi/cidr.ts';
import type { Daemon } from '../daemon.ts';

const SWARM_PORT = 2377;
const DATA_PATH_PORT = 4789;
const SUBNET_SIZE = 24;

const BAD_LISTEN_ADDRESS = 'listen address must be an IP address or network interface (with optional port number)';
const BAD_ADVERTISE_ADDRESS =
  'advertise address must be a non-zero IP address or network interface (with optional port number)';
const BAD_DATA_PATH_ADDRESS =
  'data path address must be a non-zero IP address or network interface (without a port number)';

/** A resolved address, or an error. */
export type Resolved<T = string> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly message: string };

/** Resolves the manager's listen address to `ip:port`. */
export function resolveListenAddress(given: string | undefined, daemon: Daemon): Resolved {
  const [host, port] = splitPort(given || '0.0.0.0');
  const ip = resolveHost(host, daemon);
  return ip === null ? { ok: false, message: BAD_LISTEN_ADDRESS } : ok(`${ip}:${port || SWARM_PORT}`);
}

/** The listen address must belong to the host. */
export function checkOwnAddress(listenAddress: string, daemon: Daemon): string | null {
  const [host] = splitPort(listenAddress);
  const own = [
    '0.0.0.0',
    '127.0.0.1',
    daemon.host.address,
    ...daemon.state.disk.networks.map(({ gateway }) => gateway),
  ];
  if (own.includes(host)) return null;
  return `manager stopped: failed to listen on remote API address: listen tcp ${listenAddress}: bind: cannot assign requested address`;
}

/** Resolves the advertised `ip:port`. It defaults to the machine's address and the listen port. */
export function resolveAdvertiseAddress(given: string | undefined, listenAddress: string, daemon: Daemon): Resolved {
  const [host, port] = splitPort(given || daemon.host.address);
  const ip = resolveHost(host, daemon);
  if (ip === null || ip === '0.0.0.0') return { ok: false, message: BAD_ADVERTISE_ADDRESS };
  return ok(`${ip}:${port || splitPort(listenAddress)[1]}`);
}

/** Checks that container traffic can use this address. */
export function checkDataPathAddress(given: string | undefined, daemon: Daemon): string | null {
  if (!given) return null;
  const ip = resolveHost(given, daemon);
  return ip === null || ip === '0.0.0.0' ? BAD_DATA_PATH_ADDRESS : null;
}

export function resolveDataPathPort(given: number | undefined): Resolved<number> {
  if (!given) return ok(DATA_PATH_PORT);
  if (given >= 1024 && given <= 49_151) return ok(given);
  return { ok: false, message: `Datapath port number is not in valid range (1024-49151) : ${given}` };
}

/** Resolves the prefix length of the subnets allocated from the pools. */
export function resolveSubnetSize(
  pools: readonly string[] | null | undefined,
  size: number | undefined,
): Resolved<number> {
  const bits = size || SUBNET_SIZE;
  // An empty list is checked too, because the CLI always sends one.
  if (!pools) return ok(bits);
  if (bits > 29) return { ok: false, message: `subnet size is out of range: ${bits}` };
  for (const pool of pools) {
    const cidr = parseCidr(pool);
    if (!cidr) return { ok: false, message: `invalid CIDR address: ${pool}` };
    if (cidr.bits > bits)
      return {
        ok: false,
        message: `invalid CIDR: ${JSON.stringify(pool)}. Subnet size is too small for pool: ${bits}`,
      };
  }
  return ok(bits);
}

/** Adds the default swarm port to a manager's address that has none. */
export function withSwarmPort(address: string): string {
  const [host, port] = splitPort(address);
  return `${host}:${port || SWARM_PORT}`;
}

/** Resolves an interface name or IP address. Returns null for anything else. */
function resolveHost(host: string, daemon: Daemon): string | null {
  if (host === 'eth0') return daemon.host.address;
  if (host === 'lo') return '127.0.0.1';
  for (const { name, options, gateway } of daemon.state.disk.networks) {
    const bridge = options['com.docker.network.bridge.name'];
    if (gateway && (host === bridge || (host === 'docker0' && name === 'bridge'))) return gateway;
  }
  return parseAddress(host) === null ? null : host;
}

/** Splits host and port. A missing port is 0. */
function splitPort(address: string): [string, number] {
  const at = address.lastIndexOf(':');
  return at < 0 ? [address, 0] : [address.slice(0, at), Number(address.slice(at + 1)) || 0];
}

function ok<T>(value: T): Resolved<T> {
  return { ok: true, value };
}
