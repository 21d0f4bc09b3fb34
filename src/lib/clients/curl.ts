/**
 * `curl` sends HTTP requests and prints the responses. Messages and exit codes follow curl(1) and `lib/strerror.c` of
 * curl 8.5.
 * Simplified: there are no client certificates, no HTTP/2 and no URL globbing. A connection is kept only for a later
 * URL of the command line, not for a redirect or a retry.
 */

import type { AnsweredCall, CallRequest, CallResult, FailedCall, TlsHello } from '../../protocol/network-call.ts';
import { encodeBase64, utf8Bytes } from '../base64.ts';
import { headerOf } from '../header-of.ts';
import { isIpv4 } from '../subnets.ts';
import { type ParsedOptions, readOptions } from '../text/getopt.ts';
import { readPem } from '../tls/pem.ts';
import {
  type Client,
  type ClientIo,
  CONNECT_LIMIT_MS,
  exitWithError,
  FAILURE_TEXTS,
  leniencyOf,
  noteIgnored,
  tcpCall,
} from './client.ts';
import { type Cookie, cookiesFor, readJar, withSetCookie, writeJar } from './cookie-jar.ts';
import { certificateLines, tlsError } from './curl-tls.ts';
import { UNSIMULATED_OPTIONS } from './curl-unsimulated.ts';
import { badPortOf, follow, parseUrl, statusText, type Url } from './http.ts';
import {
  asksToClose,
  type ConnectionPool,
  emptyPool,
  finishRequest,
  originOf,
  releaseConnection,
  sendPooled,
} from './keep-alive.ts';

const VERSION = '8.5.0';

const NO_LIMIT_MS = 24 * 3600 * 1000;
const MAX_REDIRECTS = 50;
const URL_GLOB = /\[\w+-\w+(:\d+)?\]|\{[^{}]*\}/;
const HINT = "curl: try 'curl --help' or 'curl --manual' for more information";

interface Settings {
  method: string | null;
  headers: Record<string, string>;
  body: string | null;
  /** `-G`: the data goes into the query. */
  asQuery: boolean;
  head: boolean;
  include: boolean;
  verbose: boolean;
  silent: boolean;
  showError: boolean;
  fail: boolean;
  location: boolean;
  keepsAlive: boolean;
  maxTimeMs: number | null;
  connectMs: number | null;
  retries: number;
  retryDelayMs: number | null;
  retryRefused: boolean;
  retryAll: boolean;
  output: string | null;
  remoteName: boolean;
  writeOut: string | null;
  /** The trusted certificates as PEM. Null with `-k`. */
  trusted: string | null;
  /** `--resolve`: `HOST:PORT:ADDRESS`. */
  resolve: string[];
  /** The file that `-c` saves the cookies to. */
  jar: string | null;
  /** The file that `-D` saves the response headers to. */
  headerFile: string | null;
}

interface CurlState {
  settings: Settings;
  urls: string[];
  /** Index of the current URL. */
  at: number;
  url: Url;
  method: string;
  body: string;
  redirects: number;
  retriesLeft: number;
  nextDelayMs: number;
  startedMs: number;
  /** The milliseconds that each new connection of this transfer took to open. */
  handshakes: number[];
  /** Exit code of the last transfer that failed. */
  code: number;
  pool: ConnectionPool;
  /** Null unless an option turns the cookie engine on. */
  cookies: Cookie[] | null;
}

