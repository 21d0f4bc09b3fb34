/**
 * The `nginx` executable: its options, loading and reloading. With the image's own configuration it is the static
 * server of `web.ts`. Any other is parsed (`load`), has its names looked up, and becomes `state.site` (`apply`).
 * Sources: nginx's "Command-line parameters", and the official image's entry point scripts.
 */

import type { Program, ProgramContext } from '../../../engine/runtime/program.ts';
import { readOptions } from '../../../lib/text/getopt.ts';
import { listenAt } from '../../servers/bind-address.ts';
import { endsOnSignal, variable } from '../../servers/http-server.ts';
import { nginxVersion, nginx as staticNginx } from '../../servers/web.ts';
import { durationOf, notModelled } from '../messages.ts';
import { endpointOf, exchangeOf, tunnelHandlers, tunnelled } from '../relay.ts';
import { isImageDefault, loadConfig, MAIN_FILE, type NginxConfig, namesToResolve, serversOn } from './config.ts';
import { DNS_TTL, DYNAMIC, isStream, logLine, type Site, serve, upstreamAnswered } from './requests.ts';
import { exampleRoutes, keepAliveIn } from './sites.ts';
import { ConfigError, filesNamed, named, parameter, setting } from './syntax.ts';
import { peerOf, peersOf } from './upstreams.ts';
import { readOnlyError } from './work-files.ts';

/** Why the configuration is loaded: to serve it (at the start, or on SIGHUP), to test it (-t), or to signal (-s). */
type Purpose = { kind: 'start' | 'reload' } | { kind: 'test'; isQuiet: boolean } | { kind: 'signal'; signal: string };

interface NginxState {
  /** Absent while the image's own configuration is in use. */
  site?: Site;
  /** The arguments of `-c` and `-g`. */
  path?: string;
  globals?: string;
  /** A configuration that waits for its names to resolve. */
  loading?: { purpose: Purpose; config: NginxConfig; addresses: Record<string, readonly string[]> };
  /** Counts the loads, so that timers of an earlier configuration are ignored. */
  generation?: number;
}

const SIGNALS = new Map([
  ['reload', 'HUP'],
  ['stop', 'TERM'],
  ['quit', 'QUIT'],
  ['reopen', 'USR1'],
]);
const FOREGROUND = 'daemon off;';
/** Token prefixes: a lookup while the configuration loads, and the periodic one of a `server NAME resolve`. */
const [LOAD, REFRESH] = ['load/', 'refresh/'];

