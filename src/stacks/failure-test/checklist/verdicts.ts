/** Reads the five promises from the experiments that have run so far. */
import { t } from '@lingui/core/macro';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { duration, shortList } from '../../../diagnosis/words/wording.ts';
import { type Breach, PROMISES, type PromiseId, type PromiseVerdict } from '../../../protocol/checklist.ts';
import { replacesOwnCode } from '../../../protocol/execution.ts';
import type { Experiment, ExperimentKind, Failure } from '../../../protocol/failure-test.ts';
import { isRead } from '../../../sandbox/simulation/world-driver.ts';
import { type Attempt, isAccepted } from '../attempts.ts';
import type { Baseline } from '../baseline.ts';
import { harmsData, lossBehind } from '../failures/data.ts';
import { callText, shapeOf } from '../page/page-call.ts';
import type { Plan } from '../plan.ts';
import { coverageOf } from '../report.ts';
import { answerText, isReached } from '../routes.ts';
import { idOf } from '../run-experiments.ts';
import type { Subject } from '../subjects.ts';
import { checkExample } from './check-example.ts';
import { whyAnswersIsOpen } from './open-answers.ts';

interface Case {
  experiment: Experiment;
  failure: Failure;
}

export const promiseOfKind = (kind: ExperimentKind): PromiseId =>
  kind === 'start' ? 'answers' : kind === 'update' ? 'updates' : kind === 'broken-release' ? 'rollback' : 'survives';

/** The only judged service beside the stack is a registry that the user has made. */
const isOfRegistry = ({ service }: Failure, { source }: Baseline): boolean => !service.startsWith(`${source?.stack}_`);

function promiseOf({ experiment, failure }: Case, baseline: Baseline): PromiseId | null {
  // A service that is meant to end has promised nothing.
  if (failure.problem === 'runs-once') return null;
  if (harmsData(failure)) return isOfRegistry(failure, baseline) ? 'survives' : 'data';
  return failure.problem === 'members-stop-together' || failure.problem === 'update-stuck'
    ? 'updates'
    : promiseOfKind(experiment.kind);
}

const casesOf = (ran: readonly Experiment[]): Case[] =>
  ran.flatMap((experiment) => experiment.failures.map((failure) => ({ experiment, failure })));

/** Returns true if the stack fails before any fault, whoever is to blame. */
export const isDown = (ran: readonly Experiment[], baseline: Baseline): boolean =>
  casesOf(ran).some((one) => promiseOf(one, baseline) === 'answers');

/** `plans` are all that will run. An acceptance in the file keeps no promise. */
export function verdictsOf(plans: readonly Plan[], ran: readonly Experiment[], baseline: Baseline): PromiseVerdict[] {
  const cases = casesOf(ran);
  const waiting = plans.filter((plan) => ran.every(({ id }) => id !== idOf(plan)));
  return PROMISES.map((id): PromiseVerdict => {
    const standIns = standInsOf(id, baseline);
    if (id !== 'answers' && isDown(ran, baseline))
      return { id, state: 'untested', note: t`It is tried once the stack answers.`, standIns: [] };
    const all = cases.filter((one) => promiseOf(one, baseline) === id);
    const own = all.filter(({ failure }) => !failure.excuse);
    // Any experiment can lose data.
    const isOpen = waiting.some(({ kind }) => id === 'data' || promiseOfKind(kind) === id);
    // A failure that is known from the start gives way to one that can be watched.
    const watchable = own.find(({ experiment }) => experiment.kind !== 'start' || id === 'updates');
    const first = watchable ?? (isOpen ? undefined : own[0]);
    if (first) {
      const breach = breachOf(rootOf(first), id, baseline);
      return { id, state: 'broken', note: breach.lead, standIns, breach };
    }
    if (isOpen) return { id, state: 'waiting', note: '', standIns };
    if (all[0]) return { id, state: 'open', note: all[0].failure.excuse!, standIns };
    const loss = id === 'data' && lossByProgram(baseline);
    if (loss) return { id, state: 'open', note: loss, standIns };
    const empty = id === 'data' ? emptyStores(baseline) : [];
    if (empty.length > 0) {
      const names = namesOf(empty);
      const note = t`${names} holds nothing yet. Store something through your application, for example in the Browser.`;
      return { id, state: 'untested', note, standIns: [], awaitsData: empty.map((one) => one.id) };
    }
    const open = id === 'answers' && whyAnswersIsOpen(baseline);
    if (open) return { id, state: 'open', note: open, standIns };
    const gap = whyUntested(id, plans, baseline);
    if (gap) return { id, state: 'untested', note: gap, standIns: [] };
    const isReadOnly = id === 'answers' && writesOf(baseline).length === 0;
    const state = standIns.length > 0 ? 'assumed' : 'kept';
    return { id, state, note: scopeOf(id, ran, baseline), standIns, ...(isReadOnly && { isReadOnly }) };
  });
}

