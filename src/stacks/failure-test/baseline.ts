/**
 * Prepares the copy of the cluster that every experiment of the failure test begins from: lets it settle, writes marker
 * files that reveal lost data, and finds the requests (routes) that work.
 */

import { t } from '@lingui/core/macro';
import { assess } from '../../diagnosis/assessment/assess.ts';
import { TRAITS } from '../../diagnosis/findings/finding-traits.ts';
import { CallError } from '../../protocol/call-error.ts';
import { ambientOrder } from '../../protocol/network-call.ts';
import type { NodeView, Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import { SECOND, type Trial } from '../../sandbox/copy/trial.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { type Marker, writeMarkers, writtenMarkers } from './data-markers.ts';
import { STEP, watchPlan } from './plan-watch.ts';
import { findRoutes, isBroken, type Route, works } from './routes.ts';
import { homePath, type StackPlaces } from './stack-places.ts';
import { startPlan } from './start-plan.ts';
import { readSubjects, type Subject } from './subjects.ts';

export interface TestSettings {
  start: Start;
  places: StackPlaces;
  maxOutage: number;
}

export interface Baseline extends TestSettings {
  copy(): Trial;
  snapshot: Snapshot;
  /** The nodes that are Ready. */
  nodes: readonly NodeView[];
  /** All services but jobs, by id. */
  subjects: ReadonlyMap<string, Subject>;
  /** The ids of the services that did not start. Only the first experiment judges them. */
  broken: ReadonlySet<string>;
  /** The services that run as they should. */
  services: readonly Subject[];
  /** Every route that was tried. */
  probed: readonly Route[];
  /** The routes that work. */
  routes: readonly Route[];
  /** The routes that fail or may fail, which the first experiment investigates. */
  suspect: readonly Route[];
  markers: readonly Marker[];
}

/** A port that does not answer at first is tried again after this time. */
const SLOW_START = 120 * SECOND;

/** Throws `CallError` if the cluster cannot be tested. */
export async function prepareBaseline(trial: Trial, settings: TestSettings): Promise<Baseline> {
  const { start, places } = settings;
  const { world } = trial;
  downgradeVisitors(trial);
  stopWebClients(trial);
  // Runs the copy until its services are up, or are known to stay short of tasks.
  const earlier = world.snapshot();
  const checkSettled = watchPlan(trial, startPlan(), () => true, new Map());
  let settled = null;
  while (!settled) {
    await trial.advance(STEP);
    settled = checkSettled();
  }
  if (!assess(world.snapshot()).quorum.leader)
    throw new CallError(
      earlier.quorum ? t`The swarm has no leader. Restore its quorum first.` : t`There is no swarm to test.`,
    );
  // Writes the markers, and probes the published ports.
  const paths = Object.keys(start.files ?? {}).map(homePath);
  const written = writeMarkers(trial, (folder) => paths.some((path) => path.startsWith(`${folder}/`)));
  await trial.advance(SECOND);
  const probed = await awaitRoutes(trial, start);
  const snapshot = world.snapshot();
  const subjects = readSubjects(trial, places.nameOf);
  const broken = new Set(settled.short.map(({ service }) => service.id));
  const services = subjects.filter(({ id, live }) => !broken.has(id) && live.length > 0);
  if (broken.size === 0 && services.length === 0)
    throw new CallError(t`No task keeps running, so there is nothing to test.`);
  // A fault in the network can spare a probe and fail the requests after it.
  const hasNetworkFault = diagnose(world, snapshot).findings.some(
    ({ code }) => TRAITS[code].category === 'firewall' || TRAITS[code].category === 'link',
  );
  return {
    ...settings,
    copy: trial.freeze(),
    snapshot,
    nodes: snapshot.machines.flatMap(({ power, nodeId }) =>
      snapshot.nodes.filter(({ id, state }) => power && id === nodeId && state === 'ready'),
    ),
    subjects: new Map(subjects.map((one) => [one.id, one])),
    broken,
    services,
    probed,
    routes: probed.filter(works),
    suspect: probed.filter((route) => isBroken(route) || (hasNetworkFault && works(route))),
    markers: writtenMarkers(trial, written).filter(({ serviceId }) => !broken.has(serviceId)),
  };
}

/** Visitors write data and call further services, so they become plain clients, as in a cluster that never had any. */
function downgradeVisitors(trial: Trial): void {
  const { visitors, network } = trial.world.snapshot();
  const load = network?.loads.find(({ ambient }) => ambient);
  if (load && visitors?.mode === 'visiting') trial.startLoad(ambientOrder(load.perSecond, load.timeout / 1000, false));
}

/** Stops an import's clients. `swarmscope check` has none, and the page must come to the same results. */
function stopWebClients(trial: Trial): void {
  const load = trial.world.snapshot().network?.loads.find(({ web, running, rushHour }) => web && running && !rushHour);
  if (load) trial.apply({ kind: 'load-stop', id: load.id });
}

/**
 * Finds the routes, waiting if that makes more work. Without a health check, a task runs before its program listens.
 */
async function awaitRoutes(trial: Trial, start: Start): Promise<Route[]> {
  const files = Object.values(start.files ?? {});
  const copy = trial.freeze();
  const routes = await findRoutes(copy(), files);
  if (routes.every(works)) return routes;
  const later = copy();
  await later.advance(SLOW_START);
  const more = await findRoutes(later, files);
  if (more.filter(works).length <= routes.filter(works).length) return routes;
  await trial.advance(SLOW_START);
  return more;
}
