/** The `traefik` executable, versions 2 and 3: its static configuration, and the polling of its providers. */

import { seconds } from '../../../engine/kernel/time.ts';
import type { Program, ProgramContext } from '../../../engine/runtime/program.ts';
import { httpGet } from '../../../engine/runtime/sockets.ts';
import { listenAsProxy } from '../../servers/bind-address.ts';
import { type Discovery, RELAY_PORT } from '../../servers/docker-socket.ts';
import { endsOnSignal, formatDate, imageParts } from '../../servers/http-server.ts';
import { durationOf, notModelled } from '../messages.ts';
import { endpointOf, exchangeOf, tunnelHandlers, tunnelled } from '../relay.ts';
import { DEFAULT_ENDPOINT, discoverLocally, discoveryIn, discoveryRequest } from './docker-api.ts';
import { decodingError } from './known-keys.ts';
import { addFileRoutes, addSwarmRoutes } from './providers.ts';
import {
  type EntryPoint,
  exampleRoutes,
  OWN_ENTRY_POINT,
  serve,
  serverAnswered,
  type TraefikState,
} from './requests.ts';
import { finishRoutes, noRoutes } from './routes.ts';
import { below, isOn, keysOutside, type Settings, staticSettings, tables } from './settings.ts';
import { optionsFromVersion1 } from './version-1.ts';

const NEWEST = '3.6.1';
const HEALTH_CHECK = 'healthcheck';
const DISCOVER = 'discover';

/** The options that have an effect here. Any other gets a warning, and so do the `IGNORED_VALUES` of these. */
const MODELLED =
  /^(configfile|core\.defaultrulesyntax|accesslog|api(\.(insecure|dashboard))?|ping(\.entrypoint)?|(http|tls)\..*|entrypoints\.[^.]+\.(address|http\.(tls|middlewares|redirections\.entrypoint\.(to|scheme|permanent)))|providers\.file\.(filename|directory|watch)|providers\.(docker|swarm)(\.(endpoint|swarmmode|exposedbydefault|network|constraints|defaultrule|domain|watch|(swarmmode)?refreshseconds))?)$/;

/** Matches a `key=value` that has no effect here: the dashboard or watching turned off, or UDP. */
const IGNORED_VALUES = /^((api\.dashboard|providers\.\w+\.watch)=false$|entrypoints\.[^.]+\.address=.*\/udp$)/;

export const traefik: Program<TraefikState> = {
  name: 'traefik',
  start(context, argv) {
    // `source` is in the words of Traefik's log, such as `flags.` or `file: PATH`. `skipped` lines could not be parsed.
    const { settings: given, skipped, source } = staticSettings(context, argv.slice(1));
    const version = majorVersion(context, given);
    const settings = version < 2 ? optionsFromVersion1(given) : given;
    const proxy: TraefikState = {
      version,
      settings,
      entryPoints: entryPointsOf(settings),
      routes: noRoutes(),
      turns: {},
      requests: 0,
      waiting: {},
      tunnels: {},
    };
    // The first case below that applies wins: a subcommand, an error in the configuration, or else a normal start.
    const invalid =
      version >= 2 && skipped.length === 0 ? decodingError(settings, source === 'flags.' ? 'flags' : 'static') : null;
    if (argv[1] === 'version') {
      context.write('stdout', `Version:      ${versionOf(context)}\n`);
      context.exit(0);
    } else if (argv[1] === 'storeconfig') {
      log(context, 'WRN', notModelled('the command "storeconfig" of Traefik 1'));
      context.exit(version < 2 ? 0 : 1);
    } else if (argv.includes('--help') || argv.includes('-h'))
      quit(context, "swarmscope: Traefik's help is not modelled");
    else if (argv[1] === HEALTH_CHECK) checkHealth(context, proxy);
    else if (version >= 3 && 'providers.docker.swarmmode' in settings)
      quit(
        context,
        'Docker provider `swarmMode` option has been removed in v3, please use the Swarm Provider instead.',
      );
    else if (version < 3 && isOn(settings, 'providers.swarm'))
      quit(context, 'command traefik error: failed to decode configuration from flags: field not found, node: swarm');
    else if (invalid !== null) {
      const step = source.startsWith('file') ? '' : `failed to decode configuration from ${source.slice(0, -1)}: `;
      quit(context, `command traefik error: ${step}${invalid}`);
    } else {
      log(context, 'INF', `Configuration loaded from ${source}`);
      const ignored = [
        ...keysOutside(settings, MODELLED).map((key) => `the option "${key}"`),
        ...Object.entries(settings)
          .filter(([key, value]) => IGNORED_VALUES.test(`${key}=${value}`))
          .map(([key, value]) => `the value "${value}" of the option "${key}"`),
        ...skipped.map((line) => `the syntax of line ${line}`),
      ];
      if (isOn(settings, 'providers.docker') && !isOn(settings, 'providers.docker.swarmmode'))
        ignored.push('the Docker provider, which reads the labels of containers and not those of services,');
      for (const what of ignored) log(context, 'WRN', notModelled(what));
      listenAsProxy(context, proxy.entryPoints);
      poll(context, proxy);
    }
    return proxy;
  },
  routes: exampleRoutes,
  timer: poll,
  request(context, proxy, incoming) {
    if (!tunnelled(context, proxy, incoming)) serve(context, proxy, incoming);
  },
  answer(context, proxy, token, result) {
    if (token === HEALTH_CHECK) {
      const isHealthy = result.ok && result.response.status === 200;
      context.write(
        'stdout',
        isHealthy ? 'OK: /ping\n' : `Bad healthcheck status: ${result.ok ? result.response.status : result.reason}\n`,
      );
      return context.exit(isHealthy ? 0 : 1);
    }
    if (token === DISCOVER) return rebuild(context, proxy, discoveryIn(result, providerOf(proxy).endpoint));
    const delivery = exchangeOf(context, proxy, token, result);
    if (delivery) serverAnswered(context, proxy, delivery, result);
  },
  ...tunnelHandlers,
  signal: endsOnSignal,
};

