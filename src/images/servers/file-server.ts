/** `python -m http.server`, which serves a directory. Source: `cpython: Lib/http/server.py`. */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { decoded } from '../../lib/percent-decoded.ts';
import { bindingOf } from './bind-address.ts';
import { html, logDate, pathOf, sendResponse, served } from './http-server.ts';
import { typeOf } from './web.ts';

const SERVER = 'SimpleHTTP/0.6 Python/3.13.1';
const DEFAULT_PORT = 8000;
const COMMAND = /^(?:\S*\/)?python[\d.]* (?:-\w+ )*-\w*m ?(?:http\.server|SimpleHTTPServer)(?= |$)/;
const OPTION = /(?:^| )(?:-[bdp]|--bind|--directory|--protocol)[ =]\S+/g;

/** Returns true if the command starts Python's file server. */
export function isFileServer(argv: readonly string[]): boolean {
  return COMMAND.test(argv.join(' '));
}

export const fileServer: Program<{ root: string }> = {
  name: 'file-server',
  start(context, argv) {
    const args = argv.join(' ').replace(COMMAND, '');
    const port = Number(/ (\d+)(?= |$)/.exec(args.replace(OPTION, ''))?.[1] ?? DEFAULT_PORT);
    const bound = / (?:-b|--bind)[ =](\S+)/.exec(args)?.[1];
    const binding = bindingOf(context, bound);
    const [address = '0.0.0.0'] = binding.addresses ?? [];
    context.log('stdout', `Serving HTTP on ${address} port ${port} (http://${address}:${port}/) ...`);
    context.sockets.listen(port, 'tcp', binding);
    return { root: context.files.resolve(/ (?:-d|--directory)[ =](\S+)/.exec(args)?.[1] ?? '.') };
  },
  request(context, { root }, incoming) {
    const { method, path, protocol } = incoming.request;
    const response = responseTo(context, root, incoming);
    const date = logDate(context.now).replace(/:(.*) .*/, ' $1');
    if (protocol === 'http')
      context.log('stderr', `${incoming.peer.address} - - [${date}] "${method} ${path} HTTP/1.1" ${response.status} -`);
    sendResponse(context, incoming, served(context, SERVER, response));
  },
  // Python handles only SIGINT, so as PID 1 it outlasts `docker stop`'s SIGTERM.
  signal(context, _state, signal) {
    if (signal === 'INT') context.exit(0);
    return signal === 'INT';
  },
};

function responseTo({ files }: ProgramContext, root: string, incoming: IncomingRequest): AppResponse {
  const { method } = incoming.request;
  if (method !== 'GET' && method !== 'HEAD') return errorPage(501, `Unsupported method ('${method}')`);
  const path = decoded(pathOf(incoming));
  // The path is normalized first, so that `..` cannot leave the root.
  const full = files.resolve(`${root}${files.resolve(`/${path}`)}`);
  const names = files.list(full);
  if (names && !path.endsWith('/')) return httpResponse(301, '', { Location: `${pathOf(incoming)}/` });
  const index = names?.find((name) => /^index\.html?$/.test(name));
  if (names && !index)
    return listing(
      path,
      names.map((name) => (files.isFolder(`${full}/${name}`) ? `${name}/` : name)),
    );
  const file = index ? `${full}/${index}` : full;
  const text = files.read(file);
  if (text === null) return errorPage(404, 'File not found');
  return httpResponse(200, text, { 'Content-Type': typeOf(file.slice(file.lastIndexOf('.') + 1)) });
}

function listing(path: string, names: readonly string[]): AppResponse {
  const title = `Directory listing for ${escapeHtml(path)}`;
  const items = names.map(escapeHtml).map((name) => `<li><a href="${name}">${name}</a></li>\n`);
  return html(200, page(title, `<hr>\n<ul>\n${items.join('')}</ul>\n<hr>`));
}

function errorPage(status: number, message: string): AppResponse {
  return html(status, page('Error response', `<p>Error code: ${status}</p>\n<p>Message: ${escapeHtml(message)}.</p>`));
}

function page(title: string, body: string): string {
  return `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<title>${title}</title>\n</head>\n<body>\n<h1>${title}</h1>\n${body}\n</body>\n</html>\n`;
}
