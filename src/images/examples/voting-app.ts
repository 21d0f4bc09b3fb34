/**
 * The voting app. `vote` pushes form votes onto the redis list `votes`, `worker` moves them to postgres, and `result`
 * shows the counts and pushes changes over held connections.
 * Source of the architecture, names and intervals: `dockersamples/example-voting-app`.
 *
 * Pages declare their behaviour in attributes. Forms post. `data-live` names an address to hold open, which pushes JSON
 * objects. `data-field="x"` shows field `x`, and `data-width` uses it as a width in percent.
 */

import { seconds } from '../../engine/kernel/time.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import {
  type AppRequest,
  type AppResponse,
  type FlowResult,
  type FlowTarget,
  httpResponse,
  textRequest,
} from '../../engine/runtime/sockets.ts';
import type { SqlResult } from '../../lib/clients/psql.ts';
import { parseResp } from '../../lib/clients/redis-cli.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import type { Micros } from '../../protocol/events.ts';
import { redisProblem } from '../redis/redis.ts';
import { callingServer } from '../servers/calling-server.ts';
import { sqlAnswerOf, sqlRequest } from '../servers/database.ts';
import {
  cookieOf,
  endsOnSignal,
  formFields,
  html,
  imageParts,
  jsonObject,
  page,
  pathOf,
  sendResponse,
  served,
  variable,
} from '../servers/http-server.ts';
import { quote } from '../sql/data.ts';

const REDIS: FlowTarget = { host: 'redis', port: 6379, protocol: 'tcp' };
const DATABASE: FlowTarget = { host: 'db', port: 5432, protocol: 'tcp' };
const QUERY_TIME: Micros = seconds(5);
const asPostgres = (query: string): AppRequest => sqlRequest('postgres', 'postgres', 'postgres', query);

function choices(context: ProgramContext): { a: string; b: string } {
  return { a: variable(context, 'OPTION_A') ?? 'Cats', b: variable(context, 'OPTION_B') ?? 'Dogs' };
}

// ---- vote

export const vote: Program = callingServer({
  name: 'vote',
  timeoutSeconds: 5,
  start(context) {
    context.log('stderr', '[INFO] Starting gunicorn 20.1.0');
    context.log('stderr', '[INFO] Listening at: http://0.0.0.0:80 (1)');
    context.sockets.listen(80);
  },
  handle(context, incoming, { redis }, notes) {
    const { request } = incoming;
    notes.voter ??= cookieOf(incoming, 'voter_id') ?? voterId(context);
    const { vote: chosen } = request.method === 'POST' ? formFields(request.body) : {};
    if (pathOf(incoming) !== '/')
      return served(context, SERVER, html(404, page('404 Not Found', ['<h1>Not Found</h1>'])));
    if (chosen !== 'a' && chosen !== 'b') return votePage(context, notes.voter, null);
    if (!redis) {
      context.log('stdout', `[INFO] Received vote for ${chosen}`);
      const data = JSON.stringify({ voter_id: notes.voter, vote: chosen });
      return { calls: [{ name: 'redis', ...REDIS, request: textRequest(`RPUSH votes ${JSON.stringify(data)}`) }] };
    }
    if (!('failure' in redis)) return votePage(context, notes.voter, chosen);
    context.log('stderr', `redis.exceptions.ConnectionError: ${redisProblem(REDIS, redis.failure)}`);
    const body = page('500 Internal Server Error', [
      '<h1>Internal Server Error</h1>\n<p>The server encountered an internal error.</p>',
    ]);
    return served(context, SERVER, html(500, body));
  },
});

const SERVER = 'gunicorn';

function voterId(context: ProgramContext): string {
  const rng = context.random('voters');
  return (rng.next().toString(16) + rng.next().toString(16)).slice(0, 16);
}

function votePage(context: ProgramContext, voter: string, chosen: string | null): AppResponse {
  const { a, b } = choices(context);
  const button = (value: string, label: string): string =>
    `<button type="submit" name="vote" value="${value}"${chosen === value ? ' aria-pressed="true" disabled' : ''}>${escapeHtml(label)}${chosen === value ? ' ✓' : ''}</button>`;
  const body = [
    `<h1>${escapeHtml(a)} vs ${escapeHtml(b)}!</h1>`,
    '<form method="POST" action="/">',
    button('a', a),
    button('b', b),
    '</form>',
    `<footer>Processed by container ID ${context.hostname}${tagNote(context)}</footer>`,
  ];
  const headers = { 'Set-Cookie': `voter_id=${voter}; Path=/` };
  return served(context, SERVER, html(200, page(`${a} vs ${b}!`, body), headers));
}

function tagNote(context: ProgramContext): string {
  const { tag } = imageParts(context);
  return tag === 'latest' ? '' : `, image tag ${tag}`;
}

// ---- worker

interface WorkerState {
  redis: number;
  database: number;
  /** When it gives up waiting and crashes. */
  giveUpAt: Micros;
  /** The vote being written. */
  writing: { voter: string; vote: string } | null;
}