function versionOf(context: ProgramContext): string {
  const { repository, tag } = imageParts(context);
  // The tag of an image that was built on Traefik says nothing about Traefik.
  if (!/(^|\/)traefik$/.test(repository) || context.image?.history) return NEWEST;
  return /^v?(\d[\d.]*)/.exec(tag)?.[1] ?? NEWEST;
}

function majorVersion(context: ProgramContext, settings: Settings): number {
  // A built image does not tell its version, but its options may.
  if (context.image?.history && isOn(settings, 'docker')) return 1;
  if (context.image?.history && 'providers.docker.swarmmode' in settings) return 2;
  return Number.parseInt(versionOf(context), 10);
}

function log(context: ProgramContext, level: 'INF' | 'WRN' | 'ERR', text: string): void {
  context.log('stdout', `${formatDate(context.now, '%FT%TZ')} ${level} ${text}`);
}

function quit(context: ProgramContext, text: string): void {
  log(context, 'ERR', text);
  context.exit(1);
}

function entryPointsOf(settings: Settings): EntryPoint[] {
  const all: EntryPoint[] = tables(settings, 'entrypoints')
    .filter(([, { address }]) => !address?.endsWith('/udp'))
    .map(([name, { address = '' }]) => {
      const { host, port } = endpointOf(address.replace('/tcp', ''), 80);
      return { name, address: host, port };
    });
  if (all.length === 0) all.push({ name: 'http', port: 80 });
  const needsOwn = isOn(settings, 'api.insecure') || (isOn(settings, 'ping') && !settings['ping.entrypoint']);
  if (needsOwn && !all.some(({ name }) => name === OWN_ENTRY_POINT)) all.push({ name: OWN_ENTRY_POINT, port: 8080 });
  return all;
}

function checkHealth(context: ProgramContext, { settings, entryPoints }: TraefikState): void {
  const entryPoint = entryPoints.find(({ name }) => name === (settings['ping.entrypoint'] ?? OWN_ENTRY_POINT));
  if (!entryPoint || !isOn(settings, 'ping'))
    return quit(context, 'Error calling healthcheck: please enable `ping` to use health check');
  context.sockets.connect(
    HEALTH_CHECK,
    { host: '127.0.0.1', port: entryPoint.port, protocol: 'tcp' },
    httpGet('localhost', '/ping'),
    { timeout: seconds(5) },
  );
}

function providerOf({ settings, version }: TraefikState): { name: string; options: Settings; endpoint: string } {
  const name = version >= 3 ? 'swarm' : 'docker';
  const options = below(settings, `providers.${name}`);
  return { name, options, endpoint: options.endpoint ?? DEFAULT_ENDPOINT };
}

/** Reads the providers and sets the next timer. Docker is asked through its socket, or through a relay over TCP. */
function poll(context: ProgramContext, proxy: TraefikState): void {
  const { settings, version } = proxy;
  const { options, endpoint } = providerOf(proxy);
  const followsSwarm = isOn(settings, version >= 3 ? 'providers.swarm' : 'providers.docker.swarmmode');
  if (!followsSwarm && !isOn(settings, 'providers.file')) return;
  context.schedule(durationOf(options.refreshseconds ?? options.swarmmoderefreshseconds, 's') ?? seconds(15), 'poll');
  const [, relay] = /^(?:tcp|http):\/\/([^/]+)/.exec(endpoint) ?? [];
  if (!followsSwarm) rebuild(context, proxy, []);
  else if (relay === undefined) rebuild(context, proxy, discoverLocally(context, endpoint));
  else {
    const target = { ...endpointOf(relay, RELAY_PORT), protocol: 'tcp' } as const;
    context.sockets.connect(DISCOVER, target, discoveryRequest(relay), { timeout: seconds(10) });
  }
}

/** Rebuilds the routes, and logs the problems that are new. If Docker cannot be reached, its last routes stay. */
function rebuild(context: ProgramContext, proxy: TraefikState, discovery: Discovery): void {
  const { settings, version, routes: before } = proxy;
  const { name, options } = providerOf(proxy);
  const routes = noRoutes();
  const syntax = settings['core.defaultrulesyntax'] === 'v2' ? 2 : version;
  if (typeof discovery === 'string') {
    log(context, 'ERR', `Provider connection error, retrying: ${discovery}`);
    if (before.routers.length > 0) return;
  } else addSwarmRoutes(context, routes, discovery, options, name, syntax);
  addFileRoutes(context, routes, below(settings, 'providers.file'), syntax);
  finishRoutes(
    routes,
    proxy.entryPoints.map(({ name }) => name),
  );
  for (const text of routes.errors) if (!before.errors.includes(text)) log(context, 'ERR', text);
  for (const text of routes.warnings) if (!before.warnings.includes(text)) log(context, 'WRN', text);
  proxy.routes = routes;
}
