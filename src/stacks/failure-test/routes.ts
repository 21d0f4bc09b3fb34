/** Finds the requests with which clients reach a cluster's services, by trying them on a copy. */

import type { Service } from '../../docker/engine-api.ts';
import { decodeBase64Text } from '../../lib/base64.ts';
import type { RequestHop } from '../../protocol/connection-view.ts';
import type { CallRequest, CallResult, LoadOrder } from '../../protocol/network-call.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { SECOND, type Trial } from '../../sandbox/copy/trial.ts';
import { managerOf, type Standing, standingsOf } from '../../sandbox/observer/standing.ts';
import type { Baseline } from './baseline.ts';

export interface Route {
  /** The service that publishes the port. */
  serviceId: string;
  port: number;
  /** A node that serves the port. */
  node: string;
  host: string;
  path: string;
  tls: boolean;
  /** The status of the answer, or null if there was none. */
  status: number | null;
  /** The service's program is modelled, and listens on none of the service's published ports. */
  isRefused?: boolean;
  /** The same for a stand-in. Only the checklist counts that, since a file of the real program may set its port. */
  isRefusedByStandIn?: boolean;
  /** The connection was accepted. */
  isConnected: boolean;
  /** It should speak HTTP, and gave a patient client no answer. Only the checklist looks. */
  isSilent?: boolean;
  /** The id of the service whose labels ask for this route, if no request gets through to it. */
  misses?: string;
  /** The ids of the services that the request passed through. */
  reaches: ReadonlySet<string>;
  /** The ports on which services were called along the way, by their ids. */
  dialled: ReadonlyMap<string, number>;
  /** See `databaseErrorIn`. */
  databaseError?: string | undefined;
}

type Address = Pick<Route, 'host' | 'path'>;

const ROOT: Address = { host: 'localhost', path: '/' };
/** How many combinations of a host and a path are tried. */
const MOST_ADDRESSES = 200;
const MOST_NODES_TRIED = 3;
/** Each route is a load generator, of which saved work holds a limited number. */
export const MOST_ROUTES = 24;
export const REQUEST_TIMEOUT_MS = 3000;
/** As long as a browser waits, and a little longer than a proxy does. */
export const PATIENT_MS = 65_000;
const STEP = SECOND / 10;

export const works = ({ status, misses }: Route): boolean => status !== null && status < 500 && !misses;

export const isReached = (serviceId: string, routes: readonly Route[]): boolean =>
  routes.some(({ reaches }) => reaches.has(serviceId));

export const isTraefik = ({ image }: ServiceView): boolean => /(^|\/)traefik([:@]|$)/.test(image);

/** Returns true if Traefik sends requests to the addresses of the service's tasks, and not to its virtual IP. */
export function isBehindTraefik({ service }: Standing, { routes, subjects }: Baseline): boolean {
  const labels = Object.entries(service.labels ?? {}).filter(([key]) => key.startsWith('traefik.'));
  const proxied = routes.filter(
    ({ serviceId }) => serviceId !== service.id && isTraefik(subjects.get(serviceId)!.service),
  );
  const usesVip = labels.some(([key, value]) => /(lb|loadbalancer\.)swarm$/i.test(key) && value === 'true');
  return labels.length > 0 && !usesVip && isReached(service.id, proxied);
}

type Labels = Readonly<Record<string, string>>;

const rulesIn = (labels: Labels | null | undefined): [string, string][] =>
  Object.entries(labels ?? {}).filter(([key]) => /^traefik\.(?!tcp|udp).*rule$/.test(key));

export const hasRulesOnlyOnContainers = (spec: Service['Spec']): boolean =>
  rulesIn(spec.Labels).length === 0 && rulesIn(spec.TaskTemplate.ContainerSpec?.Labels).length > 0;