export const curl: Client<CurlState> = {
  name: 'curl',
  start(io, args) {
    const read = readOptions(args, OPTIONS, 'curl', leniencyOf(io));
    if (!read.ok) {
      const problem = read.error.kind === 'unknown' ? 'is unknown' : 'requires parameter';
      return exitWithError(io, `curl: option ${read.error.option}: ${problem}\n${HINT}`, 2);
    }
    const { options } = read;
    if (options.has('V')) return version(io);
    if (options.has('F')) noteIgnored(io, 'the multipart encoding of curl -F');
    const settings = settingsOf(io, options);
    if (typeof settings === 'string') return exitWithError(io, settings, 2);
    const urls = [...options.values('url'), ...options.operands];
    if (urls.length === 0) return exitWithError(io, `curl: (2) no URL specified\n${HINT}`, 2);
    if (!options.has('g') && urls.some((url) => URL_GLOB.test(url))) noteIgnored(io, 'URL globbing');
    const caFile = options.has('k') ? null : options.value('cacert');
    if (caFile !== null && readPem('CERTIFICATE', settings.trusted ?? '').length === 0)
      return exitWithError(io, `curl: (77) error setting certificate file: ${caFile}`, 77);
    const malformed = settings.resolve.find((entry) => !/^[^:]+:\d+:[\d.,]+$/.test(entry));
    if (malformed !== undefined)
      return exitWithError(io, `curl: (49) Couldn't parse CURLOPT_RESOLVE entry '${malformed}'`, 49);
    const jars = options.values('b').filter((value) => !value.includes('='));
    const state: CurlState = {
      settings,
      urls,
      at: -1,
      url: { scheme: 'http', host: '', port: 80, path: '/', authority: '' },
      method: 'GET',
      body: '',
      redirects: 0,
      retriesLeft: 0,
      nextDelayMs: 0,
      startedMs: 0,
      handshakes: [],
      code: 0,
      pool: emptyPool('request'),
      cookies: jars.length > 0 || options.has('c') ? jars.flatMap((name) => readJar(io.readFile(name) ?? '')) : null,
    };
    nextUrl(io, state);
    return state;
  },
  answered(io, state, token, result) {
    const isReused = token === state.pool.reused;
    finishRequest(io, state.pool, token, result);
    if (!isReused && (result.ok || result.connected || result.connectMs !== undefined))
      state.handshakes.push(result.connectMs ?? 0);
    if (result.ok) answered(io, state, token, result, isReused);
    // The server may have closed the connection before it saw the request.
    else if (isReused && result.reason === 'connection reset') sendRequest(io, state);
    else failed(io, state, { ...result, connected: result.connected || isReused });
  },
  closed(io, state, token) {
    releaseConnection(io, state.pool, token);
    if (token === state.pool.reused) sendRequest(io, state);
  },
  woke: sendRequest,
};

const OPTIONS = {
  short: 'sSivILfkgN04OGV#m:H:X:d:o:w:A:e:b:u:c:F:D:',
  unsimulated: UNSIMULATED_OPTIONS,
  // A name that ends in `=` takes a value. Options without an effect here are mapped to `-N`, which has none either.
  long: {
    silent: 's',
    'show-error': 'S',
    include: 'i',
    verbose: 'v',
    head: 'I',
    location: 'L',
    fail: 'f',
    'fail-with-body': 'f',
    insecure: 'k',
    globoff: 'g',
    'no-buffer': 'N',
    'http1.0': '0',
    'http1.1': 'N',
    ipv4: '4',
    'progress-bar': '#',
    get: 'G',
    version: 'V',
    'remote-name': 'O',
    'no-progress-meter': 's',
    'retry-connrefused': 'retry-refused',
    'retry-all-errors': 'retry-all',
    compressed: 'N',
    'no-keepalive': 'N',
    'max-time=': 'm',
    'header=': 'H',
    'request=': 'X',
    'data=': 'd',
    'data-raw=': 'd',
    'data-ascii=': 'd',
    'data-binary=': 'd',
    'data-urlencode=': 'encode',
    'json=': 'json',
    'form=': 'F',
    'output=': 'o',
    'write-out=': 'w',
    'user-agent=': 'A',
    'referer=': 'e',
    'cookie=': 'b',
    'cookie-jar=': 'c',
    'user=': 'u',
    'url=': 'url',
    'retry=': 'retry',
    'retry-delay=': 'retry-delay',
    'connect-timeout=': 'connect-timeout',
    'resolve=': 'resolve',
    'cacert=': 'cacert',
    'dump-header=': 'D',
  },
};

function version(io: ClientIo): null {
  io.write('stdout', `curl ${VERSION} (x86_64-pc-linux-gnu) libcurl/${VERSION}\n`);
  io.exit(0);
  return null;
}

