/**
 * Drupal, before and after installation. The installer proceeds only once it reaches a database. Its settings are
 * stored in `sites`, so unless that is a volume, the next container starts over. So it does if the database is empty.
 * Simplified: the site's name is its only content, and is read from the database for every page.
 */

import * as v from 'valibot';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import type { SqlResult } from '../../lib/clients/psql.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { quote } from '../sql/data.ts';
import { type Call, callingServer, type Replies, type Reply, type Step } from './calling-server.ts';
import { foreignData, readData, writeData } from './data-file.ts';
import { sqlAnswerOf, sqlRequest } from './database.ts';
import { formFields, html, imageVersion, page, pathOf, served } from './http-server.ts';

const DATABASE = v.object({
  host: v.string(),
  port: v.number(),
  name: v.string(),
  user: v.string(),
  password: v.string(),
});
const SETTINGS = v.object({ database: DATABASE });

type Database = v.InferOutput<typeof DATABASE>;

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
  handle(context, incoming, replies) {
    const step = route(context, incoming, replies);
    return 'calls' in step ? step : served(context, 'Apache/2.4.38 (Debian)', step);
  },
});

function route(context: ProgramContext, incoming: IncomingRequest, { site, db }: Replies): Step {
  const settings = readData(context, SITE_FILE, SETTINGS);
  const isInstaller = pathOf(incoming) === INSTALLER;
  if (settings === 'foreign') return html(500, foreignData(SITE_FILE));
  if (settings && !db) {
    if (!site) return { calls: [query('site', settings.database, 'SELECT site_name FROM drupal_config')] };
    const rows = rowsOf(site);
    if (typeof rows === 'string' && !/relation .* does not exist/.test(rows)) return failed(context, rows);
    const name = typeof rows === 'string' ? undefined : rows.at(-1)?.[0];
    if (name !== undefined)
      return isInstaller ? redirect('/') : html(200, homePage(context, String(name), settings.database));
  }
  if (!isInstaller) return redirect(INSTALLER);
  if (incoming.request.method !== 'POST') return html(200, installerPage(context, {}, null));
  return install(context, formFields(incoming.request.body), db);
}

function install(context: ProgramContext, fields: Readonly<Record<string, string>>, db: Reply | undefined): Step {
  const refuse = (problem: string): AppResponse => html(200, installerPage(context, fields, problem));
  const { database: name = '', username: user = '', password = '' } = fields;
  const port = Number(fields.port || (ownValue(PORTS, fields.driver ?? 'pgsql') ?? 5432));
  const database = { host: fields.host || 'localhost', port, name, user, password };
  const title = quote(fields.site_name || 'Drupal');
  const insert = `INSERT INTO drupal_config VALUES (${fields.driver === 'mysql' ? title.replaceAll('\\', '\\\\') : title})`;
  if (!db)
    return { calls: [query('db', database, `CREATE TABLE IF NOT EXISTS drupal_config (site_name TEXT); ${insert}`)] };
  const rows = rowsOf(db);
  if (typeof rows === 'string') return refuse(rows);
  const written = writeData(context, SITE_FILE, { database });
  return written.ok ? redirect('/') : refuse(`${SITE_FILE}: ${written.message}`);
}

function query(call: string, { host, port, name, user, password }: Database, sql: string): Call {
  return { name: call, host, port, request: sqlRequest(user, password, name, sql) };
}

/** Returns the rows of a reply, or what went wrong. */
function rowsOf(reply: Reply): SqlResult['rows'] | string {
  if ('failure' in reply) return PROBLEMS[reply.failure] ?? reply.failure;
  const answer = sqlAnswerOf(reply.body);
  if (!answer) return 'the server does not speak this protocol';
  return answer.ok ? answer.rows : `${answer.severity}: ${answer.message}`;
}

function failed(context: ProgramContext, problem: string): AppResponse {
  context.log('stderr', `PDOException: ${problem}`);
  return html(500, page('Error', ['<p class="error">The website encountered an unexpected error.</p>']));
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

function homePage(context: ProgramContext, name: string, database: Database): string {
  return `<!DOCTYPE html>\n<html>\n<head><title>Welcome to ${escapeHtml(name)} | ${escapeHtml(name)}</title></head>\n<body>\n<h1>Welcome to ${escapeHtml(name)}</h1>\n<p>No front page content has been created yet.</p>\n<footer>container ${context.hostname}, database ${escapeHtml(`${database.name} on ${database.host}`)}</footer>\n</body>\n</html>\n`;
}
