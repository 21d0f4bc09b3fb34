/** A static host on loopback that allows caching for ten minutes, as GitHub Pages does, and the releases that a test deploys to it. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, resolve, sep } from 'node:path';

/** The folder of the build that the tests use. */
export const BUILD = resolve(process.env.SWARMSCOPE_BUILD ?? 'dist');

/** The files of a site by their paths. */
export type Release = ReadonlyMap<string, Buffer>;

export interface StaticHost {
  address: string;
  /** Replaces the whole site. */
  deploy(release: Release): void;
  close(): void;
}

export const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.webmanifest': 'application/manifest+json',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
};

/** With `dropsHtml`, it redirects `NAME.html` to `NAME`, as some hosts do. */
export async function startStaticHost({ folder = '/course/', port = 0, dropsHtml = false } = {}): Promise<StaticHost> {
  let site: Release = new Map();
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://host');
    if (dropsHtml && pathname.endsWith('.html'))
      return void response.writeHead(308, { Location: pathname.replace(/(index)?\.html$/, '') }).end();
    const name = pathname.replace(/\/$/, '/index.html').slice(folder.length);
    const path = dropsHtml && extname(name) === '' ? `${name}.html` : name;
    const file = site.get(path);
    const type = TYPES[extname(path)] ?? 'application/octet-stream';

    if (file) response.writeHead(200, { 'Content-Type': type, 'Cache-Control': 'max-age=600' }).end(file);
    else response.writeHead(404).end();
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}${folder}`,
    deploy: (release) => {
      site = release;
    },
    close: () => server.close().closeAllConnections(),
  };
}

export function readRelease(folder: string): Release {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = paths.filter((path) => statSync(join(folder, path)).isFile());
  return new Map(files.map((path) => [path.replaceAll(sep, '/'), readFileSync(join(folder, path))]));
}

/** Another release without another build: every script and style sheet gets a new name, and the page says which release it is. */
export function renamed(release: Release, name: string): Release {
  const rename = (text: string): string => text.replace(/(-[\w-]{8})\.(js|css)\b/g, `$1.${name}.$2`);
  const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64');
  // Inline scripts name files too, and the content security policy knows them by their hashes.
  const rehash = (text: string): string =>
    [...text.matchAll(/<script>(.*?)<\/script>/gs)].reduce(
      (page, [, code]) => page.replace(hashOf(code!), hashOf(rename(code!))),
      text,
    );
  const rewrite = (text: string): string =>
    rename(rehash(text))
      .replace('<html ', `<html data-release="${name}" `)
      .replace(/^(const version = '[0-9a-f]{16})'/m, `$1${name}'`);
  return new Map(
    [...release].map(([path, file]) => [
      rename(path),
      /\.(html|js)$/.test(path) ? Buffer.from(rewrite(file.toString())) : file,
    ]),
  );
}

/** The release with the service worker of version 0.1.0, which shipped with its version placeholder unfilled. */
export function withFirstWorker(release: Release): Release {
  const files = /^const files = (.*);$/m.exec(String(release.get('sw.js')))![1]!;
  const source = readFileSync(join(import.meta.dirname, '../testdata/service-worker-0.1.0.js'), 'utf8');
  return new Map([...release, ['sw.js', Buffer.from(source.replace("['FILES']", files))]]);
}
