/**
 * The REST services of `embair/swarm-demo`: customers, products and invoices. Each keeps a list in its own Redis.
 * Simplified: they are written from the project's description, so paths and sample records differ from the real images.
 */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import {
  type AppResponse,
  type FlowFailureReason,
  httpGet,
  type IncomingRequest,
  textRequest,
} from '../../engine/runtime/sockets.ts';
import { parseResp } from '../../lib/clients/redis-cli.ts';
import { memoized } from '../../lib/memoized.ts';
import {
  type Call,
  callingServer,
  type Notes,
  nodeError,
  type Replies,
  type Reply,
  type Step,
} from '../servers/calling-server.ts';
import { imageParts, json, jsonObject, pathOf, perConfig, variable } from '../servers/http-server.ts';
import { submittedFields } from './web-page.ts';

export const API_PORT = 8080;
export const COLLECTIONS = ['customers', 'products', 'invoices'] as const;
export type Collection = (typeof COLLECTIONS)[number];

const PAGE_SIZE = 10;
/** The header that asks for only the end of a list. */
export const NEWEST = { Range: `items=-${PAGE_SIZE}` };

type Item = Readonly<Record<string, unknown>>;
type Fields = ReturnType<typeof submittedFields>;

/** A validated new item, or the step that comes first. */
type Validation = { item: Item } | Step;

/** Returns the version in the image's tag: `v2` for `customers-v2`. */
export function versionOf(context: ProgramContext): string {
  return /-(v\d+)$/.exec(imageParts(context).tag)?.[1] ?? 'v1';
}

/** Returns where a service is, from a variable such as `CUSTOMERS_API` or by its name. */
function addressOf(context: ProgramContext, collection: Collection): Pick<Call, 'host' | 'port'> {
  const url = /^(?:http:\/\/)?([\w.-]+)(?::(\d+))?/.exec(variable(context, `${collection.toUpperCase()}_API`) ?? '');
  return url ? { host: url[1]!, port: Number(url[2] ?? 80) } : { host: collection, port: API_PORT };
}

/** Returns a GET to a service, named after it. */
export function getFrom(context: ProgramContext, collection: Collection, path = `/${collection}`, headers = {}): Call {
  const { host, port } = addressOf(context, collection);
  return { name: collection, host, port, request: httpGet(host, path, headers) };
}

const parseBody = memoized((text) => ({ body: jsonObject(text) }));

/** Returns the JSON object of a successful reply, or what went wrong. Equal replies share the object. */
export function readReply(context: ProgramContext, collection: Collection, reply: Reply): Item | string {
  if ('failure' in reply) return nodeError(addressOf(context, collection), reply.failure);
  const { body } = parseBody(reply.body);
  if (body && reply.status < 300) return body;
  return typeof body?.error === 'string' ? body.error : `unexpected response from ${collection} (${reply.status})`;
}

function refusal(status: number, error: string): AppResponse {
  return json(status, { error });
}

function unreachable(context: ProgramContext, redis: Call, failure: FlowFailureReason): AppResponse {
  const problem = `Redis: ${nodeError(redis, failure)}`;
  context.log('stderr', problem);
  return refusal(503, problem);
}