/** The Java worker retries every second until the driver's limit. The .NET worker gives up at once. */
const RETRY_LIMIT: Micros = seconds(15);
const RETRY: Micros = seconds(1);
/** The timeout of each blocking pop. */
const POP_SECONDS = 30;
const POP_TIME: Micros = seconds(POP_SECONDS + 10);

export const worker: Program<WorkerState> = {
  name: 'vote-worker',
  start(context) {
    const isPatient = imageParts(context).tag.includes('java');
    const state: WorkerState = {
      redis: 0,
      database: 0,
      giveUpAt: context.now + (isPatient ? RETRY_LIMIT : 0),
      writing: null,
    };
    connectRedis(context, state);
    return state;
  },
  timer(context, state, kind) {
    if (kind === 'redis') connectRedis(context, state);
    else if (kind === 'computed') write(context, state);
    else connectDatabase(context, state);
  },
  answer(context, state, token, result) {
    if (token === 'redis') {
      if (!result.ok) return unreachable(context, state, 'redis', result);
      context.log('stdout', 'Connected to redis');
      connectDatabase(context, state);
    } else if (token === 'database') {
      if (!result.ok) return unreachable(context, state, 'db', result);
      const answer = sqlAnswerOf(result.response.body);
      if (!answer?.ok) return unreachable(context, state, 'db', null);
      context.log('stdout', 'Connected to db');
      context.log('stdout', 'Watching vote queue');
      pop(context, state);
    } else if (token === 'vote') popped(context, state, result);
    else written(context, state, token, result);
  },
  closed(context, _state, token) {
    crash(
      context,
      token === 'redis'
        ? 'redis.clients.jedis.exceptions.JedisConnectionException: Unexpected end of stream.'
        : 'org.postgresql.util.PSQLException: This connection has been closed.',
    );
  },
  signal: endsOnSignal,
};

function connectRedis(context: ProgramContext, state: WorkerState): void {
  state.redis = context.sockets.connect('redis', REDIS, textRequest('PING'), { timeout: POP_TIME, hold: true });
}

function connectDatabase(context: ProgramContext, state: WorkerState): void {
  const create = 'CREATE TABLE IF NOT EXISTS votes (id VARCHAR(255) NOT NULL UNIQUE, vote VARCHAR(255) NOT NULL)';
  state.database = context.sockets.connect('database', DATABASE, asPostgres(create), {
    timeout: QUERY_TIME,
    hold: true,
  });
}

/** Schedules a retry, or crashes if the retry limit has passed. */
function unreachable(
  context: ProgramContext,
  state: WorkerState,
  host: 'redis' | 'db',
  result: FlowResult | null,
): void {
  context.log('stderr', `Waiting for ${host}`);
  if (context.now < state.giveUpAt) return context.schedule(RETRY, host === 'redis' ? 'redis' : 'database');
  const problem = result && !result.ok ? result.reason : 'authentication failed';
  crash(context, `Unhandled exception: could not connect to ${host}: ${problem}`);
}

function crash(context: ProgramContext, words: string): void {
  context.log('stderr', words);
  context.exit(1);
}

function pop(context: ProgramContext, state: WorkerState): void {
  context.sockets.send(state.redis, 'vote', textRequest(`BLPOP votes ${POP_SECONDS}`));
}

function popped(context: ProgramContext, state: WorkerState, result: FlowResult): void {
  if (!result.ok) return crash(context, `redis.clients.jedis.exceptions.JedisConnectionException: ${result.reason}`);
  const value = parseResp(result.response.body);
  const item = value.kind === 'list' ? value.items[1] : undefined;
  if (item?.kind !== 'text') return pop(context, state);
  const given = jsonObject(item.text);
  if (!given) return crash(context, "org.json.JSONException: A JSONObject text must begin with '{'");
  const [voter, chosen] = [String(given.voter_id), String(given.vote)];
  context.log('stderr', `Processing vote for '${chosen}' by '${voter}'`);
  state.writing = { voter, vote: chosen };
  if (!context.compute?.('computed', state.redis)) write(context, state);
}

function write(context: ProgramContext, state: WorkerState): void {
  const { voter, vote } = state.writing!;
  const insert = `INSERT INTO votes (id, vote) VALUES (${quote(voter)}, ${quote(vote)})`;
  context.sockets.send(state.database, 'insert', asPostgres(insert));
}

function written(context: ProgramContext, state: WorkerState, token: string, result: FlowResult): void {
  if (!result.ok) return crash(context, `org.postgresql.util.PSQLException: ${result.reason}`);
  const answer = sqlAnswerOf(result.response.body);
  const { writing } = state;
  if (token === 'insert' && answer && !answer.ok && writing) {
    // The voter has voted before: the vote is changed.
    const update = `UPDATE votes SET vote = ${quote(writing.vote)} WHERE id = ${quote(writing.voter)}`;
    return context.sockets.send(state.database, 'update', asPostgres(update));
  }
  state.writing = null;
  if (answer && !answer.ok) return crash(context, `org.postgresql.util.PSQLException: ERROR: ${answer.message}`);
  pop(context, state);
}

