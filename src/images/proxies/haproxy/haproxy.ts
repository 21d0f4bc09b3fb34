/** The `haproxy` executable: its options, loading and reloading, and its timers. Source: its management guide. */

import { seconds } from '../../../engine/kernel/time.ts';
import type { Program, ProgramContext } from '../../../engine/runtime/program.ts';
import { isIpv4 } from '../../../lib/subnets.ts';
import { listenAsProxy } from '../../servers/bind-address.ts';
import { endsOnSignal, imageParts } from '../../servers/http-server.ts';
import { durationOf, notModelled } from '../messages.ts';
import { exchangeOf, tunnelHandlers, tunnelled } from '../relay.ts';
import { type HaproxyConfig, isHttp, loadConfig, settingOf, wordAfter } from './config.ts';
import { type Balancer, serve, serverAnswered } from './requests.ts';
import { assignAddresses, checkInterval, finishCheck, logLine, type Server, serversOf, startCheck } from './servers.ts';
import { exampleRoutes, keepAliveIn } from './sites.ts';

interface HaproxyState extends Balancer {
  readonly paths: readonly string[];
  /** `-c` */
  readonly onlyChecks: boolean;
  /** Counts the configurations that have run, so that timers and checks of an earlier one are ignored. */
  generation: number;
  /** A configuration that waits for these names to resolve. */
  loading: { config: HaproxyConfig; servers: Server[]; names: string[] } | null;
}

/**
 * Timers and tokens are `check/GENERATION/SERVER_INDEX` for a health check, `load/NAME` for a lookup while loading, and
 * `resolve/NAME` for a periodic lookup, whose timer is `resolve/GENERATION`.
 */
export const haproxy: Program<HaproxyState> = {
  name: 'haproxy',
  start(context, argv) {
    const state: HaproxyState = {
      paths: argv.filter((_, at) => argv[at - 1] === '-f'),
      onlyChecks: argv.includes('-c'),
      generation: 0,
      loading: null,
      config: { sections: [], listeners: [], errors: [], warnings: [], skipped: [] },
      servers: [],
      stuck: {},
      waiting: {},
      tunnels: {},
    };
    // Warns of every option but -f, -c, -W, -Ws, -db, -v, -V and `--`.
    for (const option of argv.filter((word) => /^-(?!(f|c|W|Ws|db|v+|V|-)$)/.test(word)))
      logLine(context, 'WARNING', notModelled(`the option ${option}`));
    if (state.paths.length > 0) load(context, state);
    else {
      const wantsVersion = argv.some((word) => /^-v+$/.test(word));
      context.write(
        'stdout',
        `HAProxy version ${/^[\d.]+/.exec(imageParts(context).tag)?.[0] ?? '3.2'} - https://haproxy.org/\n`,
      );
      if (!wantsVersion) context.write('stderr', 'Usage : haproxy [-f <cfgfile|cfgdir>]* [ -c ] [ -v ]\n');
      context.exit(wantsVersion ? 0 : 1);
    }
    return state;
  },
  accept(context, state, incoming) {
    const isRelayed = state.config.listeners.some(({ port, frontend }) => port === incoming.port && !isHttp(frontend));
    if (isRelayed) serve(context, state, incoming);
    return isRelayed;
  },
  request(context, state, incoming) {
    if (!tunnelled(context, state, incoming)) serve(context, state, incoming);
  },
  answer(context, state, token, result) {
    const [kind, generation, index] = token.split('/');
    if (kind !== 'check') {
      const session = exchangeOf(context, state, token, result);
      if (session) serverAnswered(context, state, session, result);
    } else if (Number(generation) === state.generation)
      finishCheck(context, state.servers, state.servers[Number(index)]!, result);
  },
  resolved(context, state, token, answer) {
    const name = token.slice(token.indexOf('/') + 1);
    const addresses = answer.ok ? answer.addresses : [];
    const { loading } = state;
    if (token.startsWith('resolve/')) assignAddresses(context, state.servers, name, addresses);
    else if (loading) {
      // Each server of a backend takes an address of its own. Without resolvers, the rest share the first.
      const taken = new Map<string, number>();
      for (const server of loading.servers.filter(({ hostName, address }) => hostName === name && address === null)) {
        const key = `${server.backend.name}:${server.port}`;
        const count = taken.get(key) ?? 0;
        taken.set(key, count + 1);
        server.address = addresses[count] ?? (server.options.includes('resolvers') ? null : (addresses[0] ?? null));
        // A name that does not resolve is fatal, unless `init-addr` gives an address or `none`.
        const methods = wordAfter(server.options, 'init-addr')?.split(',') ?? [];
        if (addresses.length === 0) server.address = methods.find((word) => isIpv4(word)) ?? null;
        if (addresses.length === 0 && server.address === null && !methods.includes('none'))
          loading.config.errors.push(
            `${server.place} : 'server ${server.backend.name}/${server.name}' : could not resolve address '${name}'.`,
          );
      }
      loading.names = loading.names.filter((other) => other !== name);
      finishLoading(context, state);
    }
  },
  timer(context, state, timer) {
    const [kind, generation, index] = timer.split('/');
    if (Number(generation) !== state.generation) return;
    if (kind === 'check') {
      const server = state.servers[Number(index)]!;
      startCheck(context, server, timer);
      return context.schedule(checkInterval(server), timer);
    }
    // The other timer, `resolve`, looks the dynamic names up again and repeats itself.
    for (const name of dynamicNames(state)) context.sockets.resolve(`resolve/${name}`, name);
    const resolvers = state.config.sections.find((section) => section.kind === 'resolvers');
    context.schedule(
      durationOf(resolvers && settingOf(resolvers, 'timeout', 'resolve')?.[0], 'ms') ?? seconds(1),
      timer,
    );
  },
  keepAlive: ({ config }) => keepAliveIn(config),
  routes: ({ config }) => exampleRoutes(config),
  ...tunnelHandlers,
  signal(context, state, signal) {
    if (signal !== 'HUP' && signal !== 'USR2') return endsOnSignal(context, state, signal === 'USR1' ? 'TERM' : signal);
    logLine(context, 'NOTICE', 'Reloading HAProxy');
    if (!state.loading) load(context, state);
    return true;
  },
};

