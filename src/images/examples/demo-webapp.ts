/**
 * The web app of `embair/swarm-demo`, which lists and creates customers and invoices.
 * Simplified: the Browser tab runs no scripts, so the server calls the three services and renders the page.
 */

import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { callingServer, type Replies, type Step } from '../servers/calling-server.ts';
import { html, page, pathOf } from '../servers/http-server.ts';
import { COLLECTIONS, type Collection, getFrom, readReply } from './demo-api.ts';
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
  if (!replies.customers) return { calls: COLLECTIONS.map((name) => getFrom(context, name)) };
  const [customers, products, invoices] = COLLECTIONS.map((name) => listOf(context, name, replies)) as [
    List,
    List,
    List,
  ];
  const content = [
    ...errors,
    ...form([
      select('customer', 'Customer', customers.rows),
      select('product', 'Product', products.rows),
      '<label>Quantity <input name="quantity" value="1" size="2"></label>',
      '<button type="submit" name="create" value="invoice">Create invoice</button>',
    ]),
    '<main>',
    section('Invoices', { ...invoices, rows: [...invoices.rows].reverse() }),
    section('Customers', customers),
    section('Products', products),
    '</main>',
    ...form([
      '<label>Name <input name="name"></label>',
      '<label>Address <input name="address"></label>',
      '<button type="submit" name="create" value="customer">Add customer</button>',
    ]),
  ];
  return html(errors.length > 0 ? 422 : 200, page('Shop', content));
}

interface List {
  rows: readonly Row[];
  /** HTML that names the responding version and container. */
  origin: string;
  problem: string | null;
}

function listOf(context: ProgramContext, collection: Collection, replies: Replies): List {
  const body = readReply(context, collection, replies[collection]!);
  if (typeof body === 'string') return { rows: [], origin: '', problem: body };
  const rows = body[collection];
  const origin = ` ${text(body.version)} <small>from ${text(body.container)}</small>`;
  return { rows: Array.isArray(rows) ? rows.map((row) => ({ ...row })) : [], origin, problem: null };
}

function text(value: unknown): string {
  return escapeHtml(typeof value === 'object' || value === undefined ? '' : String(value));
}

function select(name: string, label: string, rows: readonly Row[]): string {
  const options = rows.map((row) => `<option value="${text(row.id)}">${text(row.name)}</option>`);
  return `<label>${label} <select name="${name}">${options.join('')}</select></label>`;
}

function form(controls: readonly string[]): string[] {
  return ['<form method="POST" action="/">', ...controls, '</form>'];
}

function section(title: string, { rows, origin, problem }: List): string {
  const cells = (row: Row): string[] =>
    Object.entries(row).map(([name, cell]) => `<td>${name === 'quantity' ? '× ' : ''}${text(cell)}</td>`);
  const table = ['<table>', ...rows.map((row) => `<tr>${cells(row).join('')}</tr>`), '</table>'];
  return [
    `<section><h2>${title}${origin}</h2>`,
    ...(problem !== null ? [errorLine(`Not available: ${problem}`)] : rows.length > 0 ? table : ['<p>None yet.</p>']),
    '</section>',
  ].join('\n');
}
