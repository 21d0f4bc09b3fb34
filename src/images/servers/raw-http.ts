/** Converts between the simulation's messages and their text on the wire, for programs that read and write sockets themselves. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { type AppRequest, type AppResponse, textResponse } from '../../engine/runtime/sockets.ts';
import { textOf } from '../../lib/bytes.ts';
import { REASONS } from '../../lib/clients/http.ts';
import { headerOf } from '../../lib/header-of.ts';
import { byteLength } from '../../lib/text/bytes.ts';

const headersIn = (head: string): Record<string, string> =>
  Object.fromEntries([...head.matchAll(/^([^:\n]+):\s*(.*)$/gm)].map(([, name, value]) => [name, value]));

/** Returns the bytes that the client sent. */
export function receivedText({ protocol, method, path, host, headers, body, bytes }: AppRequest): string {
  if (bytes !== undefined) return textOf(bytes);
  if (protocol === 'text') return body === '' ? '' : `${body}\n`;
  const lines = Object.entries({ Host: host, ...headers }).map(([name, value]) => `${name}: ${value}`);
  return [`${method} ${path} HTTP/1.1`, ...lines, '', body].join('\r\n');
}

/** Sends the reply, which an HTTP client reads as a response if it has a status line. */
export function sendReply(
  context: ProgramContext,
  connection: number,
  protocol: AppRequest['protocol'],
  reply: string,
): void {
  context.sockets.respond(connection, (protocol === 'http' && parseResponse(reply)) || textResponse(reply));
}

function parseResponse(text: string): AppResponse | null {
  const [, status, head = '', body = ''] =
    /^HTTP\/\d\.\d (\d{3})[^\n]*\n((?:[^\r\n]+\r?\n)*)\r?\n?(.*)$/s.exec(text) ?? [];
  if (status === undefined) return null;
  return { status: Number(status), headers: headersIn(head), body };
}

/** Returns null unless the text is an HTTP request with all its headers. */
export function parseRequest(text: string): AppRequest | null {
  const [, method, path = '', head = '', body = ''] =
    /^([A-Z]+) (\S+) HTTP\/1\.[01]\r?\n((?:[^\r\n]+\r?\n)*)\r?\n(.*)$/s.exec(text) ?? [];
  if (method === undefined) return null;
  const headers = headersIn(head);
  return { protocol: 'http', method, path, host: headerOf(headers, 'Host') ?? '', headers, body };
}

/** Returns what a client reads of a response after which the server closes the connection. */
export function responseText({ status, headers, body }: AppResponse): string {
  if (status === 0) return body;
  const kept = Object.entries(headers).filter(
    ([name]) => !/^(connection|keep-alive|content-length|transfer-encoding)$/i.test(name),
  );
  const lines = kept.flatMap(([name, values]) => values.split('\n').map((value) => `${name}: ${value}`));
  const ending = [`Content-Length: ${byteLength(body)}`, 'Connection: close', '', body];
  return [`HTTP/1.1 ${status} ${REASONS[status] ?? ''}`, ...lines, ...ending].join('\r\n');
}
