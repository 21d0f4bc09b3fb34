/** `ping` sends ICMP echo requests. Output follows busybox in containers and iputils on hosts. */

import { type CallResult, PING_SIZE_HEADER } from '../../protocol/network-call.ts';
import { isIpv4, subnetsOverlap } from '../subnets.ts';
import { readOptions } from '../text/getopt.ts';
import { type Client, type ClientIo, exitWithError, leniencyOf } from './client.ts';

interface PingState {
  host: string;
  address: string;
  /** Null means unlimited. */
  count: number | null;
  size: number;
  /** Forbids fragmentation (`-M do`). */
  unfragmented: boolean;
  intervalMs: number;
  waitMs: number;
  deadlineMs: number | null;
  quiet: boolean;
  sent: number;
  received: number;
  errors: number;
  times: number[];
  startedMs: number;
}

/** The round trip through one host's kernel, which takes no time in the simulation. */
const LEAST_MS = 0.052;
const LOOPBACK_MTU = 65_536;
const USUAL_SIZE = 56;
const MAX_SIZE = 65_507;
/** The IP and ICMP headers. */
const HEADER_BYTES = 28;

const OPTIONS = {
  short: 'qn4vc:i:s:W:w:M:',
  unsimulated: '-6 -a -A -b -B -C -d -D -f -h -L -O -r -R -U -V -e= -F= -I= -l= -m= -N= -p= -Q= -S= -t= -T=',
};

export const ping: Client<PingState> = {
  name: 'ping',
  start(io, args) {
    const read = readOptions(args, OPTIONS, 'ping', leniencyOf(io));
    if (!read.ok)
      return exitWithError(
        io,
        `ping: invalid option -- '${read.error.option.replace(/^-+/, '')}'`,
        io.flavour === 'busybox' ? 1 : 2,
      );
    const { options } = read;
    const [host] = options.operands;
    if (host === undefined) return exitWithError(io, 'ping: usage error: Destination address required', 2);
    const size = Number(options.value('s') ?? USUAL_SIZE);
    if (!Number.isInteger(size) || size < 0 || size > MAX_SIZE)
      return exitWithError(io, `ping: invalid argument: '${options.value('s')}'`, 1);
    const discovery = options.value('M') ?? 'want';
    if (!['do', 'dont', 'want', 'probe'].includes(discovery))
      return exitWithError(io, `ping: invalid -M argument: ${discovery}`, 2);
    const seconds = (name: string, otherwise: number): number => Number(options.value(name) ?? otherwise) * 1000;
    const state: PingState = {
      host,
      address: '',
      count: options.value('c') === null ? null : Number(options.value('c')),
      size,
      unfragmented: discovery === 'do' || discovery === 'probe',
      intervalMs: seconds('i', 1),
      waitMs: seconds('W', 10),
      deadlineMs: options.value('w') === null ? null : io.nowMs + seconds('w', 0),
      quiet: options.has('q'),
      sent: 0,
      received: 0,
      errors: 0,
      times: [],
      startedMs: io.nowMs,
    };
    if (isIpv4(host)) begin(io, state, host);
    else io.lookUp('host', host);
    return state;
  },
  resolved(io, state, _token, result) {
    const address = result.ok ? result.addresses[0] : undefined;
    if (address !== undefined) return begin(io, state, address);
    const busybox = io.flavour === 'busybox';
    const problem =
      result.ok || result.reason === 'name not found'
        ? 'Name or service not known'
        : 'Temporary failure in name resolution';
    exitWithError(
      io,
      busybox ? `ping: bad address '${state.host}'` : `ping: ${state.host}: ${problem}`,
      busybox ? 1 : 2,
    );
  },
  answered: (io, state, token, result) => answered(io, state, Number(token), result),
  woke: sendOrEnd,
  interrupted(io, state) {
    if (state.address === '') return io.exit(130);
    statistics(io, state);
  },
};

function begin(io: ClientIo, state: PingState, address: string): void {
  state.address = address;
  const { host, size } = state;
  io.write(
    'stdout',
    io.flavour === 'busybox'
      ? `PING ${host} (${address}): ${size} data bytes\n`
      : `PING ${host} (${address}) ${size}(${size + HEADER_BYTES}) bytes of data.\n`,
  );
  send(io, state);
}

