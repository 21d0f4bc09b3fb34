/**
 * Helpers for the simulated servers: stop signals, the container's image and variables, request parsing, responses,
 * dates and HTML pages.
 */

import { namesSecret } from '../../engine/runtime/compare-login.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { parseReference } from '../../engine/runtime/registry.ts';
import { type AppResponse, httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { headerOf } from '../../lib/header-of.ts';
import { memoized } from '../../lib/memoized.ts';
import { parseJson } from '../../lib/parse-json.ts';
import { decoded } from '../../lib/percent-decoded.ts';
import { clockOf } from '../../lib/text/calendar.ts';
import { formatDate as strftime } from '../../lib/text/date-format.ts';
import type { Micros } from '../../protocol/events.ts';

/** The protocols with which a web server passes a request to an application server. */
export const GATEWAYS = ['fastcgi', 'uwsgi', 'scgi'];

/** Signals on which servers shut down gracefully. */
const STOP_SIGNALS = new Set(['TERM', 'INT', 'QUIT', 'WINCH']);

/** A `signal` handler that exits cleanly on a stop signal. */
export function endsOnSignal(context: ProgramContext, _state: unknown, signal: string): boolean {
  if (!STOP_SIGNALS.has(signal)) return false;
  context.exit(0);
  return true;
}

/** Creates a stateless server that responds at once. */
export function answering(
  name: string,
  begin: (context: ProgramContext, argv: readonly string[]) => void,
  answer: (context: ProgramContext, incoming: IncomingRequest) => AppResponse,
): Program<Record<string, never>> {
  return {
    name,
    start(context, argv) {
      begin(context, argv);
      return {};
    },
    request: (context, _state, incoming) => sendResponse(context, incoming, answer(context, incoming)),
    signal: endsOnSignal,
  };
}

/** Sends a response, without its body if the request is a HEAD. */
export function sendResponse({ sockets }: ProgramContext, incoming: IncomingRequest, response: AppResponse): void {
  sockets.respond(incoming.connection, incoming.request.method === 'HEAD' ? { ...response, body: '' } : response);
}

/** Returns a container's image without its digest, such as `traefik/whoami:v1.10`. */
export function imageName({ config }: ProgramContext): string {
  return config.image.split('@')[0]!;
}

/** Repository and tag of a container's image. */
export function imageParts({ config }: ProgramContext): Readonly<{ repository: string; tag: string }> {
  return partsOfImage(config.image);
}

/** Returns the version that the image's tag starts with, or `newest` for a tag such as `latest`. */
export function imageVersion(context: ProgramContext, newest: string): string {
  return /^\d+(\.\d+)*/.exec(imageParts(context).tag)?.[0] ?? newest;
}

const partsOfImage = memoized((image) => parseReference(image) ?? { repository: image.split('@')[0]!, tag: 'latest' });

/** Creates an HTML response. */
export function html(status: number, text: string, headers: Readonly<Record<string, string>> = {}): AppResponse {
  return httpResponse(status, text, { 'Content-Type': 'text/html; charset=utf-8', ...headers });
}

export function json(status: number, value: unknown, headers: Readonly<Record<string, string>> = {}): AppResponse {
  return httpResponse(status, `${JSON.stringify(value)}\n`, { 'Content-Type': 'application/json', ...headers });
}

const WITHOUT_KEEP_ALIVE = /^(gunicorn|Werkzeug)/;

/** Prepends the headers that every server sends. */
export function served(context: ProgramContext, server: string, response: AppResponse): AppResponse {
  const headers: Record<string, string> = { Server: server, Date: httpDate(context.now) };
  if (WITHOUT_KEEP_ALIVE.test(server)) headers.Connection = 'close';
  Object.assign(headers, response.headers);
  headers['Content-Length'] = String(response.body.length);
  return { ...response, headers };
}

/** Path without its query. */
export function pathOf({ request }: IncomingRequest): string {
  const query = request.path.indexOf('?');
  return query < 0 ? request.path : request.path.slice(0, query);
}

/** Parses a URL-encoded form. */
export function formFields(body: string): Record<string, string> {
  const fields: Record<string, string> = {};
  for (const part of body.split('&')) {
    const [name = '', value = ''] = part.replaceAll('+', ' ').split('=');
    if (name !== '') fields[decoded(name)] = decoded(value);
  }
  return fields;
}

/** Parses untrusted JSON. Returns null unless it is an object. */
export function jsonObject(text: string): Record<string, unknown> | null {
  if (!text.trimStart().startsWith('{')) return null;
  return (parseJson(text) as Record<string, unknown> | undefined) ?? null;
}

/** Returns one cookie of a request. */
export function cookieOf({ request }: IncomingRequest, name: string): string | null {
  const header = headerOf(request.headers, 'cookie') ?? '';
  const pair = header.split(/; */).find((one) => one.startsWith(`${name}=`));
  return pair?.slice(name.length + 1) ?? null;
}

/** A variable of the container's environment. */
export function variable({ config }: ProgramContext, name: string): string | undefined {
  return config.env.find((entry) => entry[name.length] === '=' && entry.startsWith(name))?.slice(name.length + 1);
}

/** Wraps a function of a process's image, host name and environment, so that it runs once and not for every request. */
export function perConfig<Result extends object>(
  compute: (context: ProgramContext) => Result,
): (context: ProgramContext) => Result {
  const results = new WeakMap<ProgramContext['config'], Result>();
  return (context) => {
    const { config } = context;
    let result = results.get(config);
    if (!result) results.set(config, (result = compute(context)));
    return result;
  };
}

/**
 * Returns a variable, or the content of the file named by `NAME_FILE`. This is how official images read secrets
 * (`docker-entrypoint.sh`, `file_env`).
 */
export function secretVariable(context: ProgramContext, name: string): string | undefined {
  const file = variable(context, `${name}_FILE`);
  const value = variable(context, name);
  if (value && namesSecret(context.config, value)) context.readsFromFile?.(name);
  return value ?? (file === undefined ? undefined : context.files.read(file)?.replace(/\n+$/, ''));
}

/** Returns the numbers of the TCP ports among entries such as `80/tcp`. */
export function tcpPorts(exposed: readonly string[] = []): number[] {
  return exposed.filter((port) => !port.endsWith('/udp')).map((port) => Number.parseInt(port, 10));
}

// ---- dates

/** Days from the Unix epoch to the start of the simulation, 2026-01-01. */
const WORLD_BEGINS_DAY = 20_454;
const DAY: Micros = 86_400e6;

/** `Thu, 01 Jan 2026 00:00:00 GMT` */
export const httpDate = dateFormatter('%a, %d %b %Y ', ' GMT');

/** `01/Jan/2026:00:00:00 +0000` */
export const logDate = dateFormatter('%d/%b/%Y:', ' +0000');

export function unixMs(now: Micros): number {
  return WORLD_BEGINS_DAY * 86_400_000 + now / 1000;
}

/** Formats like `date +FORMAT`. */
export function formatDate(now: Micros, format: string): string {
  return strftime(unixMs(now), format);
}

/** Every request needs these dates, so each day is formatted once. The time of day and `zone` follow it. */
function dateFormatter(dayFormat: string, zone: string): (now: Micros) => string {
  const dayOf = memoized((day) => formatDate(Number(day) * DAY, dayFormat));
  return (now) => dayOf(String(Math.floor(now / DAY))) + clockOf(Math.floor(now / 1e6)) + zone;
}

export function page(title: string, body: readonly string[]): string {
  const head = `<head><title>${escapeHtml(title)}</title></head>`;
  const lines = body.reduce((text, line) => `${text}${line}\n`, '');
  return `<!DOCTYPE html>\n<html>\n${head}\n<body>\n${lines}</body>\n</html>\n`;
}

export function htmlTable(rows: readonly (readonly string[])[]): string {
  const lines = rows.map((row) => `<tr>${row.map((cell) => `<td>${escapeHtml(cell)}</td>`).join('')}</tr>\n`);
  return `<table>\n${lines.join('')}</table>`;
}
