/**
 * The web app of `embair/swarm-demo`, which lists and creates customers and invoices.
 * Simplified: the Browser tab runs no scripts, so the server calls the three services and renders the page.
 */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { callingServer, type Replies, type Step } from '../servers/calling-server.ts';
import { html, page, pathOf, perConfig } from '../servers/http-server.ts';
import { COLLECTIONS, type Collection, getFrom, NEWEST, readReply } from './demo-api.ts';
import { errorLine, submittedFields } from './web-page.ts';

type Row = Readonly<Record<string, unknown>>;

export const demoWebapp: Program = callingServer({
  name: 'demo-webapp',
  timeoutSeconds: 10,
  start(context) {
    context.log('stdout', 'webapp is listening on port 80');
    context.sockets.listen(80);
  },
  handle,
});

function handle(context: ProgramContext, incoming: IncomingRequest, replies: Replies): Step {
  const { request } = incoming;
  if (pathOf(incoming) !== '/') return httpResponse(404, `Cannot ${request.method} ${pathOf(incoming)}\n`);
  const errors: string[] = [];
  if (request.method === 'POST') {
    const collection = submittedFields(request).create === 'customer' ? 'customers' : 'invoices';
    const create = { ...getFrom(context, collection), name: 'create', request: { ...request, path: `/${collection}` } };
    if (!replies.create) return { calls: [create] };
    const created = readReply(context, collection, replies.create);
    if (typeof created !== 'string') return httpResponse(303, '', { Location: '/' });
    errors.push(errorLine(`Not saved: ${created}`));
  }
  if (!replies.customers) return fetchLists(context);
  const customers = listOf(context, 'customers', replies);
  const products = listOf(context, 'products', replies);
  const invoices = listOf(context, 'invoices', replies);
  const content = `<form method="POST" action="/">
<label>Customer <select name="customer">${customers.options}</select></label>
<label>Product <select name="product">${products.options}</select></label>
<label>Quantity <input name="quantity" value="1" size="2"></label>
<button type="submit" name="create" value="invoice">Create invoice</button>
</form>
<main>
${invoices.section}
${customers.section}
${products.section}
</main>
<form method="POST" action="/">
<label>Name <input name="name"></label>
<label>Address <input name="address"></label>
<button type="submit" name="create" value="customer">Add customer</button>
</form>`;
  return html(errors.length > 0 ? 422 : 200, page('Shop', [...errors, content]));
}

const fetchLists = perConfig(
  (context): Step => ({
    calls: COLLECTIONS.map((name) => getFrom(context, name, `/${name}`, name === 'invoices' ? NEWEST : {})),
  }),
);

/** The HTML of a service's items, for a menu and as a section of the page. */
interface List {
  readonly collection: Collection;
  readonly options: string;
  readonly section: string;
}

const TITLES: Record<Collection, string> = { customers: 'Customers', products: 'Products', invoices: 'Invoices' };

/** By the body of the reply that they show. */
const lists = new WeakMap<Row, List>();

function listOf(context: ProgramContext, collection: Collection, replies: Replies): List {
  const body = readReply(context, collection, replies[collection]!);
  if (typeof body === 'string')
    return { collection, options: '', section: section(TITLES[collection], errorLine(`Not available: ${body}`)) };
  let list = lists.get(body);
  if (list?.collection !== collection) lists.set(body, (list = renderList(collection, body)));
  return list;
}

function renderList(collection: Collection, body: Row): List {
  const items = body[collection];
  const rows: Row[] = Array.isArray(items) ? items.map((row) => ({ ...row })) : [];
  const heading = `${TITLES[collection]} ${text(body.version)} <small>from ${text(body.container)}</small>`;
  return {
    collection,
    options: rows.map((row) => `<option value="${text(row.id)}">${text(row.name)}</option>`).join(''),
    section: section(heading, collection === 'invoices' ? newestFirst(rows) : table(rows)),
  };
}

function newestFirst(rows: readonly Row[]): string {
  const total = rows.length > 0 ? `<p>${text(rows.at(-1)!.id)} in total</p>\n` : '';
  return total + table(rows.toReversed());
}

function text(value: unknown): string {
  return escapeHtml(typeof value === 'object' || value === undefined ? '' : String(value));
}

function section(heading: string, content: string): string {
  return `<section><h2>${heading}</h2>\n${content}\n</section>`;
}

function table(rows: readonly Row[]): string {
  if (rows.length === 0) return '<p>None yet.</p>';
  const cells = (row: Row): string[] =>
    Object.entries(row).map(([name, cell]) => `<td>${name === 'quantity' ? '× ' : ''}${text(cell)}</td>`);
  return ['<table>', ...rows.map((row) => `<tr>${cells(row).join('')}</tr>`), '</table>'].join('\n');
}