/** Outside swarm mode, Traefik's Docker provider does read the labels of containers. It is not modelled, so a 404 says nothing. */
function mayUseDockerProvider(services: readonly Service[], files: readonly string[]): boolean {
  const options = services.flatMap(({ Spec }) => {
    const { Command = [], Args = [], Env = [] } = Spec.TaskTemplate.ContainerSpec ?? {};
    return [...Command, ...Args, ...Env];
  });
  const text = [...options, ...files].join('\n').replace(/#.*/g, '');
  return /providers[._]docker|--docker\b|\[docker\]|^ +docker:/im.test(text) && !/swarmmode\b(?!\W+false)/i.test(text);
}

/** A port without an answer is not enough, because it may speak another protocol than HTTP. */
export const isBroken = ({ status, isRefused = false, isSilent = false, misses }: Route): boolean =>
  isRefused || isSilent || misses !== undefined || (status ?? 0) >= 500;

/** `files` are the texts that a proxy's configuration may be among. The trial is used up. */
export async function findRoutes(
  trial: Trial,
  files: readonly string[],
  mostAddresses = MOST_ADDRESSES,
): Promise<Route[]> {
  const snapshot = trial.world.snapshot();
  const configs = trial.get<{ Spec: { Data?: string } }[]>(managerOf(snapshot), '/configs') ?? [];
  const texts = [...configs.map(({ Spec }) => decodeBase64Text(Spec.Data ?? '') ?? ''), ...files];
  const services = trial.get<Service[]>(managerOf(snapshot), '/services') ?? [];
  const asked = new Map(snapshot.services.map(({ id, labels = {} }) => [id, labels]));
  // A rule on the containers asks for a route too, although Traefik's swarm provider does not read it.
  if (!mayUseDockerProvider(services, texts))
    for (const { ID, Spec } of services)
      if (hasRulesOnlyOnContainers(Spec)) asked.set(ID, { ...Spec.TaskTemplate.ContainerSpec?.Labels, ...Spec.Labels });
  const labels = [...asked.values()].flatMap((own) => Object.entries(own));
  const addresses = addressesIn(labels, texts).slice(0, mostAddresses);
  const routes: Route[] = [];
  const throughTraefik: Route[] = [];
  for (const { service, live } of standingsOf(snapshot).values()) {
    const [first] = live;
    if (!first) continue;
    const own: Route[] = [];
    for (const { published: port, protocol } of service.ports) {
      if (protocol !== 'tcp' || port === 0) continue;
      const entry = { serviceId: service.id, port, node: first.machine };
      let plain = await probe(trial, { ...entry, ...ROOT, tls: false });
      // A fault on one node's way says nothing about the port.
      for (const node of [...new Set(live.map(({ machine }) => machine))].slice(1, MOST_NODES_TRIED)) {
        if (plain.status !== null || plain.isRefused) break;
        entry.node = node;
        plain = await probe(trial, { ...entry, ...ROOT, tls: false });
      }
      const secure = works(plain) && plain.status !== 400 ? null : await probe(trial, { ...entry, ...ROOT, tls: true });
      const found = [secure && works(secure) ? secure : plain];
      if (isTraefik(service) && !first.container.standIn) throughTraefik.push(...found);
      // A stand-in answers every path alike.
      if (!first.container.standIn && found[0]!.status !== null)
        for (const address of addresses)
          for (const tls of [false, true]) {
            const route = await probe(trial, { ...entry, ...address, tls });
            if (isTraefik(service)) throughTraefik.push(route);
            if (route.status !== null && addsTo(found, route)) found.push(route);
          }
      // HAProxy answers 503 where other servers answer 404, and nobody has asked for the root.
      const isUnrouted = found[0]!.status === 503 && found[0]!.reaches.size === 1 && found.some(works);
      own.push(...found.slice(Number(isUnrouted)));
    }
    const isDeaf = own.every((route) => route.isRefused);
    const isRefusedByStandIn = isDeaf && first.container.standIn === true;
    routes.push(...own.map((route) => ({ ...route, isRefused: isDeaf && !isRefusedByStandIn, isRefusedByStandIn })));
  }
  routes.push(...deadRoutes(snapshot, asked, throughTraefik, routes));
  const isDeep = (route: Route): number => Number(route.reaches.size > 1);
  return routes.sort((a, b) => isDeep(b) - isDeep(a));
}

/** The probes know the address only of a rule that has nothing but hosts and paths. */
const PLAIN_RULE = /^(Host\(`[\w-][\w.-]*`\)|Path(Prefix)?\(`\/[\w./-]*`\)|Host:[\w-][\w.-]*|&&|\|\||\s)+$/;

/** Returns a route for each running service whose rules Traefik follows on none of its ports. */
function deadRoutes(
  snapshot: Snapshot,
  asked: ReadonlyMap<string, Labels>,
  probes: readonly Route[],
  routes: readonly Route[],
): Route[] {
  return [...standingsOf(snapshot).values()].flatMap(({ service, live }) => {
    const labels = asked.get(service.id);
    const rules = rulesIn(labels);
    if (live.length === 0 || isTraefik(service) || labels?.['traefik.enable'] === 'false') return [];
    if (rules.some(([, rule]) => !PLAIN_RULE.test(rule)) || isReached(service.id, probes)) return [];
    const addresses = rules.map(([, rule]) => addressOf(rule));
    const own = probes.filter((one) => addresses.some(({ host, path }) => host === one.host && path === one.path));
    // Traefik gives every host the same answer on its dashboard's port, and where it redirects to HTTPS.
    const usualOn = ({ port }: Route): Route | undefined =>
      routes.find((one) => one.port === port && one.host === ROOT.host && one.path === ROOT.path);
    const telling = own.filter((one) =>
      one.status === null ? !one.tls : usualOn(one)?.status !== one.status || one.status === 404,
    );
    if (telling.some(({ status }) => status !== 404 && status !== null)) return [];
    const dead = telling.filter((one) => usualOn(one)?.status === 404);
    const worst = dead.find(({ status }) => status === null) ?? dead[0];
    return worst ? { ...worst, misses: service.id } : [];
  });
}

function addsTo(found: readonly Route[], route: Route): boolean {
  if (!works(route)) return found.every(({ host, path }) => host !== route.host || path !== route.path);
  return [...route.reaches].some((id) => !found.some((other) => works(other) && other.reaches.has(id)));
}

export type Target = Pick<Route, 'serviceId' | 'port' | 'node' | 'host' | 'path' | 'tls'>;
type Message = Pick<CallRequest, 'method' | 'headers' | 'body'>;

export const PLAIN_GET: Message = { method: 'GET', headers: {}, body: '' };

/** Sends one request, and waits for its end. */
export async function send(
  trial: Trial,
  { node, port, host, path, tls }: Target,
  { method, headers, body }: Message = PLAIN_GET,
  timeoutMs = REQUEST_TIMEOUT_MS,
): Promise<CallResult> {
  const { world } = trial;
  const hello = tls && { tls: { serverName: host, trusted: null, nowMs: 0 } };
  const id = world.openConnection('outside', {
    kind: 'connect',
    target: { host: node, port, protocol: 'tcp' },
    request: { protocol: 'http', method, path, host, headers, body, ...hello },
    timeoutMs,
  });
  let result: CallResult | undefined;
  while (!result) {
    await trial.advance(STEP);
    for (const reply of world.takeReplies()) if (reply.type === 'answered' && reply.id === id) ({ result } = reply);
  }
  return result;
}

async function probe(trial: Trial, target: Target): Promise<Route> {
  const result = await send(trial, target);
  return routeOf(target, result, trial.world.snapshot());
}

export function routeOf(
  { serviceId, port, node, host, path, tls }: Target,
  result: CallResult,
  after: Snapshot,
): Route {
  const reaches = reachedBy(result.flow, after).add(serviceId);
  const dialled = new Map(
    hopsOf(result.flow, after).flatMap(({ from, to, target }) =>
      from && to ? [[to.workload.id, target.port] as const] : [],
    ),
  );
  const isRefused = !result.ok && result.reason === 'connection refused';
  // A port without TLS answers the handshake with 400.
  const status = result.ok && !(tls && result.response.status === 400) ? result.response.status : null;
  const isConnected = result.connectMs !== undefined;
  const databaseError = databaseErrorIn(result.flow, after);
  return { serviceId, port, node, host, path, tls, status, reaches, dialled, isRefused, isConnected, databaseError };
}

/** Returns the id of the innermost service that has answered a request with a server error, or has left it unanswered. */
export const sourceOfError = (flow: number, snapshot: Snapshot): string | undefined =>
  hopsOf(flow, snapshot).findLast(({ to, request, outcome }) =>
    outcome?.ok ? outcome.status >= 500 : to && /^[A-Z]+ \//.test(request),
  )?.to?.workload.id;

const DATABASE_ERROR = /^(ERROR|FATAL)\b/;
/** A correct program runs into these, and handles them. */
const EXPECTED_ERROR = /duplicate|violates|constraint|already exists/i;

/**
 * Returns the error with which an SQL server has answered a request's last query. A program may hide it behind 200. One
 * that goes on after an error, for example by creating the missing table, has handled it.
 */
export function databaseErrorIn(flow: number, snapshot: Snapshot): string | undefined {
  const answer = hopsOf(flow, snapshot)
    .flatMap(({ request, outcome }) =>
      outcome?.ok && outcome.status === 0 && !/^ROLLBACK/i.test(request) ? outcome.answer : [],
    )
    .findLast(Boolean);
  return answer && DATABASE_ERROR.test(answer) && !EXPECTED_ERROR.test(answer) ? answer : undefined;
}

const hopsOf = (flow: number, { network }: Pick<Snapshot, 'network'>): readonly RequestHop[] =>
  network?.traces.find((trace) => trace.flow === flow)?.hops ?? [];

/** Returns the ids of the services that a request has passed through. */
export function reachedBy(flow: number, { network, inferredCalls = [] }: Snapshot): Set<string> {
  const hops = hopsOf(flow, { network });
  const reached = new Set(hops.flatMap(({ to }) => to?.workload.id ?? []));
  // A trace keeps only its first hops.
  for (const id of reached) for (const { from, to, isOff } of inferredCalls) if (from === id && !isOff) reached.add(to);
  return reached;
}

const RULE_HOST = /\bHost(?:\(\s*[`"']|:\s*)([\w.-]+)/;
const RULE_PATH = /\bPath(?:Prefix)?(?:Strip)?(?:\(\s*[`"']|:\s*)(\/[\w./-]*)/;
const CONFIG_HOST = /\b(?:server_name|hdr(?:_\w+)?\(host\)(?:\s+-i)?)\s+([a-z\d][\w.-]*)/gi;
const CONFIG_PATH = /\b(?:stats uri|monitor-uri|location(?:\s+(?:\^~|=))?|path(?:_beg)?(?:\s+-i)?)\s+(\/[\w./-]*)/g;

const addressOf = (rule: string): Address => ({
  host: RULE_HOST.exec(rule)?.[1] ?? ROOT.host,
  path: RULE_PATH.exec(rule)?.[1] ?? ROOT.path,
});

/** Returns the host names and paths that Traefik's rules and the files of nginx and HAProxy mention. */
function addressesIn(labels: readonly [string, string][], texts: readonly string[]): Address[] {
  const rules = [
    ...labels.flatMap(([key, value]) => (/^traefik\..*rule$/.test(key) ? value : [])),
    ...texts.flatMap((text) => text.match(/^\s*rule\s*[:=].*/gm) ?? []),
  ];
  const all = rules.map(addressOf);
  for (const text of texts) {
    const named = (pattern: RegExp): string[] => Array.from(text.matchAll(pattern), ([, name]) => name!);
    const [hosts, paths] = [named(CONFIG_HOST), [ROOT.path, ...named(CONFIG_PATH)]];
    for (const host of hosts.length > 0 ? hosts : [ROOT.host]) all.push(...paths.map((path) => ({ host, path })));
  }
  const distinct = new Map(all.map((address) => [address.host + address.path, address]));
  distinct.delete(ROOT.host + ROOT.path);
  return [...distinct.values()];
}

export function loadOn({ node, port, host, path, tls }: Route, perSecond: number): LoadOrder {
  const targets = [{ host: node, port }];
  return { targets, follows: port, host, path, perSecond, timeoutMs: REQUEST_TIMEOUT_MS, ...(tls && { tls }) };
}

/** `:8080`, `shop.example.com:443/orders` */
export function routeText({ host, port, path }: Route): string {
  return `${host === ROOT.host ? '' : host}:${port}${path === ROOT.path ? '' : path}`;
}

/** `:8080 (200)`. A server that speaks no HTTP has no status. */
export const answerText = (route: Route): string => routeText(route) + (route.status ? ` (${route.status})` : '');