function send(io: ClientIo, state: PingState): void {
  state.sent++;
  const isLast = state.count !== null && state.sent >= state.count;
  const mtu = mtuTowards(io, state.address);
  if (state.unfragmented && state.size + HEADER_BYTES > mtu) {
    state.errors++;
    io.write('stderr', `ping: local error: message too long, mtu=${mtu}\n`);
    if (isLast) return statistics(io, state);
  } else {
    const headers: Record<string, string> = state.size === USUAL_SIZE ? {} : { [PING_SIZE_HEADER]: String(state.size) };
    io.connect(String(state.sent), {
      kind: 'connect',
      target: { host: state.address, port: 0, protocol: 'icmp' },
      request: { protocol: 'text', method: '', path: '', host: '', headers, body: '' },
      timeoutMs: state.waitMs,
    });
  }
  if (!isLast) io.wait(state.intervalMs, `next-${state.sent}`);
}

/** Returns the MTU of the interface by which a packet to this address leaves. */
function mtuTowards({ facts: { interfaces } }: ClientIo, address: string): number {
  if (address.startsWith('127.') || interfaces.some((one) => one.address.startsWith(`${address}/`)))
    return LOOPBACK_MTU;
  const route =
    interfaces.find((one) => subnetsOverlap(one.address, address)) ??
    interfaces.find(({ gateway }) => gateway !== null);
  return route?.mtu ?? LOOPBACK_MTU;
}

function sendOrEnd(io: ClientIo, state: PingState): void {
  if (state.deadlineMs !== null && io.nowMs >= state.deadlineMs) statistics(io, state);
  else send(io, state);
}

function answered(io: ClientIo, state: PingState, sequence: number, result: CallResult): void {
  const { address, host, size } = state;
  const busybox = io.flavour === 'busybox';
  if (result.ok) {
    state.received++;
    const tookMs = Math.max(result.tookMs, LEAST_MS);
    state.times.push(tookMs);
    const time = `${tookMs.toFixed(3)} ms`;
    // A reply is 8 bytes longer than the data, for its ICMP header. Busybox counts from 0, and iputils from 1.
    const from = busybox || isIpv4(host) ? address : `${host} (${address})`;
    if (!state.quiet)
      io.write(
        'stdout',
        busybox
          ? `${size + 8} bytes from ${from}: seq=${sequence - 1} ttl=64 time=${time}\n`
          : `${size + 8} bytes from ${from}: icmp_seq=${sequence} ttl=64 time=${time}\n`,
      );
  } else if (result.reason === 'host unreachable' || result.reason === 'network unreachable') {
    state.errors++;
    const localAddress = io.facts.interfaces[0]?.address.split('/')[0] ?? address;
    if (!busybox && !state.quiet)
      io.write('stdout', `From ${localAddress} icmp_seq=${sequence} Destination Host Unreachable\n`);
  }
  if (state.count !== null && sequence >= state.count) statistics(io, state);
}

function statistics(io: ClientIo, { host, sent, received, errors, times, startedMs }: PingState): void {
  const loss = sent === 0 ? 0 : Math.floor(((sent - received) * 100) / sent);
  const least = Math.min(...times);
  const most = Math.max(...times);
  const mean = times.reduce((sum, time) => sum + time, 0) / Math.max(1, times.length);
  const lines = ['', `--- ${host} ping statistics ---`];
  if (io.flavour === 'busybox') {
    lines.push(`${sent} packets transmitted, ${received} packets received, ${loss}% packet loss`);
    if (received > 0)
      lines.push(`round-trip min/avg/max = ${least.toFixed(3)}/${mean.toFixed(3)}/${most.toFixed(3)} ms`);
  } else {
    const took = Math.round(io.nowMs - startedMs);
    const errorText = errors > 0 ? `, +${errors} errors` : '';
    lines.push(`${sent} packets transmitted, ${received} received${errorText}, ${loss}% packet loss, time ${took}ms`);
    const deviation = Math.sqrt(times.reduce((sum, time) => sum + (time - mean) ** 2, 0) / Math.max(1, times.length));
    if (received > 0)
      lines.push(`rtt min/avg/max/mdev = ${[least, mean, most, deviation].map((ms) => ms.toFixed(3)).join('/')} ms`);
    else lines.push('');
  }
  io.write('stdout', `${lines.join('\n')}\n`);
  io.exit(received > 0 ? 0 : 1);
}
