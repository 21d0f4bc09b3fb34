/**
 * The blog of `~/examples/blog`, which keeps its posts in MySQL.
 * Simplified: JavaScript is not interpreted. Any Node.js script that uses MySQL and a `posts` table is this blog, and
 * only its `TITLE` and `VERSION` are read.
 */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { type Call, callingServer, nodeError, type Replies, type Step } from '../servers/calling-server.ts';
import { sqlAnswerOf, sqlRequest } from '../servers/database.ts';
import { html, json, page, pathOf, secretVariable, variable } from '../servers/http-server.ts';
import { quote } from '../servers/sql-text.ts';
import { blogSourceOf } from './recognition.ts';
import { errorLine, submittedFields } from './web-page.ts';

interface Post {
  title: string;
  body: string;
}

function constant({ image }: ProgramContext, name: 'TITLE' | 'VERSION'): string {
  return new RegExp(`\\b${name}\\s*=\\s*(['"\`])(.*)\\1`).exec(blogSourceOf(image) ?? '')?.[2] ?? '';
}

export const blog: Program = callingServer({
  name: 'blog',
  timeoutSeconds: 10,
  start(context) {
    const port = Number(variable(context, 'PORT')) || 3000;
    context.log('stdout', `${constant(context, 'TITLE')} ${constant(context, 'VERSION')} is listening on port ${port}`);
    context.sockets.listen(port);
  },
  handle,
});

function handle(context: ProgramContext, incoming: IncomingRequest, { db }: Replies): Step {
  const { request } = incoming;
  const path = pathOf(incoming);
  const isPost = request.method === 'POST';
  if (path === '/health') return json(200, { status: 'ok' });
  if (path !== '/posts' && (path !== '/' || isPost)) return httpResponse(404, `Cannot ${request.method} ${path}\n`);
  const { title = '', body = '' } = submittedFields(request);
  if (isPost && title === '') return blogPage(context, 400, [errorLine('A post needs a title.')]);
  const call = query(
    context,
    isPost
      ? `INSERT INTO posts (title, body) VALUES (${quote(title)}, ${quote(body)})`.replaceAll('\\', '\\\\')
      : 'SELECT title, body FROM posts',
  );
  if (!db) return { calls: [call] };
  if ('failure' in db) return failed(context, nodeError(call, db.failure));
  const answer = sqlAnswerOf(db.body);
  if (!answer?.ok) return failed(context, answer?.message ?? `${call.host} is not a MySQL server`);
  if (isPost) {
    context.log('stdout', `Published "${title}"`);
    return httpResponse(303, 'See Other. Redirecting to /\n', { Location: '/' });
  }
  const posts = answer.rows.map(([title, body]): Post => ({ title: String(title), body: String(body ?? '') }));
  return path === '/posts' ? json(200, posts) : blogPage(context, 200, postList(posts));
}

function query(context: ProgramContext, statement: string): Call {
  const setting = (name: string, otherwise: string): string => secretVariable(context, `DB_${name}`) ?? otherwise;
  const sql = `CREATE TABLE IF NOT EXISTS posts (title TEXT, body TEXT); ${statement}`;
  const request = sqlRequest(setting('USER', 'root'), setting('PASSWORD', ''), setting('NAME', 'blog'), sql);
  return { name: 'db', host: setting('HOST', 'db'), port: 3306, request };
}

function failed(context: ProgramContext, problem: string): AppResponse {
  context.log('stderr', `Error: ${problem}`);
  return blogPage(context, 500, [errorLine(`Database error: ${problem}`)]);
}

function postList(posts: readonly Post[]): string[] {
  if (posts.length === 0) return ['<p>No posts yet.</p>'];
  return posts.map(({ title, body }) => `<h3>${escapeHtml(title)}</h3><p>${escapeHtml(body)}</p>`).reverse();
}

function blogPage(context: ProgramContext, status: number, content: readonly string[]): AppResponse {
  const title = constant(context, 'TITLE') || 'Blog';
  const origin = `${constant(context, 'VERSION')} from container ${context.hostname}`;
  return html(
    status,
    page(title, [
      `<h1>${escapeHtml(title)} <small>${escapeHtml(origin)}</small></h1>`,
      '<form method="POST" action="/posts">',
      '<label>Title <input name="title"></label>',
      '<label>Text <input name="body"></label>',
      '<button type="submit">Publish</button>',
      '</form>',
      ...content,
    ]),
  );
}
