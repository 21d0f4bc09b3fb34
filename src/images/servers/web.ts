/** Web servers: nginx, httpd, whoami and elasticsearch. */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { hash64 } from '../../engine/runtime/registry.ts';
import { type AppResponse, httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { statusText } from '../../lib/clients/http.ts';
import { decoded } from '../../lib/percent-decoded.ts';
import { HTTPD_PAGES, NGINX_PAGES } from '../catalogue/image-files.ts';
import {
  answering,
  formatDate,
  httpDate,
  imageParts,
  imageVersion,
  json,
  logDate,
  pathOf,
  served,
  variable,
} from './http-server.ts';

// ---- nginx

/** `nginx/1.27.4` */
export function nginxVersion(context: ProgramContext): string {
  return `nginx/${imageVersion(context, '1.27.4')}`;
}

/** nginx with the image's own configuration. `proxies/nginx` handles any other. */
export const nginx = answering(
  'nginx',
  (context) => {
    context.log('stdout', '/docker-entrypoint.sh: Configuration complete; ready for start up');
    context.log('stderr', `${logTime(context)} [notice] 1#1: ${nginxVersion(context)}`);
    context.log('stderr', `${logTime(context)} [notice] 1#1: start worker processes`);
    context.sockets.listen(80);
  },
  (context, incoming) => {
    const server = nginxVersion(context);
    const found = fileAt(context, NGINX_PAGES, pathOf(incoming));
    const { method } = incoming.request;
    // A POST is refused only once the file has been found.
    const isAllowed = method === 'GET' || method === 'HEAD' || (method === 'POST' && found.page === null);
    const { status, page, type } = isAllowed ? found : { status: 405, page: null, type: 'text/html' };
    const text = page ?? nginxError(status === 405 ? '405 Not Allowed' : statusText(status), server);
    accessLog(context, incoming, status, text.length);
    const headers = {
      'Content-Type': type,
      Connection: 'keep-alive',
      ...(status === 200 && { 'Accept-Ranges': 'bytes' }),
    };
    return served(context, server, httpResponse(status, text, headers));
  },
);

export function nginxError(title: string, server: string): string {
  return `<html>\n<head><title>${title}</title></head>\n<body>\n<center><h1>${title}</h1></center>\n<hr><center>${server}</center>\n</body>\n</html>\n`;
}

/** Looks up a path below the document root. `page` is null if it is missing or a directory without an index. */
function fileAt(
  { files }: ProgramContext,
  root: string,
  path: string,
): { status: number; page: string | null; type: string } {
  const full = files.resolve(`${root}${decoded(path)}`);
  const isInside = full === root || full.startsWith(`${root}/`);
  const isFolder = isInside && files.isFolder(full);
  const page = isInside ? files.read(isFolder ? `${full}/index.html` : full) : null;
  const [, ending = 'html'] = /\.(\w+)$/.exec(full) ?? [];
  return {
    status: page !== null ? 200 : isFolder ? 403 : 404,
    page,
    type: page === null ? 'text/html' : typeOf(ending),
  };
}

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css',
  html: 'text/html',
  js: 'application/javascript',
  json: 'application/json',
  svg: 'image/svg+xml',
  txt: 'text/plain',
  xml: 'text/xml',
};

export function typeOf(ending: string): string {
  return Object.hasOwn(TYPES, ending) ? TYPES[ending]! : 'application/octet-stream';
}

function accessLog(context: ProgramContext, { request, peer }: IncomingRequest, status: number, size: number): void {
  const agent = request.headers['User-Agent'] ?? '-';
  context.log(
    'stdout',
    `${peer.address} - - [${logDate(context.now)}] "${request.method} ${request.path} HTTP/1.1" ${status} ${size} "-" "${agent}" "-"`,
  );
}

/** `2026/01/01 00:00:00` */
export function logTime(context: ProgramContext): string {
  return formatDate(context.now, '%Y/%m/%d %T');
}

