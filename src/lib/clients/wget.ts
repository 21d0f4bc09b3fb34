/**
 * `wget` fetches a file by HTTP. It imitates GNU wget on hosts and busybox in containers.
 * Source of the messages: wget 1.21, `busybox: networking/wget.c`. Simplified: it takes one URL at a time and does not
 * retry.
 */

import type { AnsweredCall, CallRequest, FailedCall, TlsHello } from '../../protocol/network-call.ts';
import { isIpv4 } from '../subnets.ts';
import { formatDate } from '../text/date-format.ts';
import { readOptions } from '../text/getopt.ts';
import { rejectionOf } from '../tls/verify.ts';
import {
  type Client,
  type ClientIo,
  exitWithError,
  FAILURE_TEXTS,
  leniencyOf,
  noteIgnored,
  tcpCall,
} from './client.ts';
import { badPortOf, follow, parseUrl, statusText, type Url } from './http.ts';

interface WgetState {
  url: Url;
  quiet: boolean;
  /** `-` for standard output. */
  output: string;
  spider: boolean;
  showHead: boolean;
  headers: Record<string, string>;
  body: string | null;
  timeoutMs: number;
  redirects: number;
  /** The trusted certificates as PEM. Null if any is accepted. */
  trusted: string | null;
}

const MAX_REDIRECTS = 20;
const READ_LIMIT_MS = 900_000;

export const wget: Client<WgetState> = {
  name: 'wget',
  start(io, args) {
    const read = readOptions(
      args.map((word) => (word === '-nv' ? '--no-verbose' : word)),
      {
        short: 'qSv4O:T:t:U:Y:',
        unsimulated: `-P= -o= -a= -e= -i= -l= -n= -w= --directory-prefix= --output-file= --user= --password= --http-user=
        --http-password= --method= --body-data= --post-file= --connect-timeout= --read-timeout= --wait= --waitretry=
        --max-redirect= --progress=`,
        long: {
          quiet: 'q',
          spider: 'spider',
          'server-response': 'S',
          'no-verbose': 'q',
          'no-check-certificate': 'insecure',
          'ca-certificate=': 'authority',
          'output-document=': 'O',
          'timeout=': 'T',
          'tries=': 't',
          'proxy=': 'Y',
          'no-proxy': 'no-proxy',
          'header=': 'header',
          'post-data=': 'post',
          'user-agent=': 'U',
        },
      },
      'wget',
      leniencyOf(io, true),
    );
    if (!read.ok)
      return exitWithError(
        io,
        `wget: option requires an argument -- '${read.error.option.replace(/^-+/, '')}'`,
        io.flavour === 'busybox' ? 1 : 2,
      );
    const { options } = read;
    const [text] = options.operands;
    if (text === undefined) return exitWithError(io, 'wget: missing URL\nUsage: wget [OPTION]... [URL]...', 1);
    if (options.operands.length > 1) noteIgnored(io, 'a second URL of wget');
    const port = badPortOf(text);
    if (port !== null) return exitWithError(io, `wget: bad port '${port}'`, 1);
    const url = parseUrl(text);
    if (!url || url.scheme === '' || url.port === 0) return exitWithError(io, `wget: bad address '${text}'`, 1);
    const headers: Record<string, string> = {
      'User-Agent': options.value('U') ?? (io.flavour === 'busybox' ? 'Wget' : 'Wget/1.21.3'),
    };
    for (const header of options.values('header'))
      headers[header.split(':')[0]!] = header.slice(header.indexOf(':') + 1).trim();
    const body = options.value('post');
    if (body !== null) headers['Content-Type'] = 'application/x-www-form-urlencoded';
    const state: WgetState = {
      url,
      quiet: options.has('q'),
      output: options.value('O') ?? fileName(url),
      spider: options.has('spider'),
      showHead: options.has('S'),
      headers,
      body,
      timeoutMs: options.value('T') === null ? READ_LIMIT_MS : Number(options.value('T')) * 1000,
      redirects: 0,
      trusted: options.has('insecure')
        ? null
        : options
            .values('authority')
            .map((name) => io.readFile(name))
            .join(''),
    };
    if (io.flavour === 'debian') log(io, state, `--${formatTimestamp(io.nowMs)}--  ${addressOf(url)}\n`);
    sendRequest(io, state);
    return state;
  },
  answered(io, state, _token, result) {
    if (result.ok) answered(io, state, result);
    else failed(io, state, result);
  },
};

