/** What the route diagram shows of a followed exchange. A caller in the cluster stands on its node, so that its packet starts there. */
import { t } from '@lingui/core/macro';
import type { Route } from '../../../diagnosis/requests/route.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Place } from '../../../protocol/request-story.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import type { Followed } from '../../state/followed.ts';
import { placeName } from '../canvas/request/step-labels.ts';
import { conditionOn, liveCondition } from '../canvas/task-condition.ts';
import { machineOf, stepsSoFar } from './followed-route.ts';
import { addressOn, type DiagramNode, type DiagramTask, type RouteModel, routeModel } from './route-model.ts';

export function followedModel(
  snapshot: Snapshot,
  machines: readonly MachineView[],
  route: Route,
  followed: Followed,
): RouteModel {
  const { story, step, exchange } = followed;
  const { caller, reused } = exchange;
  // Later steps count too, so that the nodes of a large cluster do not change places during an exchange.
  const places = story.steps.flatMap((one) =>
    one.exchange === step.exchange ? [...one.way, one.receiver ?? caller] : [],
  );
  const required = new Set(
    [caller, ...places].flatMap((place) => [machineOf(place), tileRef(place)].filter((key) => key !== null)),
  );
  const network = stepsSoFar(followed).findLast((one) => one.network !== null)?.network;
  const shown = [...machines, ...snapshot.machines.filter(({ name }) => required.has(name))];
  const model = routeModel(snapshot, shown, route, { service: undefined, network });
  const withCaller = (node: DiagramNode): DiagramNode => {
    const ref = tileRef(caller);
    if (!ref || node.name !== machineOf(caller)) return node;
    const tile = node.tasks.find((task) => task.ref === ref) ?? callerTile(snapshot, caller, ref, model);
    return { ...node, tasks: [tile, ...node.tasks.filter((task) => task !== tile)] };
  };
  const outside = [caller, ...stepsSoFar(followed).flatMap(({ way }) => way)]
    .map(({ is }) => is)
    .find((is) => is === 'client' || is === 'internet');
  return {
    ...model,
    nodes: model.nodes.map(withCaller),
    list: reused ? null : model.list,
    // The numbers of earlier calls would be taken for those of steps.
    calls: [],
    story: { required, outside },
  };
}

/** A node has a tile only if its shell is the caller. */
export function tileRef(place: Place): ObjectRef | null {
  if (place.is === 'container') return place.ref;
  return place.is === 'node' ? `machine:${place.machine}` : null;
}

function callerTile(snapshot: Snapshot, caller: Place, ref: ObjectRef, { network }: RouteModel): DiagramTask {
  const party = caller.is === 'container' ? caller : null;
  const endpoint = snapshot.network?.endpoints.find(({ container }) => container === party?.container);
  return {
    ref,
    name: party ? placeName(party, snapshot) : t`Shell`,
    fullName: party?.name ?? t`The sender of the request`,
    address: endpoint && addressOn(endpoint, network?.name),
    isGone: false,
    condition: party ? conditionOn(party.machine, ref, snapshot) : liveCondition(undefined),
    guest: {
      hueIndex: snapshot.services.find(({ id }) => id === party?.service)?.hueIndex ?? NO_SERVICE,
      isAttached: party !== null && network?.isMesh === false,
    },
  };
}