/** Describes a loss of data that lies in the user's code, and for which no setting is a remedy. */
function lossByProgram({ keptInMemory = [], wiped }: Baseline): string | undefined {
  const unstored = shortList(keptInMemory.map(callText));
  if (unstored)
    return t`The data of ${unstored} reaches no database or file. It stays in one task's memory, and ends with it.`;
  if (!wiped) return undefined;
  const { program, store } = wiped;
  return t`After a new task of ${program} has started, ${store} holds less than before. Does the program delete data at its start?`;
}

const writesOf = ({ attempts }: Baseline): Attempt[] => attempts.filter((one) => !isRead(one) && isAccepted(one));

/** A loss that is only foreseen at the start has caused nothing yet. */
const rootOf = ({ experiment, failure }: Case): Case => ({
  experiment,
  failure: (experiment.kind !== 'start' && lossBehind(failure, experiment)) || failure,
});

function breachOf(one: Case, promise: PromiseId, baseline: Baseline): Breach {
  const { problem, service, cause, remedy, place, symptom } = one.failure;
  const advice = sentences(remedy, checkExample(one.failure, baseline));
  const { id: experiment, kind, title } = one.experiment;
  const lead = leadOf(one, promise, baseline);
  const rest = lead ? symptom : kind === 'start' ? '' : t`Seen in the experiment "${title}".`;
  return { problem, service, experiment, lead: lead ?? symptom, rest, cause, advice, place };
}

/** Returns null if the failure's own symptom says it best. */
function leadOf({ experiment, failure }: Case, promise: PromiseId, baseline: Baseline): string | null {
  const name = baseline.places.nameOf(failure.service);
  const { kind, subject: node } = experiment;
  const isNodeLost = kind === 'node' || kind === 'leader';
  if (kind === 'start') return null;
  if (failure.is === 'data-lost' && isOfRegistry(failure, baseline))
    return isNodeLost ? t`If ${node} fails, the registry loses your images.` : null;
  if (failure.is === 'data-lost')
    return isNodeLost ? t`If ${node} fails, ${name} loses its data.` : t`A new task of ${name} lacks its data.`;
  if (failure.problem === 'update-loses-requests') return t`Visitors get errors while ${name} is updated.`;
  if (promise === 'rollback') return t`A bad version of ${name} is not rolled back.`;
  return isNodeLost && promise === 'survives' ? t`${name} does not survive the loss of ${node}.` : null;
}

const namesOf = (subjects: readonly Pick<Subject, 'name'>[]): string => shortList(subjects.map(({ name }) => name));

function standInsOf(id: PromiseId, { services }: Baseline): string[] {
  // Where a known server keeps its data does not depend on its program.
  return services.flatMap(({ name, live, store, behaviour }) => {
    const { standIn, execution } = live[0]!.container;
    const isImitated =
      standIn ||
      (execution && replacesOwnCode(execution)) ||
      (behaviour.response ?? behaviour.status ?? behaviour.ports ?? behaviour.calls) !== undefined;
    return isImitated && !(store && id === 'data') ? name : [];
  });
}

