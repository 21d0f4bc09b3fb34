/**
 * Serves the page offline. Each release is fetched whole into its own cache, and takes over when a tab asks for it. The
 * old cache stays until the tabs that run it are gone. The build fills in the two placeholders
 * (`tooling/plugins/offline.ts`), and adds the manual and the lessons' pages (`side-folders.mjs`).
 */
const version = 'VERSION';
const files = ['FILES'];

const scope = new URL(self.registration.scope);
/** Other languages are in folders below this one, with their own workers and caches. */
const prefix = `swarmscope-${scope.pathname}-`;
const current = `${prefix}${version}`;

/** These files have a hash of their content in their name. */
const isAsset = (file) => file.startsWith('./assets/');

async function install() {
  // The HTTP cache may still hold the previous release's page.
  const page = await fetch('./', { cache: 'reload' });
  if (!page.ok) throw new Error(`The page could not be fetched (status ${page.status}).`);
  // A CDN, or a host in mid-deployment, may also serve an old page. The browser tries again at the next visit.
  const needed = (await page.clone().text()).match(/\.\/assets\/[\w.-]+/g) ?? [];
  if (!needed.every((file) => files.includes(file))) throw new Error('The page belongs to another release.');
  const cache = await caches.open(current);
  const others = files.filter((file) => file !== './');
  await cache.addAll(others.map((file) => new Request(file, { cache: isAsset(file) ? 'no-cache' : 'reload' })));
  await cache.put('./', page);
}

async function otherCaches() {
  const isOwn = (name) => name.startsWith(prefix) && !name.slice(prefix.length).includes('/');
  return (await caches.keys()).filter((name) => isOwn(name) && name !== current);
}

/** Deletes the other releases unless a tab may need them. `upToDate` is the id of a tab known to run this one. */
async function deleteUnused(upToDate) {
  const [tabs, names] = await Promise.all([self.clients.matchAll(), otherCaches()]);
  const { installing, waiting } = self.registration;
  if (installing || waiting || tabs.some(({ id }) => id !== upToDate)) return;
  await Promise.all(names.map((name) => caches.delete(name)));
}

async function respond(request, file) {
  for (const cacheName of files.includes(file) ? [current] : await otherCaches()) {
    const cached = await caches.match(file, { cacheName });
    // Some hosts redirect `NAME.html` to `NAME`, and a browser refuses a redirected response to a navigation.
    if (cached) return cached.redirected ? new Response(cached.body, cached) : cached;
  }
  return fetch(request);
}

self.addEventListener('install', (event) => event.waitUntil(install()));

// The tab of the first visit is claimed because it, too, needs its files after the host has replaced them.
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim().then(() => deleteUnused(null))));

self.addEventListener('message', (event) => {
  // Pages of earlier releases send this message too, so its text must not change.
  if (event.data === 'take over') self.skipWaiting();
  else if (files.some((file) => new URL(file, scope).href === event.data?.running))
    event.waitUntil(deleteUnused(event.source.id));
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const url = new URL(request.url);
  if (request.method !== 'GET' || url.origin !== scope.origin || !url.pathname.startsWith(scope.pathname)) return;
  const name = url.pathname.slice(scope.pathname.length);
  const file = name === 'index.html' ? './' : `./${name.replace(/\/$/, '/index.html')}`;
  if (files.includes(file) || isAsset(file)) event.respondWith(respond(request, file));
  else if (files.includes(`${file}/index.html`))
    event.respondWith(Response.redirect(`${url.origin}${url.pathname}/${url.search}`));
});
