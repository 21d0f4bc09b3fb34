/**
 * WordPress. Every page queries the database, whose name, user and password come from the environment. A new database
 * shows the installer, and all replicas share what that writes. Source: `docker-library/wordpress:
 * wp-config-docker.php`.
 */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { callingServer } from './calling-server.ts';
import { sqlAnswerOf, sqlRequest } from './database.ts';
import { formFields, html, page as htmlPage, pathOf, secretVariable, served } from './http-server.ts';

const SERVER = 'Apache/2.4.65 (Debian)';
const INSTALLER = '/wp-admin/install.php';
/** Apache serves these without PHP. */
const STATIC_FILE = /^\/(readme\.html|license\.txt|wp-(includes|admin|content)\/.*\.(css|js|gif|png|svg|jpg))$/;
const TITLE = "SELECT value FROM wp_options WHERE name = 'blogname'";

export const wordpress: Program = callingServer({
  name: 'wordpress',
  timeoutSeconds: 30,
  start(context) {
    context.log('stderr', `WordPress not found in /var/www/html - copying now...`);
    context.log('stderr', `${SERVER} configured -- resuming normal operations`);
    context.sockets.listen(80);
  },
  handle(context, incoming, { db }) {
    const { request } = incoming;
    const reply = (response: AppResponse): AppResponse => served(context, SERVER, response);
    if (STATIC_FILE.test(pathOf(incoming)))
      return reply(httpResponse(200, 'swarmscope: the files of WordPress are not simulated.\n'));
    const isInstaller = pathOf(incoming) === INSTALLER;
    const isInstalling = isInstaller && request.method === 'POST';
    if (!db) {
      const title = formFields(request.body).weblog_title?.replace(/[;'"()]/g, '') || 'A site';
      const install = `CREATE TABLE wp_options (name TEXT, value TEXT); INSERT INTO wp_options VALUES ('blogname', '${title}')`;
      const [host = 'mysql', port = '3306'] = setting(context, 'HOST', 'mysql').split(':');
      const access = [
        setting(context, 'USER', 'root'),
        setting(context, 'PASSWORD', ''),
        setting(context, 'NAME', 'wordpress'),
      ] as const;
      const query = sqlRequest(...access, isInstalling ? install : TITLE);
      return { calls: [{ name: 'db', host, port: Number(port), request: query }] };
    }
    const answer = 'failure' in db ? null : sqlAnswerOf(db.body);
    if (!answer || (!answer.ok && answer.severity === 'FATAL')) {
      const problem = 'failure' in db ? db.failure : answer?.message || 'not a database';
      context.log('stderr', `PHP Warning:  mysqli_real_connect(): ${problem}`);
      return reply(page(500, 'Database Error', '<h1>Error establishing a database connection</h1>', context));
    }
    if (isInstalling) return reply(httpResponse(302, '', { Location: '/' }));
    const title = answer.ok ? String(answer.rows?.[0]?.[0] ?? '') : '';
    if (title !== '')
      return reply(
        page(200, title, `<h1>${escapeHtml(title)}</h1>\n<p>The first post is still to be written.</p>`, context),
      );
    return reply(
      isInstaller
        ? page(200, 'WordPress › Installation', FORM, context)
        : httpResponse(302, '', { Location: INSTALLER }),
    );
  },
});

const FORM = [
  '<h1>WordPress</h1>',
  `<form method="POST" action="${INSTALLER}">`,
  '<label>Site title <input type="text" name="weblog_title" value=""></label>',
  '<button type="submit">Install WordPress</button>',
  '</form>',
].join('\n');

function setting(context: ProgramContext, name: string, otherwise: string): string {
  return secretVariable(context, `WORDPRESS_DB_${name}`) || otherwise;
}

function page(status: number, title: string, body: string, { hostname }: ProgramContext): AppResponse {
  return html(status, htmlPage(title, [body, `<footer>container ${hostname}</footer>`]));
}