/** Returns the databases, if the user's own program has yet to store anything in any of them. */
function emptyStores({ services, markers, attempts }: Baseline): Subject[] {
  if (attempts.some(({ isStored }) => isStored)) return [];
  const stores = services.filter(
    ({ id, store, live }) => store && !live[0]!.container.standIn && markers.some(({ serviceId }) => serviceId === id),
  );
  const isEmpty = stores.every(({ live }) => live.every(({ container }) => !container.holds?.count));
  return isEmpty && services.some(({ isOwnCode }) => isOwnCode) ? stores : [];
}

function whyUntested(id: PromiseId, plans: readonly Plan[], { routes, services, markers }: Baseline): string | null {
  const programs = services.filter(({ store }) => !store);
  if (id === 'answers' && routes.length === 0) return t`No published port answers, so no requests were sent.`;
  if (id === 'updates' && !programs.some((one) => isReached(one.id, routes)))
    return t`No request reaches a program that could be updated.`;
  if (id === 'rollback' && plans.every(({ kind }) => kind !== 'broken-release'))
    return t`No service is meant to keep running.`;
  if (id === 'data' && !services.some((one) => markers.some(({ serviceId }) => serviceId === one.id)))
    return t`The stack has no database or volume. What a program keeps in its memory or its container ends with its task.`;
  return null;
}

/** Says what a kept promise covers. */
function scopeOf(id: PromiseId, ran: readonly Experiment[], baseline: Baseline): string {
  const { routes, services, markers } = baseline;
  switch (id) {
    case 'answers': {
      const { visit, attempts } = baseline;
      const shown = visit.answered.length > 0 ? visit.answered : routes;
      const answers = shortList(shown.map(answerText));
      const unreached = namesOf(
        services.filter(({ id }) => ![...routes, ...attempts].some(({ reaches }) => reaches.has(id))),
      );
      const writes = shortList([
        ...new Set(writesOf(baseline).map(({ method, path }) => callText({ method, path: shapeOf(path) }))),
      ]);
      return sentences(
        t`Every service runs, with answers from ${answers}.`,
        writes ? t`It accepts ${writes}.` : t`Only reads were tried.`,
        unreached && t`No request reached ${unreached}.`,
      );
    }
    case 'survives': {
      const losses = ran.filter(({ kind }) => kind === 'node' || kind === 'leader');
      const time = duration(Math.max(...losses.map(({ recoverySeconds }) => recoverySeconds ?? 0)));
      return sentences(
        t`Whichever node fails, every service is back within ${time}. Requests may fail until then.`,
        losses.some(({ failures }) => failures.some(harmsData)) && t`Its data is another promise.`,
      );
    }
    case 'data': {
      const marked = services.filter((one) => markers.some(({ serviceId }) => serviceId === one.id));
      const isKnown = ({ id, isOwnCode }: Subject): boolean =>
        isOwnCode || markers.some((one) => one.serviceId === id && (one.folder || one.isImageVolume));
      const [names, unsure] = [namesOf(marked.filter(isKnown)), namesOf(marked.filter((one) => !isKnown(one)))];
      const unmarked = namesOf(coverageOf(baseline).filter(({ tasks, data }) => tasks && data === false));
      return sentences(
        names && t`Every new task of ${names} finds its data. That is no backup.`,
        unsure &&
          t`Every new task of ${unsure} finds its volume. Whether its program keeps its data there is not known.`,
        unmarked && t`The data of ${unmarked} was not tested.`,
      );
    }
    case 'updates': {
      const names = namesOf(services.filter((one) => !one.store && isReached(one.id, routes)));
      const stores = namesOf(services.filter(({ store, cluster }) => store && !cluster));
      return sentences(
        t`An update of ${names} loses no request.`,
        stores && t`An update of ${stores} itself still interrupts its callers.`,
      );
    }
    case 'rollback':
      return t`Swarm takes back a version that cannot be pulled, and one that crashes at its start.`;
  }
}
