/**
 * `nc` tests whether a port is open, or sends it a line. Messages follow OpenBSD's nc on hosts and busybox in
 * containers.
 */

import type { CallFailure, CallResult } from '../../protocol/network-call.ts';
import { isIpv4 } from '../subnets.ts';
import { readOptions } from '../text/getopt.ts';
import {
  type Client,
  type ClientIo,
  CONNECT_LIMIT_MS,
  exitWithError,
  FAILURE_TEXTS,
  leniencyOf,
  textCall,
} from './client.ts';

interface NcState {
  host: string;
  ports: number[];
  /** The index of the port that is being tried. */
  at: number;
  /** `-z`: it only tests the ports, and sends nothing. */
  scan: boolean;
  verbose: boolean;
  udp: boolean;
  waitMs: number;
  /** The exit code, which becomes 0 once any port is open. */
  code: number;
}

const OPTIONS = {
  short: 'zvun4lkNdw:q:',
  unsimulated: '-6 -b -C -D -F -h -r -S -t -U -Z -e= -i= -I= -M= -m= -o= -O= -P= -p= -s= -T= -V= -W= -X= -x=',
};

export const nc: Client<NcState> = {
  name: 'nc',
  start(io, args) {
    const read = readOptions(args, OPTIONS, 'nc', leniencyOf(io));
    if (!read.ok) return exitWithError(io, `nc: invalid option -- '${read.error.option.replace(/^-+/, '')}'`, 1);
    const { options } = read;
    if (options.has('l'))
      return exitWithError(io, 'swarmscope: nc -l is not simulated on hosts. It works in a container.', 1);
    const [host, range = ''] = options.operands;
    const [first, last = first] = range.split('-').map(Number);
    if (host === undefined || !first || !last || last > 65_535)
      return exitWithError(
        io,
        host === undefined || range === ''
          ? 'usage: nc [-46vzu] [-w timeout] [destination] [port]'
          : `nc: port number invalid: ${range}`,
        1,
      );
    const state: NcState = {
      host,
      ports: Array.from({ length: Math.min(1000, last - first + 1) }, (_, i) => first + i),
      at: -1,
      scan: options.has('z'),
      verbose: options.has('v'),
      udp: options.has('u'),
      waitMs: options.value('w') === null ? CONNECT_LIMIT_MS : Number(options.value('w')) * 1000,
      code: 1,
    };
    next(io, state);
    return state;
  },
  answered,
};

function next(io: ClientIo, state: NcState): void {
  state.at++;
  const port = state.ports[state.at];
  if (port === undefined) return io.exit(state.code);
  io.connect(String(port), {
    kind: 'connect',
    target: { host: state.host, port, protocol: state.udp ? 'udp' : 'tcp' },
    request: textCall(state.scan ? '' : io.stdin.trimEnd()),
    timeoutMs: state.waitMs,
    firstAddressOnly: io.flavour === 'busybox',
  });
}

function answered(io: ClientIo, state: NcState, _token: string, result: CallResult): void {
  const port = state.ports[state.at]!;
  const protocol = state.udp ? 'udp' : 'tcp';
  const address = result.remote?.address ?? '';
  const place = isIpv4(state.host) ? state.host : `${state.host} (${address})`;
  // A datagram that is not refused counts as received.
  const open = result.ok || (result.reason === 'timed out' && (result.connected || state.udp));
  if (open) {
    state.code = 0;
    if (state.verbose)
      io.write(
        'stderr',
        io.flavour === 'busybox'
          ? `${state.host} (${address}:${port}) open\n`
          : `Connection to ${place} ${port} port [${protocol}/*] succeeded!\n`,
      );
    if (!state.scan && result.ok && result.response.body !== '')
      io.write('stdout', result.response.body.replace(/\n?$/, '\n'));
  } else if (!result.ok) printError(io, state, result.reason, place, port);
  next(io, state);
}

function printError(io: ClientIo, state: NcState, reason: CallFailure, place: string, port: number): void {
  const { host, verbose, scan } = state;
  const busybox = io.flavour === 'busybox';
  if (reason === 'name not found') {
    const text = busybox
      ? `nc: bad address '${host}'`
      : `nc: getaddrinfo for host "${host}" port ${port}: Name or service not known`;
    return io.write('stderr', `${text}\n`);
  }
  const problem = reason === 'timed out' ? 'Operation timed out' : FAILURE_TEXTS[reason];
  if (busybox) {
    if (verbose || !scan) io.write('stderr', `nc: ${host} (${place.replace(/^.*\(|\)$/g, '')}:${port}): ${problem}\n`);
  } else if (verbose || reason === 'timed out')
    io.write(
      'stderr',
      `nc: connect to ${place} port ${port} (${state.udp ? 'udp' : 'tcp'}) ${reason === 'timed out' ? 'timed out: Operation now in progress' : `failed: ${problem}`}\n`,
    );
}
