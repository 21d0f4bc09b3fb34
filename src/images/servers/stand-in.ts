/**
 * The program of every server that is not modelled. It takes any arguments, listens wherever the container's
 * configuration or another service expects a server, calls the services that it names, and says in its log and its
 * responses that it is not the real thing. It answers a page only after those calls, and with 502 if one has failed.
 */

import { behaviourOf } from '../../docker/behaviour/labels.ts';
import type { Dependency } from '../../docker/behaviour/settings.ts';
import type { ContainerConfig } from '../../engine/runtime/container.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppResponse, httpResponse, type IncomingRequest, textResponse } from '../../engine/runtime/sockets.ts';
import { gapSentence } from '../../lib/gap-sentence.ts';
import { selfSigned } from '../../lib/tls/pem.ts';
import { isUsersOwn } from '../catalogue/example-images.ts';
import { metadataOfImage, originOf } from '../catalogue/metadata.ts';
import { sqlWire } from '../sql/wire.on-demand.ts';
import { addressesInArguments, listenAt } from './bind-address.ts';
import { MYSQL } from './database-images.ts';
import { HEALTH_PATH, reportFailure } from './dependency-calls.ts';
import { RELAY_PORT, relayResponse, socketMounts } from './docker-socket.ts';
import {
  endsOnSignal,
  GATEWAYS,
  imageName,
  imageParts,
  pathOf,
  sendResponse,
  served,
  tcpPorts,
} from './http-server.ts';
import { configuredPorts, exposedByUser, isPort, mayBeConfiguredWith } from './own-ports.ts';
import { guessedFailureOf, serviceIdOf, startCalls } from './stand-in-calls.ts';

const HINT = 'An x-swarmscope block in a stack file can define its behaviour (see Images in the manual).';
const MONGO_HTTP_REPLY = 'It looks like you are trying to access MongoDB over HTTP on the native driver port.\n';

interface StandInState {
  /** The ports that it has opened, or opens once it is ready. */
  ports: number[];
  /** They come from the user's `EXPOSE`, and no definition replaces them. */
  followsExpose: boolean;
  argv: readonly string[];
  isReady: boolean;
  /** The requests that wait for calls, by their connection. */
  waiting: Record<string, { incoming: IncomingRequest; calls: Dependency[]; left: number }>;
}

/** The program that serves the user's own web page. It runs instead if it recognises the container's files. */
export const OWN_PAGE = 'own-page';
/** The program that runs the user's own JavaScript, if it can. */
export const NODE = 'node';

export const standIn: Program<StandInState> = {
  name: 'web-server',
  yieldsTo: [NODE, OWN_PAGE],
  // A model of a published image yields to this where the user has built something similar that cannot run.
  accepts: ({ image, earlier }) =>
    !earlier.includes('standInCode') && !(image && isUsersOwn(originOf(image).repository)),
  start(context, argv) {
    const { reason, clause } = context.explainStandIn!(context, argv);
    context.executes?.({ kind: 'stand-in', reason });
    context.log('stdout', `swarmscope: this is a stand-in for ${imageName(context)}, because ${clause}. ${HINT}`);
    const definedPorts = behaviourOf(context.config.labels).ports;
    const exposed = definedPorts || context.earlier.includes('standInCode') ? null : exposedByUser(context.image);
    const ports = definedPorts ?? (exposed ? withConfiguredPorts(exposed, context, argv) : portsOf(context, argv));
    const state: StandInState = {
      ports: [...ports],
      followsExpose: exposed !== null,
      argv,
      isReady: false,
      waiting: {},
    };
    const startup = metadataFor(context)?.startup ?? 0;
    context.standsIn?.();
    if (context.config.isJob || /^--(version|help)$/.test(argv.at(-1) ?? '')) context.exit(0);
    else if (startup > 0) context.schedule(startup, 'ready');
    else becomeReady(context, state);
    return state;
  },
  timer: becomeReady,
  addressed: openAddressedPorts,
  followsExpose: (state) => state.followsExpose,
  accept(context, _state, { connection, port }) {
    if (port === MYSQL.port) context.sockets.write(connection, sqlWire().STAND_IN_GREETING, 'greeting');
    return port === MYSQL.port;
  },
  request(context, state, incoming) {
    const { request, connection } = incoming;
    const isPage = request.protocol === 'http' ? !HEALTH_PATH.test(pathOf(incoming)) : GATEWAYS.includes(request.body);
    const calls = isPage && !request.isCheck ? startCalls(context, incoming, `${connection}/`) : [];
    if (calls.length > 0) state.waiting[connection] = { incoming, calls, left: calls.length };
    else sendResponse(context, incoming, responseTo(context, incoming));
  },
  answer(context, state, token, result) {
    const [connection = '', index] = token.split('/');
    const pending = state.waiting[connection];
    const failure = guessedFailureOf(result);
    // The page is answered at the first failed call, or else after the last one.
    if (!pending || (failure === null && --pending.left > 0)) return;
    delete state.waiting[connection];
    if (failure === null) return sendResponse(context, pending.incoming, responseTo(context, pending.incoming));
    const message = reportFailure(context, pending.calls[Number(index)]!, failure);
    const { repository } = imageParts(context);
    const text = `${message}\nThis is a stand-in: Swarmscope does not simulate ${repository}, which may not need this call.\n`;
    sendResponse(context, pending.incoming, standInPage(context, 502, text));
  },
  signal: endsOnSignal,
};