/** Returns the host names that are looked up again and again, because their server has `resolvers`. */
function dynamicNames({ servers }: HaproxyState): string[] {
  return [...new Set(servers.filter(({ options }) => options.includes('resolvers')).map(({ hostName }) => hostName))];
}

function load(context: ProgramContext, state: HaproxyState): void {
  const config = loadConfig(context, state.paths);
  const servers = config.errors.length > 0 ? [] : config.sections.flatMap(serversOf);
  const names = [...new Set(servers.filter(({ address }) => address === null).map(({ hostName }) => hostName))];
  state.loading = { config, servers, names };
  for (const name of names) context.sockets.resolve(`load/${name}`, name);
  finishLoading(context, state);
}

/** Applies or rejects the configuration that is being loaded, once all of its names have been looked up. */
function finishLoading(context: ProgramContext, state: HaproxyState): void {
  const { config, servers, names } = state.loading!;
  if (names.length > 0) return;
  state.loading = null;
  // A line that is not modelled may have opened a port.
  const mayListen = config.skipped.some((keyword) => /bind$|^\.if$/.test(keyword));
  if (config.errors.length === 0 && config.listeners.length === 0 && !mayListen)
    config.errors.push("No enabled listener found (check for 'bind' directives) ! Exiting.");
  if (config.errors.length > 0) {
    const verdict =
      servers.length > 0 && (config.listeners.length > 0 || mayListen)
        ? 'Failed to initialize server(s) addr.'
        : 'Fatal errors found in configuration.';
    for (const error of [...config.errors, verdict]) logLine(context, 'ALERT', `config : ${error}`);
    // After a failed reload, the old configuration keeps running.
    return state.generation === 0 ? context.exit(1) : logLine(context, 'WARNING', 'Loading failure!');
  }
  for (const warning of config.warnings) logLine(context, 'WARNING', warning);
  if (state.onlyChecks) {
    context.write('stdout', 'Configuration file is valid\n');
    return context.exit(0);
  }
  for (const { port } of state.config.listeners) context.sockets.unlisten(port);
  listenAsProxy(context, config.listeners);
  Object.assign(state, { config, servers, stuck: {}, generation: state.generation + 1 });
  logLine(context, 'NOTICE', 'Loading success.');
  // The first health checks start a millisecond apart.
  for (const [index, { options }] of servers.entries())
    if (options.includes('check')) context.schedule(1 + index * 1000, `check/${state.generation}/${index}`);
  if (dynamicNames(state).length > 0) context.schedule(seconds(1), `resolve/${state.generation}`);
}
