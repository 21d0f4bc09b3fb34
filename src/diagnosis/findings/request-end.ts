/** Classifies why the user's request failed, such as an unknown name or an unpublished port, for `request-failed`. */

import { mostRelevantLine } from '../../lib/error-line.ts';
import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { Micros } from '../../protocol/events.ts';
import type { FindingFigures, RequestEnd } from '../../protocol/finding.ts';
import type { FailedRequest } from '../../protocol/network-view.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import { isLaptop } from '../../protocol/start.ts';
import { withoutIds } from '../../protocol/task-slot.ts';
import { isNamed } from '../assessment/requests.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { lacksTasks } from './failure-causes.ts';
import { type Caller, loopbackMismatchOf, nameMismatchOf } from './name-mismatch.ts';

/** `isByProgram`: a server sent it. The address of a typed request comes from no variable. */
export function requestEndOf(request: FailedRequest, situation: Situation, isByProgram: boolean): RequestEnd {
  const end = endOf(request, situation);
  if (isByProgram) return end;
  if (end.is !== 'name-unknown') return end.is === 'loopback' ? { is: 'loopback' } : end;
  const { variable: _, ...mismatch } = end.mismatch;
  return { ...end, mismatch };
}

function endOf(request: FailedRequest, situation: Situation): RequestEnd {
  const { result, server, target, caller, refusal, drop } = request;
  if (typeof result === 'number')
    return {
      is: 'answered',
      status: result,
      server: withoutIds(server?.name ?? target.host),
      log: mostRelevantLine(server?.log ?? []),
    };
  const isLoopback = caller !== null && !caller.networks.includes('host') && /^(localhost$|127\.)/.test(target.host);
  if (isLoopback && result === 'connection refused')
    return {
      is: 'loopback',
      mismatch: loopbackMismatchOf(target.port, callerOf(request, situation), situation.snapshot),
    };
  if (refusal) return { is: 'refused', refusal };
  const known = result === 'name not found' ? unresolved(request, situation) : closedPort(request, situation);
  return (
    known ?? { is: 'dropped', node: drop?.machine ?? '', reason: drop?.reason ?? result, detail: drop?.detail ?? null }
  );
}

const callerOf = ({ caller }: FailedRequest, { snapshot: { network, networks = [] } }: Situation): Caller => ({
  id: network?.endpoints.find((one) => one.name === caller?.name)?.service ?? undefined,
  networks: networks.filter((one) => caller?.networks.includes(one.name)),
});

/** Explains a failure at a service that has a running task by now. Returns null unless that is a loop's next attempt. */
const betweenAttempts = (service: ServiceView, at: Micros, situation: Situation): RequestEnd | null =>
  lacksTasks(service, at, situation) ? { is: 'between-attempts', service: service.name } : null;

/** Explains a failed DNS lookup. Returns null if the name should have resolved. */
function unresolved(request: FailedRequest, situation: Situation): RequestEnd | null {
  const { target, caller, at } = request;
  const { services, machines, networks = [], network } = situation.snapshot;
  // `caller` is the calling container, and null for a client outside any container.
  const name = target.host.replace(/^tasks\./, '');
  const isShared = (service: ServiceView): boolean =>
    networks.some((one) => caller?.networks.includes(one.name) && service.networks?.some(({ id }) => id === one.id));
  const named = services.filter((one) => isNamed(one, name));
  const service = named.find(isShared) ?? named[0];
  const container = network?.endpoints.find((one) => one.name === name);
  if (!service && !container) {
    const mismatch = nameMismatchOf(name, callerOf(request, situation), situation.snapshot);
    const [spelled, runnerUp] = suggestSpellings(
      name,
      (caller ? services : machines).map((one) => one.name),
    );
    const meant =
      mismatch.meant ?? (spelled && !runnerUp && spelled !== name && ({ name: spelled, by: 'spelling' } as const));
    return {
      is: 'name-unknown',
      similar: meant ? meant.name : null,
      mismatch: { ...mismatch, ...(meant && { meant }) },
    };
  }
  if (!caller) return { is: 'name-outside', service: name };
  if (service && isShared(service))
    return situation.runningCount(service) > 0
      ? betweenAttempts(service, at, situation)
      : { is: 'name-without-tasks', service: name };
  if (!service && caller.networks.join() === 'bridge') return { is: 'default-bridge' };
  const sharesNetwork = container?.interfaces.some(({ networkName }) => caller.networks.includes(networkName));
  return sharesNetwork ? null : { is: 'name-apart', service: name };
}

/** Explains a request to a port that is not published. Returns null for other failures, or if it should be open. */
function closedPort(
  { target: { host, port, protocol }, drop, at }: FailedRequest,
  situation: Situation,
): RequestEnd | null {
  const { services, network } = situation.snapshot;
  // Without a manager, the services are unknown.
  if (drop?.reason !== 'port not published' || drop.detail || (!situation.hasLeader && situation.reach.total > 0))
    return null;
  const mesh = services.flatMap((service) =>
    service.ports
      .filter((one) => one.mode === 'ingress' && one.protocol === protocol)
      .map((one) => ({ ...one, service })),
  );
  const owner = mesh.find(({ published }) => published === port)?.service;
  const outside = outsideOf(drop.machine, host, Boolean(owner), situation);
  if (owner && !outside)
    return situation.runningCount(owner) > 0
      ? betweenAttempts(owner, at, situation)
      : { is: 'no-task', service: owner.name };
  // A crash loop opens and closes a host-mode port, and the explanation must not come and go with it.
  const isHostPort = ({ published, mode }: { published: number; mode: string }): boolean =>
    published === port && mode === 'host';
  const isLooping = (service: ServiceView): boolean =>
    situation.failuresOf(service).some(({ isRepeating }) => isRepeating);
  if (services.some((service) => service.ports.some(isHostPort) && isLooping(service))) return null;
  const holders = network?.endpoints.filter(({ ports }) => ports.some(isHostPort)) ?? [];
  if (holders.some(({ machine }) => machine === drop.machine)) return null;
  // The user may have dialled a service's target port in place of its published one.
  const inner = mesh.find(({ target }) => target === port);
  return {
    is: 'unpublished',
    node: drop.machine,
    port,
    elsewhere: holders[0]?.machine ?? null,
    inner: inner ? { service: inner.service.name, published: inner.published } : null,
    ...(outside && { outside }),
  };
}

/** Says that the request went to a host outside the swarm, if that is what its sender may have overlooked. */
function outsideOf(
  name: string,
  host: string,
  isInMesh: boolean,
  situation: Situation,
): FindingFigures['port-not-published']['outside'] {
  const machine = situation.machineNamed(name);
  if (machine?.swarm !== 'inactive') return undefined;
  const { machines } = situation.snapshot;
  // Whoever runs containers on the laptop may well mean it.
  const isIdleLaptop = isLaptop(machine) && machines.length > 1 && machine.containers.length === 0;
  if (!isInMesh && !isIdleLaptop) return undefined;
  const entry = machines.find(
    ({ power, cable, daemon, nodeId }) =>
      isInMesh && power && cable && daemon === 'running' && situation.nodeWithId(nodeId),
  );
  return { host, isLaptop: isLaptop(machine), entry: entry?.name ?? null };
}