function tlsHelloOf(io: ClientIo, { url, trusted }: WgetState): TlsHello {
  return { serverName: url.host, trusted, nowMs: io.nowMs };
}

function sendRequest(io: ClientIo, state: WgetState): void {
  const { url, spider, body, timeoutMs, redirects } = state;
  // Simplified: there is no IPv6, so only a server that has asked for IPv4 alone, as a Node.js program can, refuses `::1`.
  const refusesIpv6 = io.facts.listening.some(({ port, isIpv4Only }) => port === url.port && isIpv4Only);
  if (io.ipv6Note && url.host === 'localhost' && refusesIpv6) {
    log(io, state, `Connecting to ${url.authority} ([::1]:${url.port})\n`);
    return void exitWithError(io, `wget: can't connect to remote host: Connection refused\n${io.ipv6Note}`, 1);
  }
  const { Host: host = url.authority, ...headers } = state.headers;
  const tls = url.scheme === 'https' && { tls: tlsHelloOf(io, state) };
  const method = spider && io.flavour === 'debian' ? 'HEAD' : body === null ? 'GET' : 'POST';
  const request: CallRequest = { protocol: 'http', method, path: url.path, host, headers, body: body ?? '', ...tls };
  const call = tcpCall(url.host, url.port, request, timeoutMs);
  io.connect(`request-${redirects}`, { ...call, firstAddressOnly: io.flavour === 'busybox' });
}

/**
 * Checks the certificate, and then follows a redirect or saves the body.
 * GNU wget exits with 4 (network), 5 (TLS) or 8 (server) after an error.
 */
function answered(io: ClientIo, state: WgetState, result: AnsweredCall): void {
  const { response, remote } = result;
  const { url } = state;
  const isBusybox = io.flavour === 'busybox';
  if (url.scheme === 'https' && result.servedBy) {
    if (response.certificate === undefined)
      return void exitWithError(io, 'Unable to establish SSL connection.', isBusybox ? 1 : 4);
    if (rejectionOf(tlsHelloOf(io, state), response.certificate))
      return isBusybox
        ? void exitWithError(io, 'ssl_client: SSL_connect: certificate verify failed', 1)
        : void exitWithError(io, `ERROR: The certificate of ‘${url.host}’ is not trusted.`, 5);
  }
  if (response.fact) io.report?.(response.fact);
  if (isBusybox) log(io, state, `Connecting to ${url.authority} (${remote.address}:${remote.port})\n`);
  else {
    if (!isIpv4(url.host)) log(io, state, `Resolving ${url.host} (${url.host})... ${remote.address}\n`);
    log(io, state, `Connecting to ${endpointText(url, remote.address)}... connected.\n`);
    log(io, state, `HTTP request sent, awaiting response... ${statusText(response.status)}\n`);
  }
  if (state.showHead) {
    const lines = [
      `HTTP/1.1 ${statusText(response.status)}`,
      ...Object.entries(response.headers).map(([n, v]) => `${n}: ${v}`),
    ];
    io.write('stderr', lines.map((line) => `  ${line}\n`).join(''));
  }
  const location = response.headers.Location ?? response.headers.location;
  if (response.status >= 300 && response.status < 400 && location !== undefined) {
    const target = parseUrl(follow(url, location));
    if (!target || ++state.redirects > MAX_REDIRECTS)
      return void exitWithError(io, 'wget: too many redirections', isBusybox ? 1 : 8);
    state.url = target;
    state.body = null;
    if (!isBusybox) log(io, state, `Location: ${location} [following]\n`);
    return sendRequest(io, state);
  }
  if (response.status >= 400) {
    if (isBusybox)
      return void exitWithError(io, `wget: server returned error: HTTP/1.1 ${statusText(response.status)}`, 1);
    log(
      io,
      state,
      `${formatTimestamp(io.nowMs)} ERROR ${response.status}: ${statusText(response.status).slice(4)}.\n\n`,
    );
    return io.exit(8);
  }
  save(io, state, response.body, response.headers['Content-Type'] ?? response.headers['content-type'] ?? 'text/html');
  io.exit(0);
}

