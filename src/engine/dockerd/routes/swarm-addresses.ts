/** Resolves and checks the addresses in `swarm init` and `swarm join`. For example, `eth0` becomes its `ip:2377`. */
import { isIpv4, isPrefixedAddress, parseSubnet, withoutPrefix } from '../../../lib/subnets.ts';
import { MANAGER_PORT, VXLAN_PORT } from '../../../protocol/swarm-ports.ts';
import type { Daemon } from '../daemon.ts';
import { attempt, invalidParameter } from '../errors.ts';

const SUBNET_SIZE = 24;

const BAD_LISTEN_ADDRESS = 'listen address must be an IP address or network interface (with optional port number)';
const BAD_ADVERTISE_ADDRESS =
  'advertise address must be a non-zero IP address or network interface (with optional port number)';
const BAD_DATA_PATH_ADDRESS =
  'data path address must be a non-zero IP address or network interface (without a port number)';

const NO_LOCAL_ADDRESS =
  "must specify a listening address because the address to advertise is not recognized as a system address, and a system's IP address to use could not be uniquely identified";

/** Resolves the manager's listen address to `ip:port`. */
export function resolveListenAddress(given: string | undefined, daemon: Daemon): string {
  const [host, port] = splitPort(given || '0.0.0.0');
  const ip = resolveHost(host, daemon, BAD_LISTEN_ADDRESS);
  return `${ip}:${port || MANAGER_PORT}`;
}

/** The listen address must belong to the host. Without one, the advertised address or the host's only one stands in. */
export function checkOwnAddress(listenAddress: string, advertiseAddress: string, daemon: Daemon): void {
  const [host] = splitPort(listenAddress);
  const ownAddresses = [
    '127.0.0.1',
    ...cardAddresses(daemon).map(({ address }) => address),
    ...daemon.state.disk.networks.map(({ gateway }) => gateway),
  ];
  if (host === '0.0.0.0') {
    const hasAddress = ownAddresses.includes(splitPort(advertiseAddress)[0]) || attempt(() => systemAddress(daemon)).ok;
    if (!hasAddress) throw invalidParameter(NO_LOCAL_ADDRESS);
  } else if (!ownAddresses.includes(host))
    throw invalidParameter(
      `manager stopped: failed to listen on remote API address: listen tcp ${listenAddress}: bind: cannot assign requested address`,
    );
}

/** Resolves the advertised `ip:port`. It defaults to the machine's only address and the listen port. */
export function resolveAdvertiseAddress(given: string | undefined, listenAddress: string, daemon: Daemon): string {
  const [host, port] = splitPort(given ?? '');
  const ip = given ? resolveHost(host, daemon, BAD_ADVERTISE_ADDRESS) : systemAddress(daemon);
  if (ip === '0.0.0.0') throw invalidParameter(BAD_ADVERTISE_ADDRESS);
  return `${ip}:${port || splitPort(listenAddress)[1]}`;
}

/** Lists the addresses of the host's own devices in the kernel's order, without Docker's bridges. */
function cardAddresses({ host }: Daemon): { device: string; address: string }[] {
  const rank = (device: string): number => (device === 'lo' ? 0 : device === 'eth0' ? 1 : 2);
  return [{ device: 'eth0', address: host.address }, ...host.extraAddresses]
    .map(({ device, address }) => ({ device, address: withoutPrefix(address) }))
    .sort((a, b) => rank(a.device) - rank(b.device));
}

/** Returns the host's address if it has only one. `moby: daemon/cluster/listen_addr_linux.go resolveSystemAddr` */
function systemAddress(daemon: Daemon): string {
  const [first, second] = cardAddresses(daemon).filter(({ address }) => !/^(127|169\.254)\./.test(address));
  if (!first || !second) return daemon.host.address;
  const where =
    first.device === second.device
      ? `interface ${first.device} (${first.address} and ${second.address})`
      : `different interfaces (${first.address} on ${first.device} and ${second.address} on ${second.device})`;
  throw invalidParameter(
    `could not choose an IP address to advertise since this system has multiple addresses on ${where}`,
  );
}

/** Checks that container traffic can use this address. */
export function checkDataPathAddress(given: string | undefined, daemon: Daemon): void {
  if (given && resolveHost(given, daemon, BAD_DATA_PATH_ADDRESS) === '0.0.0.0')
    throw invalidParameter(BAD_DATA_PATH_ADDRESS);
}

export function resolveDataPathPort(given: number | undefined): number {
  if (!given) return VXLAN_PORT;
  if (given >= 1024 && given <= 49_151) return given;
  throw invalidParameter(`Datapath port number is not in valid range (1024-49151) : ${given}`);
}

/** Resolves the prefix length of the subnets allocated from the pools. */
export function resolveSubnetSize(pools: readonly string[] | null | undefined, size: number | undefined): number {
  const bits = size || SUBNET_SIZE;
  // An empty list is checked too, because the CLI always sends one.
  if (!pools) return bits;
  if (bits > 29) throw invalidParameter(`subnet size is out of range: ${bits}`);
  for (const pool of pools) {
    if (!isPrefixedAddress(pool)) throw invalidParameter(`invalid CIDR address: ${pool}`);
    if (parseSubnet(pool).bits > bits)
      throw invalidParameter(`invalid CIDR: ${JSON.stringify(pool)}. Subnet size is too small for pool: ${bits}`);
  }
  return bits;
}

/**
 * Resolves a manager's `HOST[:PORT]` to `ip:port`.
 * Simplified: a name is resolved once, and an unknown one fails at once. Docker looks it up again at each attempt.
 */
export function resolveManagerAddress(given: string, daemon: Daemon): string {
  const [host, port] = splitPort(given);
  const ip = /^[a-z\d][\w.-]*$/i.test(host) && !isIpv4(host) ? daemon.host.lookUp(host) : host;
  if (ip !== null) return `${ip}:${port || MANAGER_PORT}`;
  const nameserver = daemon.host.address.replace(/\d+$/, '1');
  throw invalidParameter(
    `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp: lookup ${host} on ${nameserver}:53: no such host"`,
  );
}

/** Resolves an interface name or IP address. Anything else gets the error `invalid`. */
function resolveHost(host: string, daemon: Daemon, invalid: string): string {
  if (host === 'lo') return '127.0.0.1';
  const [first, second] = cardAddresses(daemon).filter(({ device }) => device === host);
  if (first && second)
    throw invalidParameter(`interface ${host} has more than one IPv4 address (${first.address} and ${second.address})`);
  if (first) return first.address;
  for (const { name, options, gateway } of daemon.state.disk.networks) {
    const bridge = options['com.docker.network.bridge.name'];
    if (gateway && (host === bridge || (host === 'docker0' && name === 'bridge'))) return gateway;
  }
  if (!isIpv4(host)) throw invalidParameter(invalid);
  return host;
}

/** Splits host and port. A missing port is 0. */
function splitPort(address: string): [string, number] {
  const at = address.lastIndexOf(':');
  return at < 0 ? [address, 0] : [address.slice(0, at), Number(address.slice(at + 1)) || 0];
}