export const nginx: Program<NginxState> = {
  name: 'nginx',
  isIdle: true,
  start(context, argv) {
    const state: NginxState = {};
    const read = readOptions(argv.slice(1), { short: 'tTqvVs:c:g:p:e:' });
    const invalid = read.ok ? read.options.operands[0] : read.error.option;
    if (!read.ok || invalid !== undefined) return quit(context, `nginx: invalid option: "${invalid}"`, 1);
    const { options } = read;
    if (options.has('v') || options.has('V')) return quit(context, `nginx version: ${nginxVersion(context)}`, 0);
    for (const option of ['p', 'e'])
      if (options.has(option)) context.log('stderr', notModelled(`the option -${option}`));
    if (options.has('c')) state.path = context.files.resolve(options.value('c')!);
    if (options.value('g') !== FOREGROUND) state.globals = options.value('g') ?? '';
    if (options.has('s')) {
      const signal = SIGNALS.get(options.value('s')!);
      if (signal === undefined) return quit(context, `nginx: invalid option: "-s ${options.value('s')}"`, 1);
      load(context, state, { kind: 'signal', signal });
    } else if (options.has('t') || options.has('T'))
      load(context, state, { kind: 'test', isQuiet: options.has('q') }, options.has('T'));
    else {
      fillTemplates(context);
      const error = readOnlyError(context, null);
      if (state.path !== undefined || !isImageDefault(context.files)) load(context, state, { kind: 'start' });
      else if (error === null) staticNginx.start(context, argv);
      else refuse(context, state, { kind: 'start' }, error);
    }
    return state;
  },
  // Simplified: the first server's time applies to all.
  keepAlive: ({ site }) => keepAliveIn(site?.config.servers[0]?.scope ?? []),
  routes: ({ site }) => (site ? exampleRoutes(site.config) : undefined),
  upstreams: ({ site }) => site?.config.upstreams.map(({ host, port }) => ({ host, port })),
  accept(context, { site }, incoming) {
    if (!site || !serversOn(site.config.servers, incoming.port).some(isStream)) return false;
    serve(context, site, incoming);
    return true;
  },
  request(context, { site }, incoming) {
    if (!site) staticNginx.request?.(context, {}, incoming);
    else if (!tunnelled(context, site, incoming)) serve(context, site, incoming);
  },
  answer(context, { site }, token, result) {
    const proxied = site && exchangeOf(context, site, token, result);
    if (proxied) upstreamAnswered(context, site, proxied, result);
  },
  resolved(context, state, token, answer) {
    // The lookup is for a configuration that is loading, a `proxy_pass` with a variable, or a `server NAME resolve`.
    const addresses = answer.ok ? answer.addresses : [];
    const { site, loading } = state;
    if (token.startsWith(LOAD) && loading) {
      loading.addresses = { ...loading.addresses, [token.slice(LOAD.length)]: addresses };
      finishLoading(context, state);
    } else if (token.startsWith(DYNAMIC) && site) {
      const group = token.slice(DYNAMIC.length);
      const resolvedPeers = addresses.map((address) => peerOf(group, endpointOf(group, 0), address, []));
      site.peers = [...site.peers.filter((peer) => peer.group !== group), ...resolvedPeers];
      if (resolvedPeers.length === 0) delete site.expiries[group];
    } else if (token.startsWith(REFRESH) && site) {
      const server = site.config.upstreams[Number(token.slice(REFRESH.length))];
      if (!server) return;
      const others = site.peers.filter(({ group, name }) => group !== server.group || name !== server.host);
      site.peers = [...others, ...peersOf(server, [...addresses].sort())];
    }
  },
  timer(context, { site, generation }, kind) {
    // The only timer is `refresh/GENERATION/UPSTREAM_INDEX`.
    const [, timerGeneration, index] = kind.split('/').map(Number);
    const server = site?.config.upstreams[index!];
    if (!site || !server || timerGeneration !== generation) return;
    context.sockets.resolve(`${REFRESH}${index}`, server.host);
    context.schedule(refreshInterval(site.config, server.group), kind);
  },
  chunk: (context, { site }, token, body) => site && tunnelHandlers.chunk?.(context, site, token, body),
  closed: (context, { site }, token) => site && tunnelHandlers.closed?.(context, site, token),
  hungUp: (context, { site }, connection) => site && tunnelHandlers.hungUp?.(context, site, connection),
  signal(context, state, signal) {
    if (signal !== 'HUP' || state.loading || (!state.site && isImageDefault(context.files)))
      return endsOnSignal(context, state, signal);
    logLine(context, 'notice', 'signal 1 (SIGHUP) received, reconfiguring');
    load(context, state, { kind: 'reload' });
    return true;
  },
};

function quit(context: ProgramContext, line: string, code: number): NginxState {
  context.write('stderr', `${line}\n`);
  context.exit(code);
  return {};
}

/** The entry point fills environment variables into `templates/*.template`, and leaves nginx's own variables alone. */
function fillTemplates(context: ProgramContext): void {
  const { files } = context;
  for (const name of files.list('/docker-entrypoint.d') ?? [])
    context.log('stderr', `swarmscope: /docker-entrypoint.d/${name} is not simulated, and is ignored.`);
  for (const template of filesNamed(files, 'templates/*.template')) {
    const output = `${variable(context, 'NGINX_ENVSUBST_OUTPUT_DIR') ?? '/etc/nginx/conf.d'}${template.slice(template.lastIndexOf('/'), -'.template'.length)}`;
    const text = (files.read(template) ?? '').replace(
      /\$\{(\w+)\}|\$(\w+)/g,
      (whole, braced, bare) => variable(context, braced ?? bare) ?? whole,
    );
    const note = files.write(output, text).ok
      ? `Running envsubst on ${template} to ${output}`
      : `ERROR: ${output} is not writable`;
    context.log('stdout', `20-envsubst-on-templates.sh: ${note}`);
  }
}

/** Reads the configuration, and starts to look up its upstreams. `dumps` prints its files, as `-T` does. */
function load(context: ProgramContext, state: NginxState, purpose: Purpose, dumps = false): void {
  if (purpose.kind === 'start')
    context.log('stdout', '/docker-entrypoint.sh: Configuration complete; ready for start up');
  const dump = (path: string, text: string): void => {
    if (dumps) context.write('stdout', `# configuration file ${path}:\n${text}\n`);
  };
  let config: NginxConfig;
  try {
    const globals = state.globals ?? FOREGROUND;
    config = loadConfig(context.files, state.path ?? MAIN_FILE, globals, dump);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return refuse(context, state, purpose, error.message);
  }
  state.loading = { purpose, config, addresses: {} };
  for (const name of namesToResolve(config)) context.sockets.resolve(`${LOAD}${name}`, name);
  finishLoading(context, state);
}