function save(io: ClientIo, state: WgetState, body: string, type: string): void {
  const { output, spider } = state;
  const isBusybox = io.flavour === 'busybox';
  if (spider) return log(io, state, isBusybox ? 'remote file exists\n' : 'Remote file exists.\n\n');
  if (isBusybox) {
    log(io, state, output === '-' ? 'writing to stdout\n' : `saving to '${output}'\n`);
  } else {
    log(
      io,
      state,
      `Length: ${body.length} [${type.split(';')[0]}]\nSaving to: ${output === '-' ? '‘STDOUT’' : `‘${output}’`}\n\n`,
    );
  }
  if (output === '-') io.write('stdout', body);
  else if (output !== '/dev/null') io.writeFile(output, body);
  if (isBusybox) {
    log(
      io,
      state,
      `${(output === '-' ? '-' : output).padEnd(20).slice(0, 20)} 100% |${'*'.repeat(32)}|${String(body.length).padStart(6)}  0:00:00 ETA\n`,
    );
    log(io, state, output === '-' ? 'written to stdout\n' : `'${output}' saved\n`);
  } else
    log(
      io,
      state,
      `\n${formatTimestamp(io.nowMs)} - ${output === '-' ? 'written to stdout' : `‘${output}’ saved`} [${body.length}/${body.length}]\n\n`,
    );
}

function failed(io: ClientIo, state: WgetState, { reason, remote }: FailedCall): void {
  const { url } = state;
  if (io.flavour === 'busybox') {
    if (reason === 'name not found') return void exitWithError(io, `wget: bad address '${url.authority}'`, 1);
    log(io, state, `Connecting to ${url.authority} (${remote?.address ?? url.host}:${url.port})\n`);
    if (reason === 'timed out' && state.timeoutMs < READ_LIMIT_MS)
      return void exitWithError(io, 'wget: download timed out', 1);
    if (reason === 'connection reset')
      return void exitWithError(io, 'wget: error getting response: Connection reset by peer', 1);
    return void exitWithError(
      io,
      `wget: can't connect to remote host (${remote?.address ?? url.host}): ${FAILURE_TEXTS[reason]}`,
      1,
    );
  }
  if (reason === 'name not found') {
    log(io, state, `Resolving ${url.host} (${url.host})... failed: Name or service not known.\n`);
    if (!state.quiet) io.write('stderr', `wget: unable to resolve host address ‘${url.host}’\n`);
    return io.exit(4);
  }
  log(io, state, `Connecting to ${endpointText(url, remote?.address)}... failed: ${FAILURE_TEXTS[reason]}.\n`);
  io.exit(4);
}

function endpointText({ host, port }: Url, address = ''): string {
  return isIpv4(host) ? `${host}:${port}` : `${host} (${host})|${address}|:${port}`;
}

function log(io: ClientIo, { quiet }: WgetState, text: string): void {
  if (!quiet) io.write('stderr', text);
}

function fileName({ path }: Url): string {
  return path.split('?')[0]!.split('/').at(-1) || 'index.html';
}

function addressOf({ scheme, authority, path }: Url): string {
  return `${scheme}://${authority}${path}`;
}

/** Formats a time as `2026-01-02 03:04:05`. */
function formatTimestamp(ms: number): string {
  return formatDate(ms, '%F %T');
}