/** Converts the options to settings. Returns the error message if a numeric option is not a number. */
function settingsOf(io: ClientIo, options: ParsedOptions): Settings | string {
  const seconds = (name: string): number | null => {
    const text = options.value(name);
    return text === null ? null : Number(text) * 1000;
  };
  for (const name of ['m', 'connect-timeout', 'retry', 'retry-delay']) {
    if (options.has(name) && Number.isNaN(seconds(name)))
      return `curl: option ${name === 'm' ? '-' : '--'}${name}: expected a proper numerical parameter\n${HINT}`;
  }
  const headers: Record<string, string> = { 'User-Agent': `curl/${VERSION}`, Accept: '*/*' };
  const set = (name: string, value: string): void => {
    const known = [...Object.keys(headers), 'Host'].find((own) => own.toLowerCase() === name.toLowerCase()) ?? name;
    if (value === '') delete headers[known];
    else headers[known] = value;
  };
  const agent = options.value('A');
  if (agent !== null) set('User-Agent', agent);
  if (options.value('e')) set('Referer', options.value('e')!);
  if (options.value('b')?.includes('=')) set('Cookie', options.value('b')!);
  const user = options.value('u');
  if (user !== null) set('Authorization', `Basic ${encodeBase64(utf8Bytes(user))}`);
  const data = [...options.values('d').map((text) => dataOf(io, text)), ...options.values('encode').map(encoded)];
  const json = options.value('json');
  if (json !== null) {
    data.push(dataOf(io, json));
    set('Content-Type', 'application/json');
    set('Accept', 'application/json');
  }
  const form = options.values('F');
  const bodyParts = form.length > 0 ? form : data;
  const body = bodyParts.length > 0 ? bodyParts.join('&') : null;
  if (body !== null && json === null && !options.has('G')) set('Content-Type', 'application/x-www-form-urlencoded');
  for (const header of options.values('H')) {
    const colon = header.indexOf(':');
    if (colon > 0) set(header.slice(0, colon), header.slice(colon + 1).trim());
  }
  return {
    method: options.value('X'),
    headers,
    body,
    asQuery: options.has('G'),
    head: options.has('I'),
    include: options.has('i') || options.has('I'),
    verbose: options.has('v'),
    silent: options.has('s'),
    showError: options.has('S'),
    fail: options.has('f'),
    location: options.has('L'),
    keepsAlive: !options.has('0') && !asksToClose(headers),
    maxTimeMs: seconds('m'),
    connectMs: seconds('connect-timeout'),
    retries: Number(options.value('retry') ?? 0),
    retryDelayMs: seconds('retry-delay'),
    retryRefused: options.has('retry-refused'),
    retryAll: options.has('retry-all'),
    output: options.value('o'),
    remoteName: options.has('O'),
    writeOut: options.value('w'),
    trusted: options.has('k') ? null : options.has('cacert') ? (io.readFile(options.value('cacert')!) ?? '') : '',
    resolve: [...options.values('resolve')],
    jar: options.value('c'),
    headerFile: options.value('D'),
  };
}

/** Reads `@file` and `@-`, removing newlines. */
function dataOf(io: ClientIo, text: string): string {
  if (!text.startsWith('@')) return text;
  const given = text === '@-' ? io.stdin : (io.readFile(text.slice(1)) ?? '');
  return given.replace(/[\r\n]/g, '');
}

function encoded(text: string): string {
  const at = text.indexOf('=');
  const [name, value] = at < 0 ? ['', text] : [text.slice(0, at), text.slice(at + 1)];
  return name === '' ? encodeURIComponent(value) : `${name}=${encodeURIComponent(value)}`;
}

// ---- requests

/** The other protocols that the real curl supports. */
const OTHER_PROTOCOLS = /^(telnet|file|dict|mqtt|scp|sftp|tftp|(ftp|imap|ldap|pop3|smtp|ws)s?)$/;

