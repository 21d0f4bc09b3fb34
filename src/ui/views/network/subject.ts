/**
 * Chooses what the Network view is about (its subject): one request, and the service, port and network that go with it.
 */
import { addressOf } from '../../../diagnosis/requests/names.ts';
import { isOutdated, type Route, routeOf } from '../../../diagnosis/requests/route.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { BalancerView, FlowView } from '../../../protocol/network-view.ts';
import { LOOKUP_FLOW } from '../../../protocol/request-story.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { currentOf } from '../../../protocol/story.ts';
import type { Followed } from '../../state/followed.ts';
import { serviceWithId } from '../../state/rows.ts';
import { type PublishedPort, publishedPorts } from '../shared/request/published-ports.ts';
import { asFollowedRequest } from './as-followed-request.ts';
import { lastRouteToAddress } from './direct-calls.ts';
import { hasPathFailedSince } from './failed-path.ts';
import { followedRoute } from './followed-route.ts';
import { type PickedRequest, shownFlow } from './shown-request.ts';

/** The inputs to the choice, besides the snapshot. */
export interface SubjectInputs {
  followed?: Followed | null;
  selection?: ObjectRef | null;
  picked?: PickedRequest | null;
  /** The services that pass the filter. */
  services: readonly ServiceView[];
  /** The id of the service that a lesson's step names. */
  askedId?: string | null;
  /** The port to which the user has last sent a request. */
  chosenPort?: number | null;
  /** A request of the background traffic. */
  sample?: FlowView | null;
  /** A request that has just failed, and that stays until it has been read. */
  failure?: FlowView | null;
  /** A deeper level is open, so the request stays even if its path is no longer possible. */
  isDetailOpen?: boolean;
}

export interface Subject {
  route: Route | null;
  /**
   * Where the request comes from. The user sent a `traced` one. A `copy` was typed in paused time and ran in a copy of
   * the cluster, so it has no events.
   */
  source: 'followed' | 'copy' | 'traced' | 'background' | 'none';
  /** The reason that its path is not drawn: its task has `ended`, or a node or link on it has `failed`. */
  lapse: 'ended' | 'failed' | null;
  /** The request that the user steps through, at its current step. */
  followed: Followed | null;
  /** The request to draw, at its current step. */
  drawn: Followed | null;
  /**
   * The service whose load balancers are drawn, and the name of their network. Without a manager, only its id is known.
   */
  serviceId: string | undefined;
  network: string | undefined;
  ports: PublishedPort[];
  /** The port to which the next request goes. */
  port: PublishedPort | undefined;
}

export function subjectOf(snapshot: Snapshot, choices: SubjectInputs): Subject {
  const { followed = null, services, askedId, chosenPort } = choices;
  const { route, source } = requestOf(snapshot, choices);
  const lapse = route && !isChosen(route, source, choices) ? outdatedReasonOf(snapshot, route) : null;
  const drawn = followed ?? (route && !lapse ? asFollowedRequest(snapshot, route) : null);
  const ports = publishedPorts(snapshot, services);
  const port =
    ports.find((one) => one.port === chosenPort) ?? ports.find((one) => one.service?.id === askedId) ?? ports[0];
  // A lesson's service goes before that of the background traffic, but not before that of the user's request.
  const requestTarget = route && !(askedId && source === 'background') ? targetOf(snapshot, route) : undefined;
  // Without a request, the lesson's service is shown, or else that of the port, or else the first.
  const defaultServiceId =
    askedId ?? port?.service?.id ?? balancerForPort(snapshot, port?.port)?.service ?? services[0]?.id;
  const target = requestTarget ?? defaultTarget(snapshot, defaultServiceId);
  return { route, source, lapse, followed, drawn, ports, port, ...target };
}

type Target = Pick<Subject, 'serviceId' | 'network'>;

const overlayName = ({ network }: Snapshot, id: string | undefined): string | undefined =>
  network?.overlays.find((one) => one.network === id)?.name;