/** Reports a configuration error. After a reload the old configuration keeps running; otherwise nginx exits with 1. */
function refuse(context: ProgramContext, state: NginxState, { kind }: Purpose, error: string): void {
  if (kind === 'start' || kind === 'reload') logLine(context, 'emerg', error);
  if (kind === 'reload') return;
  const verdict = kind === 'test' ? `\nnginx: configuration file ${state.path ?? MAIN_FILE} test failed` : '';
  quit(context, `nginx: [emerg] ${error}${verdict}`, 1);
}

/** Once all names have been looked up, does what the configuration was loaded for: signal, test, start or reload. */
function finishLoading(context: ProgramContext, state: NginxState): void {
  const { purpose, config, addresses } = state.loading!;
  if (Object.keys(addresses).length < namesToResolve(config).length) return;
  delete state.loading;
  const missing = config.upstreams.find(
    ({ host, directive }) => addresses[host]?.length === 0 && !directive.args.includes('resolve'),
  );
  if (missing)
    return refuse(
      context,
      state,
      purpose,
      `host not found in upstream "${missing.written}" in ${missing.directive.place}`,
    );
  if (purpose.kind === 'signal') {
    logLine(context, 'notice', 'signal process started');
    context.signalMain(purpose.signal, 'server');
    return context.exit(0);
  }
  const unwritable = readOnlyError(context, config.main);
  if (unwritable !== null) return refuse(context, state, purpose, unwritable);
  if (purpose.kind === 'test') {
    const file = `configuration file ${state.path ?? MAIN_FILE}`;
    const lines = [
      ...config.warnings.map((text) => `[warn] ${text}`),
      `the ${file} syntax is ok`,
      `${file} test is successful`,
    ];
    if (!purpose.isQuiet) context.write('stderr', lines.map((line) => `nginx: ${line}\n`).join(''));
    return context.exit(0);
  }
  for (const text of config.warnings) logLine(context, 'warn', text);
  if (!config.staysInForeground)
    logLine(
      context,
      'warn',
      'swarmscope: without "daemon off;" the real nginx goes to the background, so as the main process it would end the container',
    );
  if (purpose.kind === 'start') logLine(context, 'notice', nginxVersion(context));
  logLine(context, 'notice', 'start worker processes');
  // The image's own configuration listens on port 80.
  const runningPorts = state.site ? portsOf(state.site.config) : [80];
  apply(context, state, config, addresses, purpose.kind === 'start' ? [] : runningPorts);
}

function portsOf({ servers }: NginxConfig): number[] {
  return [...new Set(servers.flatMap(({ listens }) => listens.map(({ port }) => port)))];
}

/** Puts a loaded configuration into service. Waiting requests and open tunnels survive a reload. */
function apply(
  context: ProgramContext,
  state: NginxState,
  config: NginxConfig,
  addresses: Readonly<Record<string, readonly string[]>>,
  openPorts: readonly number[],
): void {
  const ports = portsOf(config);
  for (const port of openPorts) context.sockets.unlisten(port);
  const listens = config.servers.flatMap((server) => server.listens);
  for (const port of ports) {
    const addresses = listens.flatMap((one) => (one.port === port ? (one.socket ?? '*') : []));
    listenAt(context, port, addresses.join());
  }
  const peers = config.upstreams.flatMap((server) => peersOf(server, addresses[server.host] ?? [server.host]));
  state.site = { waiting: {}, tunnels: {}, ...state.site, config, peers, expiries: {} };
  state.generation = (state.generation ?? 0) + 1;
  for (const [index, { directive, group }] of config.upstreams.entries())
    if (directive.args.includes('resolve'))
      context.schedule(refreshInterval(config, group), `${REFRESH}${state.generation}/${index}`);
}

/** Returns how often a `server NAME resolve` is looked up again: the `valid=` of its `resolver`, or `DNS_TTL`. */
function refreshInterval({ servers }: NginxConfig, group: string): number {
  // The first server's `http` or `stream` block, and this group's `upstream` block in it. The inner setting wins.
  const scope = servers
    .slice(0, 1)
    .flatMap(({ scope: [section] }) => [
      section,
      ...named(section, 'upstream').filter(({ args }) => args[0] === group),
    ]);
  return durationOf(parameter(setting(scope, 'resolver'), 'valid'), 's') ?? DNS_TTL;
}