/** Starts the transfer of the next URL on the command line, or exits after the last. */
function nextUrl(io: ClientIo, state: CurlState): void {
  const { settings } = state;
  state.at++;
  const text = state.urls[state.at];
  if (text === undefined) {
    if (settings.jar !== null) save(io, settings.jar, writeJar(state.cookies ?? []));
    return exit(io, state, state.code);
  }
  if (badPortOf(text) !== null)
    return transferFailed(io, state, 3, 'URL rejected: Port number was not a decimal number between 0 and 65535');
  const url = parseUrl(text.replace(/^file:\/\/\//, 'file://localhost/'));
  // Other protocols have no default port here.
  if (!url || (url.port === 0 && /^https?$/.test(url.scheme)))
    return transferFailed(io, state, 3, 'URL rejected: Malformed input to a URL function');
  if (OTHER_PROTOCOLS.test(url.scheme)) {
    io.write('stderr', `swarmscope: curl speaks only HTTP here, not ${url.scheme}. To test a port, use nc -zv.\n`);
    return exit(io, state, 1);
  }
  if (url.scheme !== 'http' && url.scheme !== 'https')
    return transferFailed(io, state, 1, `Protocol "${url.scheme}" not supported`);
  state.url = url;
  state.redirects = 0;
  state.retriesLeft = settings.retries;
  state.nextDelayMs = 1000;
  state.startedMs = io.nowMs;
  state.handshakes = [];
  const { body, asQuery } = settings;
  if (asQuery && body) state.url = { ...url, path: `${url.path}${url.path.includes('?') ? '&' : '?'}${body}` };
  // `-X` wins, then `-I`. Data makes it a POST, unless `-G` moves the data into the query.
  state.method = settings.method ?? (settings.head ? 'HEAD' : body !== null && !asQuery ? 'POST' : 'GET');
  state.body = asQuery ? '' : (body ?? '');
  sendRequest(io, state);
}

function exit(io: ClientIo, { pool }: CurlState, code: number): void {
  for (const { token } of pool.held) io.close(token);
  io.exit(code);
}

function sendRequest(io: ClientIo, state: CurlState): void {
  const { settings, url, body } = state;
  const { Host: host = url.authority, ...headers } = headersOf(state);
  if (body !== '') headers['Content-Length'] = String(body.length);
  const limits = [settings.maxTimeMs, settings.connectMs].filter((ms) => ms !== null);
  const timeoutMs = limits.length > 0 ? Math.min(...limits, NO_LIMIT_MS) : CONNECT_LIMIT_MS;
  const request: CallRequest = { protocol: 'http', method: state.method, path: url.path, host, headers, body };
  if (url.scheme === 'https') request.tls = tlsHelloOf(io, state);
  const origin = originOf(url);
  const isNeededAgain = state.urls.some((text, at) => {
    const later = at > state.at && parseUrl(text);
    return later && originOf(later) === origin;
  });
  const call = tcpCall(addressOf(state), url.port, request, timeoutMs);
  sendPooled(io, state.pool, origin, call, settings.keepsAlive && isNeededAgain);
}

function tlsHelloOf(io: ClientIo, { url, settings }: CurlState): TlsHello {
  return { serverName: url.host, trusted: settings.trusted, nowMs: io.nowMs };
}

/** Applies `--resolve` to the URL's host. */
function addressOf({ url, settings }: CurlState): string {
  const entries = settings.resolve.map((entry) => entry.split(/[:,]/));
  return entries.find(([host, port]) => [url.host, '*'].includes(host!) && Number(port) === url.port)?.[2] ?? url.host;
}

/** Cookies belong to the name in the `Host` header. */
function cookieHost({ url, settings }: CurlState): string {
  return settings.headers.Host?.split(':')[0] ?? url.host;
}

function headersOf(state: CurlState): Record<string, string> {
  const { headers } = state.settings;
  const stored = cookiesFor(state.cookies ?? [], cookieHost(state), state.url);
  if (stored.length === 0) return { ...headers };
  return { ...headers, Cookie: [...stored, ...(headers.Cookie ? [headers.Cookie] : [])].join('; ') };
}

function save(io: ClientIo, name: string, text: string): void {
  if (name === '-') io.write('stdout', text);
  else if (name !== '/dev/null') io.writeFile(name, text);
}

// ---- results

/** Handles a response: checks the certificate, keeps cookies, and then retries, fails, redirects or prints it. */
function answered(io: ClientIo, state: CurlState, token: string, result: AnsweredCall, isReused: boolean): void {
  const { settings, url } = state;
  const { status, body } = result.response;
  // Only a container's certificate (`servedBy`) is checked. Servers on the internet are always trusted.
  const checksCertificate = url.scheme === 'https' && result.servedBy && !isReused;
  const tlsFailure = checksCertificate ? tlsError(tlsHelloOf(io, state), result.response) : null;
  if (tlsFailure) {
    releaseConnection(io, state.pool, token);
    writeOut(io, state, null, tlsFailure.code, tlsFailure.text);
    return transferFailed(io, state, tlsFailure.code, tlsFailure.text);
  }
  // A daemon's port accepts the connection and sends nothing.
  if (status === 0 && body === '') return transferFailed(io, state, 52, 'Empty reply from server');
  if (result.response.fact) io.report?.(result.response.fact);
  if (settings.verbose) trace(io, state, result, isReused);
  const setCookie = headerOf(result.response.headers, 'set-cookie');
  if (state.cookies && setCookie) state.cookies = withSetCookie(state.cookies, cookieHost(state), setCookie);
  if (settings.headerFile !== null) save(io, settings.headerFile, headText(result));
  const location = headerOf(result.response.headers, 'location');
  const isRedirect = settings.location && status >= 300 && status < 400 && location !== undefined;
  if (RETRIED_STATUSES.has(status) && retry(io, state, 'HTTP error')) return;
  if (settings.include) output(io, settings, headText(result), 'head');
  if (settings.fail && status >= 400 && !isRedirect) {
    writeOut(io, state, result, 22);
    return transferFailed(io, state, 22, `The requested URL returned error: ${status}`);
  }
  if (isRedirect) {
    const target = parseUrl(follow(url, location));
    if (++state.redirects > MAX_REDIRECTS || !target)
      return transferFailed(io, state, 47, `Maximum (${MAX_REDIRECTS}) redirects followed`);
    // After 301, 302 or 303, a POST is repeated as a GET. 307 and 308 keep the method.
    if (status <= 303 && state.method === 'POST') {
      state.method = 'GET';
      state.body = '';
    }
    state.url = target;
    return sendRequest(io, state);
  }
  const shown = settings.head ? '' : body;
  if (!settings.silent && (settings.output !== null || settings.remoteName || !io.isTerminal))
    printProgressMeter(io, shown.length);
  output(io, settings, shown, 'body', url);
  writeOut(io, state, result, 0);
  nextUrl(io, state);
}

/** Statuses that `--retry` retries. */
const RETRIED_STATUSES = new Set([408, 429, 500, 502, 503, 504]);

/** Writes to the file of `-o` or `-O`, or else to stdout. With `-i`, the body is appended to the head in that file. */
function output(io: ClientIo, settings: Settings, text: string, part: 'head' | 'body', url?: Url): void {
  const name =
    settings.output ?? (settings.remoteName && url ? (url.path.split('?')[0]!.split('/').at(-1) ?? '') : null);
  const isAppended = name && name !== '-' && part === 'body' && settings.include;
  save(io, name || '-', isAppended ? (io.readFile(name) ?? '') + text : text);
}

function headText({ response }: AnsweredCall): string {
  const lines = [`HTTP/1.1 ${statusText(response.status)}`, ...headerLines(response.headers), '', ''];
  return lines.join('\r\n');
}

function headerLines(headers: Readonly<Record<string, string>>): string[] {
  return Object.entries(headers).flatMap(([name, values]) => values.split('\n').map((value) => `${name}: ${value}`));
}

function connectLines({ url, settings }: CurlState, { response, remote, tried }: AnsweredCall): string[] {
  const lines: string[] = [];
  if (!isIpv4(url.host)) {
    lines.push(`* Host ${url.host}:${url.port} was resolved.`);
    const addresses = [...(tried ?? []).map(({ address }) => address), remote.address].join(', ');
    lines.push(`* IPv6: ${url.host === 'localhost' ? '::1' : '(none)'}`, `* IPv4: ${addresses}`);
  }
  lines.push(...triedLines(tried, url.port));
  lines.push(`*   Trying ${remote.address}:${remote.port}...`);
  lines.push(`* Connected to ${url.host} (${remote.address}) port ${remote.port}`);
  lines.push(...certificateLines(response.certificate ?? '', settings.trusted !== null));
  return lines;
}

function trace(io: ClientIo, state: CurlState, result: AnsweredCall, isReused: boolean): void {
  const { url } = state;
  const { response } = result;
  const lines = isReused ? [`* Re-using existing connection with host ${url.host}`] : connectLines(state, result);
  const { Host: host = url.authority, ...headers } = headersOf(state);
  if (state.body !== '') headers['Content-Length'] = String(state.body.length);
  lines.push(`> ${state.method} ${url.path} HTTP/1.1`, `> Host: ${host}`);
  lines.push(...headerLines(headers).map((line) => `> ${line}`), '> ');
  lines.push(
    `< HTTP/1.1 ${statusText(response.status)}`,
    ...headerLines(response.headers).map((line) => `< ${line}`),
    '< ',
  );
  io.write('stderr', lines.map((line) => `${line}\n`).join(''));
  io.write('stderr', `* Connection #0 to host ${url.host} left intact\n`);
}

/** Prints the progress meter, for a transfer whose output does not go to the terminal. */
function printProgressMeter(io: ClientIo, size: number): void {
  const total = String(size).padStart(5);
  io.write(
    'stderr',
    `${METER_HEAD}100 ${total}  100 ${total}    0     0   ${size > 9999 ? `${Math.round(size / 1024)}k` : String(size)}      0 --:--:-- --:--:-- --:--:-- ${total}\n`,
  );
}

const METER_HEAD =
  '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n                                 Dload  Upload   Total   Spent    Left  Speed\n';

function failed(io: ClientIo, state: CurlState, result: FailedCall): void {
  const { url, settings } = state;
  const { code, text } = reasonOf(state, result);
  if (settings.verbose) traceFailure(io, state, result, text);
  // curl's codes: 28 is a timeout, 6 an unknown host, and 7 a failed connection.
  const transient = code === 28 || code === 6 || (code === 7 && settings.retryRefused) || settings.retryAll;
  if (transient && retry(io, state, code === 28 ? 'timeout' : code === 7 ? 'connection refused' : `(${code})`)) return;
  if (!settings.silent && !io.isTerminal && url.host !== '') io.write('stderr', `${METER_HEAD}${EMPTY_METER_ROW}`);
  writeOut(io, state, null, code, text);
  transferFailed(io, state, code, text);
}

const EMPTY_METER_ROW = '  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0\n';

/** Returns curl's exit code and message for a failed connection. */
function reasonOf(
  { url, settings }: CurlState,
  { reason, connected, tookMs }: FailedCall,
): { code: number; text: string } {
  const ms = Math.round(tookMs);
  const connectFailed = `Failed to connect to ${url.host} port ${url.port} after ${ms} ms`;
  switch (reason) {
    case 'name not found':
      return { code: 6, text: `Could not resolve host: ${url.host}` };
    case 'connection refused':
    case 'host unreachable':
    case 'network unreachable':
      return { code: 7, text: `${connectFailed}: Couldn't connect to server` };
    case 'connection reset':
      return connected
        ? { code: 56, text: 'Recv failure: Connection reset by peer' }
        : { code: 52, text: 'Empty reply from server' };
    case 'timed out':
      if (connected) return { code: 28, text: `Operation timed out after ${ms} milliseconds with 0 bytes received` };
      if (settings.maxTimeMs === null && settings.connectMs === null)
        return { code: 28, text: `${connectFailed}: Couldn't connect to server` };
      return settings.connectMs !== null && (settings.maxTimeMs === null || settings.connectMs < settings.maxTimeMs)
        ? { code: 28, text: `Failed to connect to ${url.host} port ${url.port} after ${ms} ms: Timeout was reached` }
        : { code: 28, text: `Connection timed out after ${ms} milliseconds` };
  }
}

function traceFailure(io: ClientIo, { url }: CurlState, { reason, remote, tried }: FailedCall, text: string): void {
  const lines = triedLines(tried, url.port);
  if (remote) lines.push(`*   Trying ${remote.address}:${remote.port}...`);
  if (reason === 'connection refused' && remote)
    lines.push(`* connect to ${remote.address} port ${remote.port} failed: Connection refused`);
  lines.push(`* ${text}`, '* Closing connection');
  io.write('stderr', lines.map((line) => `${line}\n`).join(''));
}

/** Returns the `-v` lines for the addresses of the name that failed before the last one was tried. */
function triedLines(tried: CallResult['tried'], port: number): string[] {
  return (tried ?? []).flatMap(({ address, reason, tookMs }) => [
    `*   Trying ${address}:${port}...`,
    reason === 'timed out'
      ? `* ipv4 connect timeout after ${tookMs}ms, move on!`
      : `* connect to ${address} port ${port} failed: ${FAILURE_TEXTS[reason]}`,
  ]);
}

/** Retries after a delay, if attempts remain. */
function retry(io: ClientIo, state: CurlState, problem: string): boolean {
  const { settings } = state;
  if (state.retriesLeft <= 0) return false;
  const delayMs = settings.retryDelayMs ?? state.nextDelayMs;
  if (!settings.silent || settings.showError) {
    const seconds = Math.round(delayMs / 1000);
    io.write(
      'stderr',
      `Warning: Problem: ${problem}. Will retry in ${seconds} second${seconds === 1 ? '' : 's'}. ${state.retriesLeft} ${state.retriesLeft === 1 ? 'retry' : 'retries'} left.\n`,
    );
  }
  state.retriesLeft--;
  state.nextDelayMs = Math.min(state.nextDelayMs * 2, 600_000);
  io.wait(delayMs, `retry-${state.retriesLeft}`);
  return true;
}

function transferFailed(io: ClientIo, state: CurlState, code: number, text: string): void {
  const { silent, showError } = state.settings;
  if (!silent || showError) io.write('stderr', `curl: (${code}) ${text}\n`);
  state.code = code;
  nextUrl(io, state);
}

/** Prints the format of `-w`, with its variables filled in. */
function writeOut(io: ClientIo, state: CurlState, result: AnsweredCall | null, code: number, problem = ''): void {
  const { writeOut: format } = state.settings;
  if (format === null) return;
  const { url } = state;
  const totalMs = io.nowMs - state.startedMs;
  const values: Readonly<Record<string, string>> = {
    http_code: String(result?.response.status ?? 0).padStart(3, '0'),
    response_code: String(result?.response.status ?? 0).padStart(3, '0'),
    time_total: (totalMs / 1000).toFixed(6),
    time_connect: (state.handshakes.reduce((sum, ms) => sum + ms, 0) / 1000).toFixed(6),
    num_connects: String(state.handshakes.length),
    size_download: String(result?.response.body.length ?? 0),
    remote_ip: result?.remote.address ?? '',
    remote_port: String(result?.remote.port ?? 0),
    local_ip: result?.local.address ?? '',
    local_port: String(result?.local.port ?? 0),
    url: state.urls[state.at] ?? '',
    url_effective: `${url.scheme}://${url.authority}${url.path}`,
    num_redirects: String(state.redirects),
    num_retries: String(state.settings.retries - state.retriesLeft),
    content_type: result ? (headerOf(result.response.headers, 'content-type') ?? '') : '',
    method: state.method,
    scheme: url.scheme.toUpperCase(),
    exitcode: String(code),
    errormsg: problem,
  };
  const text = format
    .replace(/\\n/g, '\n')
    .replace(/\\t/g, '\t')
    .replace(/\\r/g, '\r')
    .replace(/%\{(\w+)\}/g, (whole, name: string) => {
      if (Object.hasOwn(values, name)) return values[name]!;
      noteIgnored(io, `curl's variable ${whole}`);
      return '';
    });
  io.write('stdout', text);
}