// ---- result

interface ResultState {
  database: number;
  connected: boolean;
  counts: { a: number; b: number };
  /** Held connections of browsers. */
  watchers: number[];
  /** The number of the next step. Timers of earlier steps are ignored. */
  turn: number;
}

const POLL: Micros = seconds(1);

export const result: Program<ResultState> = {
  name: 'vote-result',
  start(context) {
    context.log('stdout', 'App running on port 80');
    context.sockets.listen(80);
    const state: ResultState = { database: 0, connected: false, counts: { a: 0, b: 0 }, watchers: [], turn: 0 };
    connectResult(context, state);
    return state;
  },
  timer(context, state, kind) {
    if (kind !== `turn/${state.turn}`) return;
    if (state.connected) query(context, state);
    else connectResult(context, state);
  },
  answer(context, state, token, answer) {
    if (!answer.ok) return lost(context, state, answer.reason);
    const rows = sqlAnswerOf(answer.response.body);
    if (token === 'connect') {
      if (!rows?.ok) return lost(context, state, 'authentication failed');
      context.log('stdout', 'Connected to db');
      state.connected = true;
      return query(context, state);
    }
    if (rows?.ok) count(context, state, rows.rows);
    else context.log('stderr', 'Error performing query: error: relation "votes" does not exist');
    later(context, state);
  },
  closed(context, state) {
    lost(context, state, 'Connection terminated unexpectedly');
  },
  request(context, state, incoming) {
    const { connection, hold } = incoming;
    if (pathOf(incoming) === LIVE) {
      if (hold) state.watchers.push(connection);
      return context.sockets.respond(
        connection,
        httpResponse(200, scores(state), { 'Content-Type': 'application/json' }),
      );
    }
    sendResponse(context, incoming, resultPage(context, state));
  },
  hungUp(_context, state, connection) {
    state.watchers = state.watchers.filter((one) => one !== connection);
  },
  signal: endsOnSignal,
};

/** Simplified: JSON on a held connection instead of socket.io's framing. */
const LIVE = '/socket.io/';

function connectResult(context: ProgramContext, state: ResultState): void {
  state.database = context.sockets.connect('connect', DATABASE, asPostgres('SELECT 1'), {
    timeout: QUERY_TIME,
    hold: true,
  });
}

function query(context: ProgramContext, state: ResultState): void {
  const select = 'SELECT vote, COUNT(id) AS count FROM votes GROUP BY vote';
  context.sockets.send(state.database, 'votes', asPostgres(select));
}

function lost(context: ProgramContext, state: ResultState, problem: string): void {
  if (state.connected) context.log('stderr', `Error performing query: ${problem}`);
  else context.log('stderr', 'Waiting for db');
  state.connected = false;
  later(context, state);
}

function later(context: ProgramContext, state: ResultState): void {
  state.turn++;
  context.schedule(POLL, `turn/${state.turn}`);
}

function count(context: ProgramContext, state: ResultState, rows: SqlResult['rows']): void {
  const of = (name: string): number => Number(rows.find(([vote]) => vote === name)?.[1] ?? 0);
  const counts = { a: of('a'), b: of('b') };
  if (counts.a === state.counts.a && counts.b === state.counts.b) return;
  state.counts = counts;
  for (const watcher of state.watchers) context.sockets.push(watcher, scores(state));
}

function scores({ counts: { a, b } }: ResultState): string {
  const total = a + b;
  const share = total === 0 ? 50 : (a / total) * 100;
  return JSON.stringify({
    a,
    b,
    total,
    aPercent: `${share.toFixed(1)}%`,
    bPercent: `${(100 - share).toFixed(1)}%`,
    votes: total === 1 ? '1 vote' : total === 0 ? 'No votes yet' : `${total} votes`,
  });
}

function resultPage(context: ProgramContext, state: ResultState): AppResponse {
  const { a, b } = choices(context);
  const fields = JSON.parse(scores(state)) as Record<string, string | number>;
  const side = (name: 'a' | 'b', label: string): string =>
    `<section><div class="bar ${name}" data-width="${name}Percent" style="width: ${fields[`${name}Percent`]}"></div><h2>${escapeHtml(label)}</h2><p data-field="${name}Percent">${fields[`${name}Percent`]}</p></section>`;
  const body = [
    `<main data-live="${LIVE}">`,
    side('a', a),
    side('b', b),
    `<p data-field="votes">${fields.votes}</p>`,
    '</main>',
    `<footer>container ${context.hostname}${tagNote(context)}</footer>`,
  ];
  return served(context, 'Express', html(200, page(`${a} vs ${b} -- Result`, body)));
}
