/** Traefik's API and dashboard. Simplified: they show the HTTP routers and services, and the dashboard is one table. */

import { type AppResponse, httpResponse } from '../../../engine/runtime/sockets.ts';
import { html, htmlTable, json, page } from '../../servers/http-server.ts';
import type { Routes } from './routes.ts';

export const NOT_FOUND = httpResponse(404, '404 page not found\n', {
  'Content-Type': 'text/plain; charset=utf-8',
  'X-Content-Type-Options': 'nosniff',
});

export function apiResponse(routes: Routes, path: string): AppResponse {
  const routers = routes.routers.map(({ name, text, entryPoints, middlewares, service, priority }) => ({
    entryPoints,
    middlewares,
    service,
    rule: text,
    priority,
    status: 'enabled',
    name,
  }));
  const services = Object.entries(routes.services).map(([name, { urls }]) => ({
    loadBalancer: { servers: urls.map((url) => ({ url })) },
    status: 'enabled',
    name,
  }));
  const byName = (list: readonly { name: string }[]): object =>
    Object.fromEntries(list.map((entry) => [entry.name, entry]));
  if (path === '/') return httpResponse(302, '<a href="/dashboard/">Found</a>.\n\n', { Location: '/dashboard/' });
  if (path === '/api/http/routers') return json(200, routers);
  if (path === '/api/http/services') return json(200, services);
  if (path === '/api/rawdata') return json(200, { routers: byName(routers), services: byName(services) });
  if (path === '/api/overview')
    return json(200, { http: { routers: { total: routers.length }, services: { total: services.length } } });
  if (path.startsWith('/api/')) return httpResponse(501, `swarmscope: ${path} of Traefik's API is not modelled\n`);
  if (path !== '/dashboard/') return NOT_FOUND;
  const rows = [
    ['Router', 'Rule', 'Service', 'Servers'],
    ...routers.map(({ name, rule, service }) => [name, rule, service, routes.services[service]?.urls.join(' ') ?? '']),
  ];
  return html(200, page('Traefik', ['<h1>Traefik dashboard</h1>', htmlTable(rows)]));
}
