/**
 * Resolves the addresses of `swarm init` and `swarm join`. Each is an IP address or an interface name.
 * Source: `moby: daemon/cluster/listen_addr.go`.
 *
 * Simplified: managers are reached on port 2377 whichever port they listen on, and container traffic always uses
 * `eth0`.
 */
import { type ParseResult, parsed, unparsable } from '../../../lib/go-template/parse-result.ts';
import { isIpv4, isPrefixedAddress, parseSubnet, withoutPrefix } from '../../../lib/subnets.ts';
import { MANAGER_PORT, VXLAN_PORT } from '../../../protocol/swarm-ports.ts';
import type { Daemon } from '../daemon.ts';

const SUBNET_SIZE = 24;

const BAD_LISTEN_ADDRESS = 'listen address must be an IP address or network interface (with optional port number)';
const BAD_ADVERTISE_ADDRESS =
  'advertise address must be a non-zero IP address or network interface (with optional port number)';
const BAD_DATA_PATH_ADDRESS =
  'data path address must be a non-zero IP address or network interface (without a port number)';

const NO_LOCAL_ADDRESS =
  "must specify a listening address because the address to advertise is not recognized as a system address, and a system's IP address to use could not be uniquely identified";

/** Resolves the manager's listen address to `ip:port`. */
export function resolveListenAddress(given: string | undefined, daemon: Daemon): ParseResult<string> {
  const [host, port] = splitPort(given || '0.0.0.0');
  const ip = resolveHost(host, daemon, BAD_LISTEN_ADDRESS);
  return ip.ok ? parsed(`${ip.value}:${port || MANAGER_PORT}`) : ip;
}

/** The listen address must belong to the host. Without one, the advertised address or the host's only one stands in. */
export function checkOwnAddress(listenAddress: string, advertiseAddress: string, daemon: Daemon): string | null {
  const [host] = splitPort(listenAddress);
  const own = [
    '127.0.0.1',
    ...cardAddresses(daemon).map(({ address }) => address),
    ...daemon.state.disk.networks.map(({ gateway }) => gateway),
  ];
  if (host === '0.0.0.0')
    return own.includes(splitPort(advertiseAddress)[0]) || systemAddress(daemon).ok ? null : NO_LOCAL_ADDRESS;
  if (own.includes(host)) return null;
  return `manager stopped: failed to listen on remote API address: listen tcp ${listenAddress}: bind: cannot assign requested address`;
}

/** Resolves the advertised `ip:port`. It defaults to the machine's only address and the listen port. */
export function resolveAdvertiseAddress(
  given: string | undefined,
  listenAddress: string,
  daemon: Daemon,
): ParseResult<string> {
  const [host, port] = splitPort(given ?? '');
  const ip = given ? resolveHost(host, daemon, BAD_ADVERTISE_ADDRESS) : systemAddress(daemon);
  if (!ip.ok) return ip;
  if (ip.value === '0.0.0.0') return unparsable(BAD_ADVERTISE_ADDRESS);
  return parsed(`${ip.value}:${port || splitPort(listenAddress)[1]}`);
}

/** Lists the addresses of the host's own devices in the kernel's order, without Docker's bridges. */
function cardAddresses({ host }: Daemon): { device: string; address: string }[] {
  const rank = (device: string): number => (device === 'lo' ? 0 : device === 'eth0' ? 1 : 2);
  return [{ device: 'eth0', address: host.address }, ...host.extraAddresses]
    .map(({ device, address }) => ({ device, address: withoutPrefix(address) }))
    .sort((a, b) => rank(a.device) - rank(b.device));
}

/** Returns the host's address if it has only one. `moby: daemon/cluster/listen_addr_linux.go resolveSystemAddr` */
function systemAddress(daemon: Daemon): ParseResult<string> {
  const [first, second] = cardAddresses(daemon).filter(({ address }) => !/^(127|169\.254)\./.test(address));
  if (!first || !second) return parsed(daemon.host.address);
  const where =
    first.device === second.device
      ? `interface ${first.device} (${first.address} and ${second.address})`
      : `different interfaces (${first.address} on ${first.device} and ${second.address} on ${second.device})`;
  return unparsable(`could not choose an IP address to advertise since this system has multiple addresses on ${where}`);
}

/** Checks that container traffic can use this address. */
export function checkDataPathAddress(given: string | undefined, daemon: Daemon): string | null {
  if (!given) return null;
  const ip = resolveHost(given, daemon, BAD_DATA_PATH_ADDRESS);
  if (!ip.ok) return ip.message;
  return ip.value === '0.0.0.0' ? BAD_DATA_PATH_ADDRESS : null;
}

export function resolveDataPathPort(given: number | undefined): ParseResult<number> {
  if (!given) return parsed(VXLAN_PORT);
  if (given >= 1024 && given <= 49_151) return parsed(given);
  return unparsable(`Datapath port number is not in valid range (1024-49151) : ${given}`);
}

/** Resolves the prefix length of the subnets allocated from the pools. */
export function resolveSubnetSize(
  pools: readonly string[] | null | undefined,
  size: number | undefined,
): ParseResult<number> {
  const bits = size || SUBNET_SIZE;
  // An empty list is checked too, because the CLI always sends one.
  if (!pools) return parsed(bits);
  if (bits > 29) return unparsable(`subnet size is out of range: ${bits}`);
  for (const pool of pools) {
    if (!isPrefixedAddress(pool)) return unparsable(`invalid CIDR address: ${pool}`);
    if (parseSubnet(pool).bits > bits)
      return unparsable(`invalid CIDR: ${JSON.stringify(pool)}. Subnet size is too small for pool: ${bits}`);
  }
  return parsed(bits);
}

/**
 * Resolves a manager's `HOST[:PORT]` to `ip:port`.
 * Simplified: a name is resolved once, and an unknown one fails at once. Docker looks it up again at each attempt.
 */
export function resolveManagerAddress(given: string, daemon: Daemon): ParseResult<string> {
  const [host, port] = splitPort(given);
  const ip = /^[a-z\d][\w.-]*$/i.test(host) && !isIpv4(host) ? daemon.host.lookUp(host) : host;
  if (ip !== null) return parsed(`${ip}:${port || MANAGER_PORT}`);
  const nameserver = daemon.host.address.replace(/\d+$/, '1');
  return unparsable(
    `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp: lookup ${host} on ${nameserver}:53: no such host"`,
  );
}

/** Resolves an interface name or IP address. Anything else gets the error `invalid`. */
function resolveHost(host: string, daemon: Daemon, invalid: string): ParseResult<string> {
  if (host === 'lo') return parsed('127.0.0.1');
  const [first, second] = cardAddresses(daemon).filter(({ device }) => device === host);
  if (first && second)
    return unparsable(`interface ${host} has more than one IPv4 address (${first.address} and ${second.address})`);
  if (first) return parsed(first.address);
  for (const { name, options, gateway } of daemon.state.disk.networks) {
    const bridge = options['com.docker.network.bridge.name'];
    if (gateway && (host === bridge || (host === 'docker0' && name === 'bridge'))) return parsed(gateway);
  }
  return isIpv4(host) ? parsed(host) : unparsable(invalid);
}

/** Splits host and port. A missing port is 0. */
function splitPort(address: string): [string, number] {
  const at = address.lastIndexOf(':');
  return at < 0 ? [address, 0] : [address.slice(0, at), Number(address.slice(at + 1)) || 0];
}
