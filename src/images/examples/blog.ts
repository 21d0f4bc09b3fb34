/**
 * The published image of the blog in `~/examples/blog`, which keeps its posts in MySQL. A blog that the user builds runs
 * its own code, except under the earlier rule `standInCode`. Simplified: only `TITLE` and `VERSION` are read from the source.
 */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import type { SqlAnswer, SqlResult } from '../../lib/clients/psql.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { imitationOf } from '../imitation.ts';
import { type Call, callingServer, nodeError, type Replies, type Reply, type Step } from '../servers/calling-server.ts';
import { sqlAnswerOf, sqlRequest } from '../servers/database.ts';
import { html, json, page, pathOf, secretVariable, variable } from '../servers/http-server.ts';
import { NODE, standIn } from '../servers/stand-in.ts';
import { quote } from '../sql/data.ts';
import { blogSourceOf } from './recognition.ts';
import { errorLine, submittedFields } from './web-page.ts';

interface Post {
  title: string;
  body: string;
}

const SELECT = 'SELECT title, body FROM posts';
const PAGE_SIZE = 10;

function constant({ image }: ProgramContext, name: 'TITLE' | 'VERSION'): string {
  return new RegExp(`\\b${name}\\s*=\\s*(['"\`])(.*)\\1`).exec(blogSourceOf(image) ?? '')?.[2] ?? '';
}

const published = callingServer({
  name: 'blog',
  timeoutSeconds: 10,
  start(context) {
    if (context.image?.history) context.executes?.(imitationOf(context.image, 'page'));
    const port = Number(variable(context, 'PORT')) || 3000;
    context.log('stdout', `${constant(context, 'TITLE')} ${constant(context, 'VERSION')} is listening on port ${port}`);
    context.sockets.listen(port);
  },
  handle,
});

export const blog: Program = { ...published, yieldsTo: [NODE, standIn.name] };

function handle(context: ProgramContext, incoming: IncomingRequest, { db, newest }: Replies): Step {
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
      : path === '/'
        ? `SELECT COUNT(*) FROM posts; ${SELECT} LIMIT ${PAGE_SIZE}`
        : SELECT,
  );
  if (!db) return { calls: [call] };
  const answer = resultOf(call, db);
  if (typeof answer === 'string') return failed(context, answer);
  if (isPost) {
    context.log('stdout', `Published "${title}"`);
    return httpResponse(303, 'See Other. Redirecting to /\n', { Location: '/' });
  }
  if (path === '/posts') return json(200, postsIn(answer));
  const counted = answer.earlier?.at(-1);
  const total = Number((counted?.ok && counted.rows[0]?.[0]) || 0);
  if (total > PAGE_SIZE && !newest)
    return {
      calls: [{ ...query(context, `${SELECT} LIMIT ${PAGE_SIZE} OFFSET ${total - PAGE_SIZE}`), name: 'newest' }],
    };
  const shown = newest ? resultOf(call, newest) : answer;
  return typeof shown === 'string' ? failed(context, shown) : blogPage(context, 200, postList(postsIn(shown), total));
}

/** Returns the database's result, or what went wrong. */
function resultOf(call: Call, reply: Reply): (SqlAnswer & SqlResult) | string {
  if ('failure' in reply) return nodeError(call, reply.failure);
  const answer = sqlAnswerOf(reply.body);
  return answer?.ok ? answer : (answer?.message ?? `${call.host} is not a MySQL server`);
}

function postsIn({ rows }: SqlResult): Post[] {
  return rows.map(([title, body]) => ({ title: String(title), body: String(body ?? '') }));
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

function postList(posts: readonly Post[], total: number): string[] {
  if (posts.length === 0) return ['<p>No posts yet.</p>'];
  const list = posts.map(({ title, body }) => `<h3>${escapeHtml(title)}</h3><p>${escapeHtml(body)}</p>`);
  return [`<p>${total} ${total === 1 ? 'post' : 'posts'}</p>`, ...list.reverse()];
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