function becomeReady(context: ProgramContext, state: StandInState): void {
  state.isReady = true;
  listen(context, state.ports, state.argv);
  openAddressedPorts(context, state);
}

/** Opens the further ports at which other services call this one, as inferred from their configuration. */
function openAddressedPorts(context: ProgramContext, { ports, argv, isReady }: StandInState): void {
  const addressed = (isReady && context.wiring?.[serviceIdOf(context)]?.ports) || [];
  const added = addressed.filter((port) => !ports.includes(port));
  ports.push(...added);
  listen(context, added, argv);
}

function metadataFor({ image }: ProgramContext): ReturnType<typeof metadataOfImage> {
  return image ? metadataOfImage(image) : undefined;
}

function listen(context: ProgramContext, ports: readonly number[], argv: readonly string[]): void {
  for (const port of ports) {
    listenAt(context, port, addressesInArguments(argv, port));
    context.log('stdout', `${imageName(context)}: listening on port ${port}`);
  }
}

/** Answers a request. On the image's TLS port it rejects plain HTTP, and attaches a self-signed certificate. */
function responseTo(context: ProgramContext, incoming: IncomingRequest): AppResponse {
  if (incoming.port !== metadataFor(context)?.tlsPort) return contentFor(context, incoming);
  if (!incoming.request.tls) return httpResponse(400, 'Client sent an HTTP request to an HTTPS server.\n');
  return { ...contentFor(context, incoming), certificate: selfSigned('CN = localhost', context.hostname) };
}

function contentFor(context: ProgramContext, { request, peer, port }: IncomingRequest): AppResponse {
  const { tag, repository } = imageParts(context);
  const relayed = relayResponse(context, request);
  if (relayed) return relayed;
  if (request.bytes !== undefined && request.protocol === 'text')
    return textResponse(`-ERR ${gapSentence(`the protocol of ${repository}`)}\r\n`);
  // SQL, Redis and ZooKeeper clients get a minimal success, so that health checks and applications can go on.
  if (request.protocol === 'text' && request.body.startsWith('startup user='))
    return textResponse(JSON.stringify({ ok: true, tag: 'stand-in', columns: [], rows: [] }));
  if (request.protocol === 'text' && /(^|\n)ping$/i.test(request.body)) return textResponse('+PONG\r\n');
  if (request.protocol === 'text' && request.body.trim() === 'ruok') return textResponse('imok');
  if (metadataFor(context)?.speaksHttp === false && !ADMIN_PORTS.has(port))
    return textResponse(repository === 'mongo' ? MONGO_HTTP_REPLY : '');
  const lines = [
    `${repository} ${tag}`,
    `container: ${context.hostname}`,
    ...context.network.interfaces.map(({ name, address }) => `${name}: ${address}`),
    `request: ${request.method} ${request.path}`,
    `from: ${peer.address}`,
    `This is a stand-in: Swarmscope does not simulate ${repository}.`,
    '',
  ];
  return standInPage(context, 200, lines.join('\n'));
}

const standInPage = (context: ProgramContext, status: number, text: string): AppResponse =>
  served(context, imageParts(context).repository, { ...httpResponse(status, text), fact: 'stand-in' });

/** The HTTP ports of ZooKeeper, NATS and RabbitMQ. */
const ADMIN_PORTS = new Set([8080, 8222, 15672, 15692]);

/**
 * Returns the ports to listen on: the exposed and configured ones, or else 80. Only a server that is not in the
 * catalogue also takes the targets of its published ports, and whichever port its health check calls, so that a
 * wrong one fails for a known server, as in Docker.
 */
function portsOf(context: ProgramContext, argv: readonly string[]): number[] {
  const { config } = context;
  const isKnown = !context.image?.history && (metadataFor(context)?.exposed.length ?? 0) > 0;
  const mayServe = (port: number): boolean =>
    !isKnown ||
    context.earlier.includes('standInCode') ||
    mayBeConfiguredWith(config, port) ||
    (metadataFor(context)?.speaksHttp === false && ADMIN_PORTS.has(port));
  const own = configuredPorts({ env: config.env, health: null }, argv);
  const ports = [
    ...tcpPorts(context.image?.exposed),
    ...(isKnown ? [] : targetPorts(config)),
    ...configuredPorts(config, argv).filter((port) => own.includes(port) || mayServe(port)),
  ].filter(isPort);
  // An unknown server with the daemon's socket may be there to relay it.
  const relay = !isKnown && socketMounts(context).length > 0 ? [RELAY_PORT] : [];
  return [...new Set([...(ports.length > 0 ? ports : [80]), ...relay])];
}

/** Published ports and a health check that the image lacks only say where clients look, which may be the mistake. */
function withConfiguredPorts(
  exposed: number[],
  { image, config: { env } }: ProgramContext,
  argv: readonly string[],
): number[] {
  return [...new Set([...exposed, ...configuredPorts({ env, health: image?.health ?? null }, argv)].filter(isPort))];
}

function targetPorts({ meshPorts = [], ports, exposed = [], labels }: ContainerConfig): number[] {
  return [
    ...meshPorts,
    ...ports.flatMap(({ protocol, target }) => (protocol === 'tcp' ? target : [])),
    ...tcpPorts(exposed),
    ...Object.entries(labels).flatMap(([key, value]) => (/^traefik\..*port$/.test(key) ? Number(value) : [])),
  ];
}
