/** Busybox's `httpd`, which serves a directory. Source: `busybox: networking/httpd.c`. */

import type { Image } from '../../engine/runtime/container.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { decoded } from '../../lib/percent-decoded.ts';
import { parseOptions } from '../../lib/text/getopt.ts';
import { baseName, imageLists } from '../catalogue/image-tools.ts';
import { metadataOfImage } from '../catalogue/metadata.ts';
import { listenAt } from '../servers/bind-address.ts';
import { html, pathOf, sendResponse } from '../servers/http-server.ts';
import { typeOf } from '../servers/web.ts';
import { noteIgnored } from './command.ts';

/** Returns true if a command line starts busybox's `httpd`, and not Apache's. */
export function isBusyboxHttpd(image: Image, [path = '', ...args]: readonly string[]): boolean {
  if (baseName(path) !== 'httpd') return false;
  if (args.some((word) => /^-[fv]*p/.test(word))) return true;
  const isApache = metadataOfImage(image)?.program === 'httpd' || args.some((word) => /^-[DkX]|\.conf$/.test(word));
  return !isApache && imageLists(image, 'ash');
}

/** Simplified: it reads no configuration and runs no CGI script. */
export const busyboxHttpd: Program<{ root: string; isVerbose: boolean }> = {
  name: 'busybox-httpd',
  start(context, [, ...args]) {
    const { files } = context;
    const spec = { short: 'fvp:h:', unsimulated: '-c= -u= -r= -m= -e= -d=' };
    const parsed = parseOptions('httpd', args, spec, {
      note: (line) => context.write('stderr', line),
      anyOption: true,
    });
    const options = parsed.ok ? parsed.options : null;
    const [home, address] = [options?.value('h') ?? '.', options?.value('p') ?? '80'];
    const port = Number(/(?:^|:)(\d+)$/.exec(address)?.[1]);
    const fail = (message: string): void => {
      context.log('stderr', `httpd: ${message}`);
      context.exit(1);
    };
    if (!parsed.ok) fail(parsed.error.message);
    else if (!files.isFolder(home)) fail(`can't change directory to '${home}': No such file or directory`);
    else if (!(port <= 65_535)) fail(`bad address '${address}'`);
    else listenAt(context, port, address);
    for (const path of ['/etc/httpd.conf', `${home}/cgi-bin`]) if (!files.isFree(path)) noteIgnored(context, path);
    return { root: files.resolve(home), isVerbose: options?.has('v') ?? false };
  },
  request(context, { root, isVerbose }, incoming) {
    const response = responseTo(context, root, incoming);
    const { address, port } = incoming.peer;
    if (isVerbose) context.log('stderr', `[::ffff:${address}]:${port}: response:${response.status}`);
    sendResponse(context, incoming, response);
  },
  // It has no handler for SIGTERM, so as PID 1 it outlasts `docker stop`.
  signal(context, _state, signal) {
    if (signal === 'INT') context.exit(130);
    return signal === 'INT';
  },
};

function responseTo({ files }: ProgramContext, root: string, incoming: IncomingRequest): AppResponse {
  if (!/^(GET|HEAD)$/.test(incoming.request.method)) return errorPage(501, 'Not Implemented');
  const path = decoded(pathOf(incoming));
  // The path is normalized first, so that `..` cannot leave the root.
  const file = `${root}${files.resolve(`/${path}`)}${path.endsWith('/') ? '/index.html' : ''}`;
  if (files.isKnownFolder(file)) return httpResponse(302, '', { Location: `${pathOf(incoming)}/` });
  const text = files.read(file);
  if (text === null) return errorPage(404, 'Not Found');
  return httpResponse(200, text, { 'Content-Type': typeOf(file.slice(file.lastIndexOf('.') + 1)) });
}

function errorPage(status: number, reason: string): AppResponse {
  const title = `${status} ${reason}`;
  return html(status, `<HTML><HEAD><TITLE>${title}</TITLE></HEAD>\n<BODY><H1>${title}</H1>\n</BODY></HTML>\n`);
}
