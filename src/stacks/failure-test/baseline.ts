/**
 * Prepares the copy of the cluster that every experiment of the failure test begins from: lets it settle, writes marker
 * files that reveal lost data, and finds the requests (routes) that work.
 */

import { t } from '@lingui/core/macro';
import { assess } from '../../diagnosis/assessment/assess.ts';
import { TRAITS } from '../../diagnosis/findings/finding-traits.ts';
import { retrying } from '../../lib/retry.ts';
import { CallError } from '../../protocol/call-error.ts';
import { homePath } from '../../protocol/host-files.ts';
import { ambientOrder } from '../../protocol/network-call.ts';
import type { NodeView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import { SECOND, type Trial } from '../../sandbox/copy/trial.ts';
import { Observer } from '../../sandbox/observer/observer.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { isSuppliedRegistry } from '../clients/service-roles.ts';
import { type Attempt, submitForm } from './attempts.ts';
import { mayBeSilent } from './code-lines.ts';
import { filesInContainers } from './container-files.ts';
import { type Marker, writeMarkers, writtenMarkers } from './data-markers.ts';
import type { OwnRequest } from './own-requests.ts';
import type { Request } from './page/page-call.ts';
import { type Observation, STEP, watchPlan } from './plan-watch.ts';
import { findRoutes, isBroken, type Route, send, works } from './routes.ts';
import type { StackPlaces } from './stack-places.ts';
import type { StackSource } from './stack-source.ts';
import { startPlan } from './start-plan.ts';
import { readSubjects, registriesOf, type Subject } from './subjects.ts';
import type { Visit } from './visit.ts';

export interface TestSettings {
  start: Start;
  places: StackPlaces;
  source: StackSource | null;
  maxOutage: number;
  /** The checklist judges only the source's stack, and demands more of it. The README lists what. */
  isChecklist: boolean;
  /** The user's own requests, which only the checklist repeats. */
  requests: readonly OwnRequest[];
}

export interface Baseline extends TestSettings {
  copy(): Trial;
  /** The same without the test's markers. */
  unmarkedCopy(): Trial;
  /** The ids of the services whose failures are not reported. */
  ignored: ReadonlySet<string>;
  snapshot: Snapshot;
  /** The nodes that are Ready. */
  nodes: readonly NodeView[];
  /** All services but jobs, by id. */
  subjects: ReadonlyMap<string, Subject>;
  /** The ids of the services that did not start. Only the first experiment judges them. */
  broken: ReadonlySet<string>;
  /** The services that run as they should. */
  services: readonly Subject[];
  /** The ids of the services that listen on a port. */
  listening: ReadonlySet<string>;
  /** Every route that was tried. */
  probed: readonly Route[];
  /** The routes that work. */
  routes: readonly Route[];
  /** The routes that fail or may fail, which the first experiment investigates. */
  suspect: readonly Route[];
  markers: readonly Marker[];
  /** The user's own programs' writes outside every mount, by service id. Only the checklist looks. */
  looseFiles: ReadonlyMap<string, readonly string[]>;
  /** The results of the checklist's visit to the pages. */
  visit: Pick<Visit, 'answered' | 'gaps'>;
  /** The pages' forms, which only the checklist submits, on a copy of its own. It adds the user's requests. */
  attempts: readonly Attempt[];
  /** The writes among them that only the program's memory keeps. */
  keptInMemory?: readonly Request[];
  /** The names of a program whose start deletes data, and of that database. Only the checklist looks. */
  wiped?: { program: string; store: string } | undefined;
}

/** A port that does not answer at first is tried again after this time. */
const SLOW_START = 120 * SECOND;

/** Throws `CallError` if the cluster cannot be tested. */
export async function prepareBaseline(trial: Trial, settings: TestSettings): Promise<Baseline> {
  const { start, places, source, isChecklist } = settings;
  const { world } = trial;
  downgradeVisitors(trial);
  stopWebClients(trial);
  const earlier = world.snapshot();
  const foreign = earlier.services.filter(({ stack }) => isChecklist && stack !== source?.stack);
  const registries = registriesOf(earlier, source?.stack);
  const ignored = new Set(foreign.flatMap((one) => (registries.has(one.id) && !isSuppliedRegistry(one) ? [] : one.id)));
  const isOwn = (id: string): boolean => foreign.every((one) => one.id !== id);
  let settled = await settle(trial, ignored);
  // A deployment may have begun a rolling update.
  if (source && world.snapshot().services.some(isUpdating)) {
    await new Observer(world, { isFinal: ({ updating }) => updating.length === 0 }).follow(trial);
    settled = await settle(trial, ignored);
  }
  if (!assess(world.snapshot()).quorum.leader)
    throw new CallError(
      earlier.quorum ? t`The swarm has no leader. Restore its quorum first.` : t`There is no swarm to test.`,
    );
  // Writes the markers, and probes the published ports.
  const unmarkedCopy = trial.freeze();
  const files = { ...source?.project, ...start.files };
  const paths = Object.keys(files).map(homePath);
  const isGiven = (folder: string): boolean => paths.some((path) => path.startsWith(`${folder}/`));
  const written = writeMarkers(trial, isGiven, isChecklist);
  await trial.advance(SECOND);
  const explore = async (copy: Trial): Promise<Visit> => {
    const routes = (await findRoutes(copy, Object.values(files))).filter(({ reaches, misses }) =>
      [...reaches, ...(misses ? [misses] : [])].some(isOwn),
    );
    if (!isChecklist) return { routes, answered: [], forms: [], gaps: [] };
    // Its parsers are large, and the lessons' trials do without them.
    const { visit } = await retrying(() => import('./visit.ts'));
    return visit(copy, routes, { requests: settings.requests, mayBeSilent: mayBeSilent(settings) });
  };
  const { routes: probed, forms, ...visit } = await awaitRoutes(trial, explore);
  const snapshot = world.snapshot();
  const subjects = readSubjects(trial, places.nameOf);
  const broken = new Set(settled.short.map(({ service }) => service.id));
  const services = subjects.filter(({ id, live }) => isOwn(id) && !broken.has(id) && live.length > 0);
  if (broken.size === 0 && services.length === 0)
    throw new CallError(t`No task keeps running, so there is nothing to test.`);
  // A fault in the network can spare a probe and fail the requests after it.
  const hasNetworkFault = diagnose(world, snapshot).findings.some(
    ({ code }) => TRAITS[code].category === 'firewall' || TRAITS[code].category === 'link',
  );
  const copy = trial.freeze();
  const used = isChecklist && services.some(({ isOwnCode }) => isOwnCode) ? copy() : null;
  const attempts: Attempt[] = [];
  if (used) {
    // A read may write a file too.
    for (const route of probed.filter(works)) await send(used, route);
    for (const form of forms) attempts.push(await submitForm(used, form));
  }
  return {
    ...settings,
    copy,
    looseFiles: used ? filesInContainers(used) : new Map(),
    visit,
    attempts,
    unmarkedCopy,
    ignored,
    snapshot,
    nodes: snapshot.machines.flatMap(({ power, nodeId }) =>
      snapshot.nodes.filter(({ id, state }) => power && id === nodeId && state === 'ready'),
    ),
    subjects: new Map(subjects.map((one) => [one.id, one])),
    broken,
    services,
    listening: new Set(world.listeningPorts().keys()),
    probed,
    routes: probed.filter(works),
    suspect: probed.filter(
      (route) => isBroken(route) || (isChecklist && route.isRefusedByStandIn) || (hasNetworkFault && works(route)),
    ),
    markers: writtenMarkers(trial, written).filter(
      ({ serviceId }) => !broken.has(serviceId) && !ignored.has(serviceId),
    ),
  };
}

const isUpdating = ({ updateStatus }: ServiceView): boolean =>
  /updating|rollback_started/.test(updateStatus?.state ?? '');

/** Runs the copy until its services are up, or are known to stay short of tasks. */
async function settle(trial: Trial, ignored: ReadonlySet<string>): Promise<Observation> {
  const look = watchPlan(trial, startPlan(), (id) => !ignored.has(id), new Map());
  for (;;) {
    await trial.advance(STEP);
    const settled = look();
    if (settled) return settled;
  }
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
async function awaitRoutes(trial: Trial, explore: (copy: Trial) => Promise<Visit>): Promise<Visit> {
  const copy = trial.freeze();
  const first = await explore(copy());
  if (first.routes.every(works)) return first;
  const later = copy();
  await later.advance(SLOW_START);
  const second = await explore(later);
  const successes = ({ routes, answered }: Visit): number => routes.filter(works).length + answered.length;
  if (successes(second) <= successes(first)) return first;
  await trial.advance(SLOW_START);
  return second;
}
