const { createServer } = require('node:http');
const { existsSync, readFileSync } = require('node:fs');

const TYPES = { html: 'text/html', js: 'text/javascript', css: 'text/css', svg: 'image/svg+xml' };
const items = ['tea'];

function answer(request, response, body) {
  const { pathname } = new URL(request.url, 'http://host');
  const file = `/app/public${pathname === '/' ? '/index.html' : pathname}`;
  if (pathname === '/open') response.setHeader('Access-Control-Allow-Origin', '*');
  if (pathname === '/open' || pathname === '/closed') return response.end(pathname);
  if (pathname === '/cookies') return response.end(request.headers.cookie);
  if (pathname === '/items' && request.method === 'POST') items.push(JSON.parse(body).name);
  if (pathname === '/items') return response.end(JSON.stringify(items));
  if (pathname === '/login') {
    const cookies = [`${body}; Path=/`, 'session=1; HttpOnly'];
    return response.writeHead(303, { 'Set-Cookie': cookies, Location: '/account.html?from=form' }).end();
  }
  if (!existsSync(file)) return response.writeHead(404).end();
  response.writeHead(200, { 'Content-Type': TYPES[file.split('.').at(-1)] }).end(readFileSync(file));
}

createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  answer(request, response, body);
}).listen(3000);
