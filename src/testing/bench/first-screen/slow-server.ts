/**
 * Serves a built page with gzip over one slow line that all requests share. The limit is in the server, because the
 * browser's own throttling is set per target, and a worker is a target of its own.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, relative, sep } from 'node:path';
import { gzipSync } from 'node:zlib';

export interface Line {
  bitsPerSecond: number;
  /** Each request waits this long for its first byte. */
  roundTripMs: number;
}

export const FAST_LINE: Line = { bitsPerSecond: 1e9, roundTripMs: 0 };

/** A piece of a file that has gone out. */
export interface Packet {
  file: string;
  bytes: number;
  /** Unix time in milliseconds. */
  at: number;
}

export interface SlowServer {
  address: string;
  /** Returns the packets since the last call, and drops the downloads that are still under way. */
  takePackets(): Packet[];
  close(): void;
}

interface Download {
  file: string;
  rest: Buffer;
  response: ServerResponse;
}

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

const PACKET_BYTES = 4096;
const TICK_MS = 4;

export async function serveSlowly(folder: string, { bitsPerSecond, roundTripMs }: Line): Promise<SlowServer> {
  const files = compressedFiles(folder);
  const downloads: Download[] = [];
  const packets: Packet[] = [];
  /** When the line has carried everything that was sent so far. */
  let freeAt = 0;
  const timer = setInterval(() => {
    // The downloads take turns. A late tick catches up, but an idle line saves nothing for later.
    while (downloads.length > 0 && freeAt <= Date.now()) {
      const download = downloads.shift()!;
      const piece = download.rest.subarray(0, PACKET_BYTES);
      download.rest = download.rest.subarray(PACKET_BYTES);
      download.response.write(piece);
      if (download.rest.length > 0) downloads.push(download);
      else download.response.end();
      packets.push({ file: download.file, bytes: piece.length, at: Date.now() });
      freeAt += (8000 * piece.length) / bitsPerSecond;
    }
  }, TICK_MS);
  const server = createServer((request, response) => {
    const file = new URL(request.url!, 'http://localhost').pathname.slice(1) || 'index.html';
    const body = files.get(file);
    if (!body) return void response.writeHead(404).end();
    setTimeout(() => {
      response.writeHead(200, {
        'content-type': CONTENT_TYPES[extname(file)] ?? 'text/plain',
        'content-encoding': 'gzip',
        'content-length': body.length,
        // GitHub Pages sends the same.
        'cache-control': 'max-age=600',
      });
      if (downloads.length === 0) freeAt = Math.max(freeAt, Date.now());
      downloads.push({ file, rest: body, response });
    }, roundTripMs);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    takePackets() {
      downloads.length = 0;
      return packets.splice(0);
    },
    close() {
      clearInterval(timer);
      server.closeAllConnections();
      server.close();
    },
  };
}

/** Compresses every file in advance, so that it costs no time during a visit. */
function compressedFiles(folder: string): Map<string, Buffer> {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return new Map(
    paths.map((path) => [relative(folder, path).replaceAll(sep, '/'), gzipSync(readFileSync(path), { level: 9 })]),
  );
}
