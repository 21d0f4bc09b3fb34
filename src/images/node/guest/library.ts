/**
 * What a program can load, and the source of each: a path from this folder, or a package. Its default export becomes
 * `module.exports`. Each is compiled only when a process first requires it.
 */

/** Node's own modules. */
export const BUILT_IN: Readonly<Record<string, string>> = {
  assert: './modules/assert.ts',
  'assert/strict': './modules/assert-strict.ts',
  async_hooks: './modules/async-hooks.ts',
  buffer: './modules/buffer.ts',
  cluster: './modules/cluster.ts',
  console: './modules/console.ts',
  constants: './modules/constants.ts',
  crypto: './modules/crypto.ts',
  diagnostics_channel: './modules/diagnostics-channel.ts',
  dns: './modules/dns.ts',
  'dns/promises': './modules/dns-promises.ts',
  events: './modules/events.ts',
  fs: './modules/fs/fs.ts',
  'fs/promises': './modules/fs/promises.ts',
  http: './modules/http/http.ts',
  https: './modules/http/https.ts',
  module: './loader/module.ts',
  net: './modules/net/net.ts',
  os: './modules/os.ts',
  path: './modules/path.ts',
  'path/posix': './modules/path.ts',
  perf_hooks: './modules/perf-hooks.ts',
  process: './modules/process.ts',
  punycode: 'punycode/punycode.js',
  querystring: './modules/querystring.ts',
  stream: './modules/stream.ts',
  'stream/consumers': './modules/stream-consumers.ts',
  'stream/promises': './modules/stream-promises.ts',
  string_decoder: 'string_decoder/lib/string_decoder.js',
  test: './modules/node-test.ts',
  timers: './modules/timers.ts',
  'timers/promises': './modules/timers-promises.ts',
  tls: './modules/tls.ts',
  tty: './modules/tty.ts',
  url: './modules/url.ts',
  util: './modules/util.ts',
  'util/types': './modules/util-types.ts',
  v8: './modules/v8.ts',
  vm: './modules/vm.ts',
  worker_threads: './modules/worker-threads.ts',
  zlib: './modules/zlib.ts',
};

/** `NAME@N` serves the versions up to N. */
export const FROM_NPM: Readonly<Record<string, string>> = {
  axios: 'axios',
  'body-parser': 'body-parser',
  'body-parser@1': './packages/body-parser-1.ts',
  'cookie-parser': 'cookie-parser',
  cors: 'cors',
  dotenv: 'dotenv',
  'dotenv/config': 'dotenv/config',
  'dotenv@16': './packages/dotenv-16.ts',
  ejs: 'ejs',
  'escape-html': 'escape-html',
  express: 'express',
  'express@4': 'express4',
  helmet: 'helmet',
  ioredis: 'ioredis',
  'ioredis@5': 'ioredis5',
  morgan: 'morgan',
  mysql2: 'mysql2',
  'mysql2/promise': 'mysql2/promise',
  nanoid: './packages/nanoid.ts',
  pg: 'pg',
  redis: 'redis',
  'redis@3': './packages/redis-3.ts',
  'redis@4': 'redis4',
  'redis@5': 'redis5',
  uuid: './packages/uuid.ts',
};

/** Parts of the above and of the globals, which are too large to compile for every program. */
export const PARTS: Readonly<Record<string, string>> = {
  'part/bcrypt': './packages/bcrypt.ts',
  'part/bcryptjs': './packages/bcryptjs.ts',
  'part/clone': './web/clone.ts',
  'part/events': './web/events.ts',
  'part/export-names': './loader/export-names.ts',
  'part/fetch': './web/fetch.ts',
  'part/file-streams': './modules/fs/streams.ts',
  'part/formats': './web/formats.ts',
  'part/inspect': 'node-inspect-extracted',
  'part/rimraf': './tools/rimraf.ts',
  'part/socket': './modules/net/socket.ts',
  'part/socket-server': './modules/net/server.ts',
  'part/subtle': './web/subtle.ts',
  'part/text': './web/text.ts',
  'part/tsc': './tools/tsc.ts',
  'part/typescript': './loader/typescript.ts',
  'part/url': './web/url.ts',
};

/** What the packages above get in place of a dependency: a file of this folder, or an entry above. */
export const REPLACED: Readonly<Record<string, string>> = {
  // Its tables of characters are larger than Express.
  'iconv-lite': './packages/iconv-lite.ts',
  // Packages only ask whether these exist.
  'supports-color': './packages/absent.cjs',
  'abort-controller': './packages/absent.cjs',
  'form-data': './packages/absent.cjs',
  // The clients need these only for TLS to Amazon, for a native driver, on Cloudflare, for metrics and for debugging.
  'aws-ssl-profiles': './packages/absent.cjs',
  cardinal: './packages/absent.cjs',
  'pg-native': './packages/absent.cjs',
  'pg-cloudflare': './packages/absent.cjs',
  '@opentelemetry/api': './packages/absent.cjs',
  'process/': 'process',
};

/** The files of packages that a file of this folder replaces. */
export const REPLACED_FILES: Readonly<Record<string, string>> = {
  'axios/lib/adapters/fetch.js': './packages/axios-adapter.ts',
  'axios/lib/adapters/http.js': './packages/axios-adapter.ts',
};