// ---- httpd

const apacheVersion = (context: ProgramContext): string => `Apache/${imageVersion(context, '2.4.65')} (Unix)`;

export const httpd = answering(
  'httpd',
  (context, argv) => {
    if (argv[1] === '-t' || argv[1] === '-v') {
      context.log('stderr', argv[1] === '-t' ? 'Syntax OK' : `Server version: ${apacheVersion(context)}`);
      return context.exit(0);
    }
    context.log(
      'stderr',
      `AH00558: httpd: Could not reliably determine the server's fully qualified domain name, using ${context.hostname}`,
    );
    context.log('stderr', `${apacheVersion(context)} configured -- resuming normal operations`);
    context.sockets.listen(80);
  },
  (context, incoming) => {
    const { status, page, type } = fileAt(context, HTTPD_PAGES, pathOf(incoming));
    const title = status === 403 ? 'Forbidden' : 'Not Found';
    const text =
      page ??
      `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n</body></html>\n`;
    accessLog(context, incoming, status, text.length);
    return served(context, apacheVersion(context), httpResponse(status, text, { 'Content-Type': type }));
  },
);

// ---- traefik/whoami

/** The response format follows `traefik/whoami: app.go`. */
export const whoami = answering(
  'whoami',
  (context, argv) => {
    const port = Number(/ --?port[ =](\d+)/.exec(argv.join(' '))?.[1] ?? variable(context, 'WHOAMI_PORT_NUMBER') ?? 80);
    context.log('stdout', `Starting up on port ${port}`);
    context.sockets.listen(port);
  },
  (context, incoming) => {
    const { request, peer } = incoming;
    const addresses = ['127.0.0.1', '::1', ...context.network.interfaces.map(({ address }) => address.split('/')[0]!)];
    const name = /--?name[ =](\S+)/.exec(context.config.command.join(' '))?.[1] ?? variable(context, 'WHOAMI_NAME');
    const path = pathOf(incoming);
    if (/^\/(bench|data|echo)$/.test(path) || (path === '/health' && request.method === 'POST'))
      return httpResponse(501, `swarmscope: ${request.method} ${path} of whoami is not simulated.\n`);
    if (path === '/health') return dated(context, httpResponse(200, '', {}));
    if (path === '/api') {
      const { headers, method, path: url, host } = request;
      const listed = Object.fromEntries(Object.entries(headers).map(([key, value]) => [key, [value]]));
      return dated(
        context,
        json(200, {
          hostname: context.hostname,
          ip: addresses,
          headers: listed,
          url,
          host,
          method,
          name,
          remoteAddr: `${peer.address}:${peer.port}`,
        }),
      );
    }
    const lines = [
      ...(name ? [`Name: ${name}`] : []),
      `Hostname: ${context.hostname}`,
      ...addresses.map((address) => `IP: ${address}`),
      `RemoteAddr: ${peer.address}:${peer.port}`,
      `${request.method} ${request.path} HTTP/1.1`,
      `Host: ${request.host}`,
      ...Object.entries(request.headers)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, value]) => `${key}: ${value}`),
      '',
      ...(/[?&]wait=/.test(request.path) ? ['swarmscope: the wait parameter is not simulated.'] : []),
      '',
    ];
    return dated(context, httpResponse(200, lines.join('\n')));
  },
);

/** Go's HTTP server sends no `Server` header. */
function dated(context: ProgramContext, response: AppResponse): AppResponse {
  return {
    ...response,
    headers: { Date: httpDate(context.now), 'Content-Length': String(response.body.length), ...response.headers },
  };
}

// ---- elasticsearch

