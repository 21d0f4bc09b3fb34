/**
 * Serves the page when there is no network: the whole build is fetched once and kept. A new version is fetched beside the old one and
 * takes its place when the page says so. `FILES` and `VERSION` are put in when the page is built (`vite.config.ts`).
 */
const version = 'VERSION';
const files = ['FILES'];
/** Pages in other languages lie in folders below, and keep their own. */
const kind = `swarmscope-${new URL(self.registration.scope).pathname}`;
const store = `${kind}-${version}`;

self.addEventListener('install', (event) => {
  event.waitUntil(caches.open(store).then((cache) => cache.addAll(files)));
});

self.addEventListener('activate', (event) => {
  const isOld = (name) => name.startsWith(`${kind}-`) && name !== store;
  event.waitUntil(caches.keys().then((names) => Promise.all(names.filter(isOld).map((name) => caches.delete(name)))));
});

self.addEventListener('message', (event) => {
  if (event.data === 'take over') self.skipWaiting();
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const url = new URL(request.url);
  const scope = new URL(self.registration.scope);
  if (request.method !== 'GET' || url.origin !== scope.origin || !url.pathname.startsWith(scope.pathname)) return;
  const name = url.pathname.slice(scope.pathname.length);
  const wanted = name === '' || name === 'index.html' ? './' : `./${name}`;
  if (!files.includes(wanted)) return;
  event.respondWith(
    caches
      .open(store)
      .then((cache) => cache.match(wanted))
      .then((kept) => kept ?? fetch(request)),
  );
});