/** Finds the service that a request was meant for, even if it never reached a load balancer. */
function targetOf(snapshot: Snapshot, route: Route): Target | undefined {
  const { balancing, via, flow, attempt, lookup } = route;
  const address = attempt[0] ? addressOf(attempt[0].after.dst) : lookup?.answer?.[0];
  const balancers = snapshot.network?.balancers ?? [];
  const balancer =
    balancers.find(({ key }) => key === `${balancing?.machine}/${balancing?.mark}`) ??
    (via === 'mesh' || via === 'port'
      ? balancerForPort(snapshot, flow.target.port)
      : balancers.find(({ virtualIp }) => virtualIp === address));
  if (balancer) return { serviceId: balancer.service, network: overlayName(snapshot, balancer.network) };
  const { service, attempt: hops } = lastRouteToAddress(snapshot, route) ?? route;
  return service && { serviceId: service.id, network: hops.find((hop) => hop.network)?.network };
}

/** Without a request, a service is shown on the routing mesh if it publishes a port, and else on its first network. */
function defaultTarget(snapshot: Snapshot, serviceId: string | undefined): Target {
  const meshed = snapshot.network?.balancers.find(({ service, ports }) => service === serviceId && ports.length > 0);
  const firstNetwork = serviceWithId(snapshot, serviceId ?? null)?.networks?.[0];
  return { serviceId, network: overlayName(snapshot, meshed?.network ?? firstNetwork?.id) };
}

/**
 * Picks the request to show, and says where it comes from. The first that exists wins: the one being stepped through,
 * one typed in paused time, an unread failure, one that the user sent, a sample of the background traffic.
 */
function requestOf(snapshot: Snapshot, choices: SubjectInputs): Pick<Subject, 'route' | 'source'> {
  const { followed, selection = null, picked = null, askedId, sample, failure, isDetailOpen } = choices;
  if (followed) return { route: followedRoute(snapshot, followed), source: 'followed' };
  const typed = snapshot.typedRequest;
  if (typed?.ref.copyOf !== undefined && typed.ref.flow !== LOOKUP_FLOW)
    return { route: routeOf(snapshot, typed.flow), source: 'copy' };
  const traced = shownFlow(
    snapshot.network,
    selection,
    picked,
    (one) => routeOf(snapshot, one).service?.id === askedId,
  );
  const isUserInspecting = isDetailOpen || selection?.startsWith('flow:');
  const flow = (isUserInspecting ? null : failure) ?? traced ?? sample;
  const yieldsToCaption = !traced && !picked && !isDetailOpen && isCaptionBusy(snapshot);
  if (!flow || yieldsToCaption) return { route: null, source: 'none' };
  return { route: routeOf(snapshot, flow), source: traced ? 'traced' : 'background' };
}

/** Returns true while the caption narrates something other than requests. Background traffic would compete with it. */
export function isCaptionBusy({ story }: Snapshot): boolean {
  const phase = story && currentOf(story).phase.is;
  return Boolean(phase) && phase !== 'recap' && phase !== 'still-serving';
}

/** Returns true if the user asked for this request. Only then is its path drawn even if it is outdated. */
function isChosen(
  { flow }: Route,
  source: Subject['source'],
  { selection, picked, isDetailOpen }: SubjectInputs,
): boolean {
  const isAsked = selection?.startsWith('flow:') || picked?.id === flow.id;
  return source === 'followed' || source === 'copy' || Boolean(isDetailOpen || isAsked);
}

function outdatedReasonOf(snapshot: Snapshot, route: Route): Subject['lapse'] {
  if (hasPathFailedSince(snapshot, route)) return 'failed';
  return isOutdated(snapshot, route) ? 'ended' : null;
}

const balancerForPort = ({ network }: Snapshot, port: number | undefined): BalancerView | undefined =>
  network?.balancers.find(({ ports }) => ports.some(({ published }) => published === port));