/** Some of the comic book characters that elasticsearch 1 and 2 named their nodes after. */
const HEROES =
  'Abomination|Agent Zero|Apocalypse|Archangel|Baron Mordo|Beast|Bishop|Black Bolt|Black Knight|Blade|Blob|Box|Bullseye|Cable|Cannonball|Captain Britain|Carnage|Cloak|Colossus|Copycat|Crossbones|Crystal|Cyclops|Dagger|Daredevil|Darkhawk|Dazzler|Deadpool|Death Adder|Destiny|Doctor Strange|Domino|Doorman|Drax|Ego|Electro|Elektra|Falcon|Firebird|Firestar|Forge|Galactus|Gambit|Gamora|Ghost Rider|Goliath|Gorgon|Groot|Havok|Hawkeye|Hellcat|Hercules|Human Torch|Hyperion|Iceman|Iron Fist|Jack Flag|Jubilee|Juggernaut|Karma|Karnak|Kingpin|Kraven|Living Lightning|Lockjaw|Longshot|Luke Cage|Madrox|Magik|Magneto|Mandarin|Medusa|Mister Sinister|Mockingbird|Moonstar|Morbius|Multiple Man|Mystique|Namorita|Nightcrawler|Northstar|Nova|Omega Red|Polaris|Power Princess|Psylocke|Puck|Pyro|Quasar|Quicksilver|Rage|Rhino|Rogue|Sabretooth|Sasquatch|Scarlet Witch|Sentry|Shadowcat|Shang-Chi|She-Hulk|Silver Sable|Siryn|Snowbird|Speedball|Spidercide|Star-Lord|Sunfire|Taskmaster|Thunderbird|Toad|Ultron|Valkyrie|Venom|Vision|Warpath|Wasp|Winter Soldier|Wolfsbane|Wonder Man|X-Man|Yellowjacket|Zaladane'.split(
    '|',
  );

/** Returns the node's name, which is stable for a container. */
function heroOf(containerId: string): string {
  return HEROES[Number.parseInt(containerId.slice(0, 8), 16) % HEROES.length]!;
}

export const elasticsearch = answering(
  'elasticsearch',
  (context) => {
    const name = nodeName(context);
    context.log(
      'stdout',
      `[INFO ][node                     ] [${name}] version[${imageVersion(context, '2.4.6')}], pid[1]`,
    );
    context.log('stdout', `[INFO ][http                     ] [${name}] publish_address {127.0.0.1:9200}`);
    context.log('stdout', `[INFO ][node                     ] [${name}] started`);
    context.sockets.listen(9200);
    context.sockets.listen(9300);
  },
  (context, incoming) => {
    const { tag } = imageParts(context);
    const number = tag === '2' || tag === 'latest' ? '2.4.6' : imageVersion(context, '2.4.6');
    if (pathOf(incoming) === '/_cluster/health')
      return json(200, { cluster_name: 'elasticsearch', status: 'green', timed_out: false, number_of_nodes: 1 });
    if (pathOf(incoming) === '/_cat/health') return httpResponse(200, 'elasticsearch green 1 1\n');
    if (pathOf(incoming) !== '/') return httpResponse(404, '{"error":"no handler found","status":404}\n', JSON_TYPE);
    const body = {
      name: nodeName(context),
      cluster_name: 'elasticsearch',
      cluster_uuid: hash64(`cluster ${context.containerId}`).slice(0, 22),
      version: {
        number,
        build_hash: '5376dca9f70f3abef96a77f4bb22720ace8240fd',
        build_timestamp: '2017-07-18T12:17:44Z',
        build_snapshot: false,
        lucene_version: '5.5.4',
      },
      tagline: 'You Know, for Search',
    };
    const text = JSON.stringify(body, null, 2).replace(/": /g, '" : ');
    return httpResponse(200, `${text}\n`, { ...JSON_TYPE, 'content-length': String(text.length + 1) });
  },
);

const JSON_TYPE = { 'content-type': 'application/json; charset=UTF-8' };

/** Since version 5 a node is called after its container. */
function nodeName(context: ProgramContext): string {
  const major = Number.parseInt(imageParts(context).tag, 10);
  return major >= 5 ? context.hostname : heroOf(context.containerId);
}
