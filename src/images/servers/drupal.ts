/**
 * Drupal, before and after installation. The installer proceeds only once it reaches a database. Its settings are
 * stored in `sites`, so unless that is a volume, the next container starts over.
 */

import * as v from 'valibot';
import { seconds } from '../../engine/kernel/time.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { foreignData, readData, writeData } from './data-file.ts';
import { sqlAnswerOf, sqlRequest } from './database.ts';
import { endsOnSignal, formFields, html, imageParts, page, pathOf, served, withoutBody } from './http-server.ts';

const SITE = v.object({ database: v.object({ host: v.string(), name: v.string() }), name: v.string() });

interface DrupalState {
  pending: Record<string, { connection: number; fields: Record<string, string> }>;
  next: number;
}

const SITE_FILE = '/var/www/html/sites/default/swarmscope.json';
const INSTALLER = '/core/install.php';
const PORTS: Readonly<Record<string, number>> = { pgsql: 5432, mysql: 3306 };

export const drupal: Program<DrupalState> = {
  name: 'drupal',
  start(context) {
    context.log('stderr', 'AH00163: Apache/2.4.38 (Debian) PHP/7.3 configured -- resuming normal operations');
    context.sockets.listen(80);
    return { pending: {}, next: 1 };
  },
  request(context, state, incoming) {
    const { connection, request } = incoming;
    const site = readData(context, SITE_FILE, SITE);
    const path = pathOf(incoming);
    const answer = (response: AppResponse): void =>
      context.sockets.respond(connection, withoutBody(incoming, served(context, 'Apache/2.4.38 (Debian)', response)));
    if (site === 'foreign') return answer(html(500, foreignData(SITE_FILE)));
    if (site) return answer(path === INSTALLER ? redirect('/') : html(200, homePage(context, site)));
    if (path !== INSTALLER) return answer(redirect(INSTALLER));
    if (request.method !== 'POST') return answer(html(200, installerPage(context, {}, null)));
    const fields = formFields(request.body);
    const token = String(state.next++);
    state.pending[token] = { connection, fields };
    const port = Number(fields.port || (ownValue(PORTS, fields.driver ?? 'pgsql') ?? 5432));
    const query = sqlRequest(fields.username ?? '', fields.password ?? '', fields.database ?? '', 'SELECT 1');
    context.sockets.connect(token, { host: fields.host || 'localhost', port, protocol: 'tcp' }, query, {
      timeout: seconds(30),
    });
  },
  answer(context, state, token, result) {
    const waiting = state.pending[token];
    delete state.pending[token];
    if (!waiting) return;
    const { fields, connection } = waiting;
    const reply = (response: AppResponse): void =>
      context.sockets.respond(connection, served(context, 'Apache/2.4.38 (Debian)', response));
    const answer = result.ok ? sqlAnswerOf(result.response.body) : null;
    if (answer?.ok) {
      const database = { host: fields.host ?? '', name: fields.database ?? '' };
      const written = writeData(context, SITE_FILE, { database, name: fields.site_name || 'Drupal' });
      if (!written.ok) return reply(html(200, installerPage(context, fields, `${SITE_FILE}: ${written.message}`)));
      return reply(redirect('/'));
    }
    const problem = !result.ok
      ? (PROBLEMS[result.reason] ?? result.reason)
      : answer && !answer.ok
        ? `${answer.severity}: ${answer.message}`
        : 'the server does not speak this protocol';
    reply(html(200, installerPage(context, fields, problem)));
  },
  signal: endsOnSignal,
};

/** The database driver's error messages. */
const PROBLEMS: Readonly<Record<string, string>> = {
  'name not found': 'could not translate host name to address: Name or service not known',
  'connection refused': 'Connection refused',
  'timed out': 'Connection timed out',
  'host unreachable': 'No route to host',
};

function redirect(path: string): AppResponse {
  return httpResponse(302, '', { Location: path });
}

function version(context: ProgramContext): string {
  return /^\d+(\.\d+)*/.exec(imageParts(context).tag)?.[0] ?? '8.9.20';
}

function installerPage(
  context: ProgramContext,
  fields: Readonly<Record<string, string>>,
  problem: string | null,
): string {
  const value = (name: string, otherwise: string): string => escapeHtml(fields[name] ?? otherwise);
  const input = (name: string, label: string, otherwise: string, type = 'text'): string =>
    `<label>${label} <input type="${type}" name="${name}" value="${type === 'password' ? '' : value(name, otherwise)}"></label>`;
  const driver = fields.driver ?? 'pgsql';
  const option = (name: string, label: string): string =>
    `<label><input type="radio" name="driver" value="${name}"${driver === name ? ' checked' : ''}> ${label}</label>`;
  return page('Set up database | Drupal', [
    `<h1>Drupal <small>${version(context)}</small></h1>`,
    '<h2>Database configuration</h2>',
    ...(problem === null
      ? []
      : [`<p class="error">Failed to connect to your database server: ${escapeHtml(problem)}</p>`]),
    `<form method="POST" action="${INSTALLER}">`,
    option('mysql', 'MySQL'),
    option('pgsql', 'PostgreSQL'),
    input('site_name', 'Site name', 'Drupal'),
    input('database', 'Database name', 'postgres'),
    input('username', 'Database username', 'postgres'),
    input('password', 'Database password', '', 'password'),
    input('host', 'Host', 'localhost'),
    input('port', 'Port number', ''),
    '<button type="submit">Save and continue</button>',
    '</form>',
    `<footer>container ${context.hostname}</footer>`,
  ]);
}

function homePage(context: ProgramContext, { name, database }: v.InferOutput<typeof SITE>): string {
  return `<!DOCTYPE html>\n<html>\n<head><title>Welcome to ${escapeHtml(name)} | ${escapeHtml(name)}</title></head>\n<body>\n<h1>Welcome to ${escapeHtml(name)}</h1>\n<p>No front page content has been created yet.</p>\n<footer>container ${context.hostname}, database ${escapeHtml(`${database.name} on ${database.host}`)}</footer>\n</body>\n</html>\n`;
}
