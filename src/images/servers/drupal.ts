/**
 * Drupal, before and after installation. The installer proceeds only once it reaches a database. Its settings are
 * stored in `sites`, so unless that is a volume, the next container starts over.
 */

import * as v from 'valibot';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { callingServer, type Reply, type Step } from './calling-server.ts';
import { foreignData, readData, writeData } from './data-file.ts';
import { sqlAnswerOf, sqlRequest } from './database.ts';
import { formFields, html, imageVersion, page, pathOf, served } from './http-server.ts';

const SITE = v.object({ database: v.object({ host: v.string(), name: v.string() }), name: v.string() });

const SITE_FILE = '/var/www/html/sites/default/swarmscope.json';
const INSTALLER = '/core/install.php';
const PORTS: Readonly<Record<string, number>> = { pgsql: 5432, mysql: 3306 };

export const drupal: Program = callingServer({
  name: 'drupal',
  timeoutSeconds: 30,
  start(context) {
    context.log('stderr', 'AH00163: Apache/2.4.38 (Debian) PHP/7.3 configured -- resuming normal operations');
    context.sockets.listen(80);
  },
  handle(context, incoming, { db }) {
    const step = db ? install(context, formFields(incoming.request.body), db) : route(context, incoming);
    return 'calls' in step ? step : served(context, 'Apache/2.4.38 (Debian)', step);
  },
});

function route(context: ProgramContext, incoming: IncomingRequest): Step {
  const site = readData(context, SITE_FILE, SITE);
  const path = pathOf(incoming);
  if (site === 'foreign') return html(500, foreignData(SITE_FILE));
  if (site) return path === INSTALLER ? redirect('/') : html(200, homePage(context, site));
  if (path !== INSTALLER) return redirect(INSTALLER);
  if (incoming.request.method !== 'POST') return html(200, installerPage(context, {}, null));
  const fields = formFields(incoming.request.body);
  const port = Number(fields.port || (ownValue(PORTS, fields.driver ?? 'pgsql') ?? 5432));
  const query = sqlRequest(fields.username ?? '', fields.password ?? '', fields.database ?? '', 'SELECT 1');
  return { calls: [{ name: 'db', host: fields.host || 'localhost', port, request: query }] };
}

function install(context: ProgramContext, fields: Readonly<Record<string, string>>, db: Reply): AppResponse {
  const refuse = (problem: string): AppResponse => html(200, installerPage(context, fields, problem));
  if ('failure' in db) return refuse(PROBLEMS[db.failure] ?? db.failure);
  const answer = sqlAnswerOf(db.body);
  if (!answer) return refuse('the server does not speak this protocol');
  if (!answer.ok) return refuse(`${answer.severity}: ${answer.message}`);
  const database = { host: fields.host ?? '', name: fields.database ?? '' };
  const written = writeData(context, SITE_FILE, { database, name: fields.site_name || 'Drupal' });
  return written.ok ? redirect('/') : refuse(`${SITE_FILE}: ${written.message}`);
}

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
    `<h1>Drupal <small>${imageVersion(context, '8.9.20')}</small></h1>`,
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