function restService(
  collection: Collection,
  samples: readonly Item[],
  validate: (fields: Fields, context: ProgramContext, replies: Replies) => Validation,
): Program {
  const routes = new RegExp(`^(?:/api)?(?:/${collection})?(?:/(\\d+))?/?$`);
  const routeOf = memoized((path) => routes.exec(path) ?? false);
  const redisCall = (context: ProgramContext, command: string): Call => ({
    name: 'redis',
    host: variable(context, 'REDIS_HOST') ?? `${collection}_db`,
    port: 6379,
    request: textRequest(command),
  });
  const instanceOf = perConfig((context) => {
    const origin = { version: versionOf(context), container: context.hostname };
    return {
      health: json(200, { status: 'ok', ...origin }),
      listAll: redisCall(context, `LRANGE ${collection} 0 -1`),
      listing: memoized((stored) => withItems(stored, (items) => json(200, { ...origin, [collection]: items })), 1),
      /** Takes the number of skipped items, a space and the reply. */
      lastPage: memoized((text) => {
        const respond = (items: Item[]): AppResponse => json(200, { ...origin, [collection]: items.slice(-PAGE_SIZE) });
        return withItems(text.slice(text.indexOf(' ') + 1), respond, Number.parseInt(text, 10));
      }, 1),
    };
  });
  const withItems = (reply: string, respond: (items: Item[]) => AppResponse, skipped = 0): AppResponse => {
    const stored = parseResp(reply);
    if (stored.kind !== 'list') return refusal(500, `Redis: ${'text' in stored ? stored.text : 'no reply'}`);
    const items = [...samples, ...stored.items.map((item) => jsonObject('text' in item ? item.text : ''))];
    return respond(items.map((item, index) => ({ id: skipped + index + 1, ...item })));
  };
  /** Reads from where the newest items began last time, and again from the start if the list has become shorter. */
  const newest = (context: ProgramContext, { redis, whole }: Replies, notes: Notes, lasting: Notes): Step => {
    const skipped = whole ? 0 : Number(notes.skipped ?? 0);
    const call = redisCall(context, `LRANGE ${collection} ${skipped} -1`);
    const reply = whole ?? redis;
    if (!reply) return { calls: [call] };
    if ('failure' in reply) return unreachable(context, call, reply.failure);
    const { listAll, lastPage } = instanceOf(context);
    const length = Number(/^\*(\d+)/.exec(reply.body)?.[1] ?? 0);
    if (skipped > 0 && length < PAGE_SIZE) return { calls: [{ ...listAll, name: 'whole' }] };
    lasting.skipped = String(Math.max(0, skipped + length - PAGE_SIZE));
    return lastPage(`${skipped} ${reply.body}`);
  };
  const handle = (
    context: ProgramContext,
    incoming: IncomingRequest,
    replies: Replies,
    notes: Notes,
    lasting: Notes,
  ): Step => {
    const { request } = incoming;
    const { health, listAll, listing } = instanceOf(context);
    const path = pathOf(incoming);
    if (path === '/health') return health;
    const route = routeOf(path);
    const id = route ? route[1] : undefined;
    const isPost = request.method === 'POST' && id === undefined;
    if (!route || !(isPost || request.method === 'GET' || request.method === 'HEAD'))
      return refusal(404, `Cannot ${request.method} ${path}`);

    if (!isPost && id === undefined && request.headers.Range === NEWEST.Range)
      return newest(context, replies, notes, lasting);

    const added = isPost ? validate(submittedFields(request), context, replies) : null;
    if (added && !('item' in added)) return added;
    const redis = added
      ? redisCall(context, `RPUSH ${collection} ${JSON.stringify(JSON.stringify(added.item))}`)
      : listAll;
    if (!replies.redis) return { calls: [redis] };
    if ('failure' in replies.redis) return unreachable(context, redis, replies.redis.failure);

    const length = added && parseResp(replies.redis.body);
    if (added && length?.kind === 'integer') {
      const created = { id: samples.length + Number(length.text), ...added.item };
      context.log('stdout', `Created ${JSON.stringify(created)}`);
      return json(201, created);
    }
    if (id === undefined) return listing(replies.redis.body);
    return withItems(replies.redis.body, (items) => {
      const found = items[Number(id) - 1];
      return found ? json(200, found) : refusal(404, `${collection.slice(0, -1)} ${id} does not exist`);
    });
  };
  return callingServer({
    name: `demo-${collection}`,
    timeoutSeconds: collection === 'invoices' ? 4 : 3,
    start(context) {
      context.log('stdout', `${collection} ${versionOf(context)} is listening on port ${API_PORT}`);
      context.sockets.listen(API_PORT);
    },
    handle,
  });
}

/** Looks up the invoice's customer and product in their own services. */
function validateInvoice(fields: Fields, context: ProgramContext, replies: Replies): Validation {
  const { customer = '', product = '', quantity = '1' } = fields;
  if (![customer, product, quantity].every((text) => /^[1-9]\d{0,8}$/.test(text)))
    return refusal(400, 'customer, product and quantity must be positive whole numbers');
  if (!replies.customers)
    return {
      calls: [
        getFrom(context, 'customers', `/customers/${customer}`),
        getFrom(context, 'products', `/products/${product}`),
      ],
    };
  const names: unknown[] = [];
  for (const collection of ['customers', 'products'] as const) {
    const reply = replies[collection]!;
    const found = readReply(context, collection, reply);
    if (typeof found === 'string') return refusal('status' in reply && reply.status === 404 ? 422 : 503, found);
    names.push(found.name);
  }
  return { item: { customer: names[0], product: names[1], quantity: Number(quantity) } };
}

export const demoCustomers: Program = restService(
  'customers',
  [
    { name: 'Ada Lovelace', address: 'London' },
    { name: 'Grace Hopper', address: 'Arlington' },
  ],
  ({ name, address = '' }) => (name ? { item: { name, address } } : refusal(400, 'a customer needs a name')),
);

export const demoProducts: Program = restService(
  'products',
  [{ name: 'Abacus' }, { name: 'Slide rule' }, { name: 'Punched cards' }],
  ({ name }) => (name ? { item: { name } } : refusal(400, 'a product needs a name')),
);

export const demoInvoices: Program = restService('invoices', [], validateInvoice);
