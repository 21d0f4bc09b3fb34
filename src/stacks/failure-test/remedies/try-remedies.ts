/**
 * Tries to fix each problem that the failure test found: makes a candidate change in a copy of the stack files, deploys
 * that on a copy of the cluster, and runs the experiments again. Only a change that passes is offered as a fix.
 */
import { t } from '@lingui/core/macro';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { CallError } from '../../../protocol/call-error.ts';
import type { FixedFiles } from '../../../protocol/checklist.ts';
import type { Experiment, Failure, Problem } from '../../../protocol/failure-test.ts';
import { SEVERITIES } from '../../../protocol/stack-problems.ts';
import { editStack } from '../../edit/edit-stack.ts';
import { hunksOf } from '../../edit/hunks.ts';
import { type Baseline, prepareBaseline } from '../baseline.ts';
import { plansFor } from '../experiments/table.ts';
import { lossBehind } from '../failures/data.ts';
import type { Plan } from '../plan.ts';
import { titleOf } from '../problems.ts';
import { coverageOf } from '../report.ts';
import { relations } from '../rounds.ts';
import { idOf, runExperiments } from '../run-experiments.ts';
import type { TestOrder } from '../test-order.ts';
import type { Change } from './change.ts';
import { changesFor } from './changes.ts';
import { homesOf } from './homes.ts';
import { filesDescribe, redeploy } from './redeploy.ts';

export interface Context extends TestOrder {
  baseline: Baseline;
  ran: readonly Experiment[];
}

/** One service that has a problem, with its remaining candidate changes. */
export interface Treatment {
  service: string;
  /** The first is being tried. */
  changes: Change[];
  /** Why the first change that failed did so. */
  setback?: string;
}

type Target = Pick<Problem, 'id' | 'experiments'>;

/** Each attempt runs the experiments again. */
const MOST_ATTEMPTS = 5;

export async function tryRemedies(
  found: readonly Problem[],
  context: Context,
): Promise<{ problems: Problem[]; fixedFiles: Map<string, FixedFiles> }> {
  const { baseline, onProgress } = context;
  const [homes, subjects] = [homesOf(baseline), [...baseline.subjects.values()]];
  const problems: Problem[] = [];
  const fixedFiles = new Map<string, FixedFiles>();
  // Why no change can be tried at all. It is null if they can, and undefined until that has been checked.
  let obstacle: string | null | undefined;
  for (const problem of found) {
    const treatments = problem.cases.map(({ service }): Treatment => {
      const subject = subjects.find((one) => one.service.name === service);
      if (!subject) return { service, changes: [] };
      return { service, changes: changesFor(problem.id, { ...subject, baseline, home: homes.get(subject.id) }) };
    });
    let result: Partial<Problem> = {};
    if (treatments.some(({ changes }) => changes.length > 0)) {
      onProgress({ done: problems.length, total: found.length, title: problem.title, isRemedy: true });
      if (obstacle === undefined) obstacle = await whyChangesCannotBeTried(context);
      const cure = obstacle === null ? await findFix(problem, treatments, context) : null;
      if (cure) fixedFiles.set(problem.id, cure.files);
      result = { fix: cure?.fix ?? null, whyNoFix: obstacle ?? describeFailedChanges(treatments, baseline) };
    }
    const cases = problem.cases.map((one, at) => {
      const { changes, setback } = treatments[at]!;
      // Drops the general advice once a change has failed, except for these kinds, whose advice goes further.
      const stillHolds = one.is === 'data-lost' || one.is === 'two-writers' || one.is === 'requests-lost';
      const generalAdvice = setback && !stillHolds ? '' : one.remedy;
      return { ...one, remedy: changes[0]?.words ?? generalAdvice };
    });
    problems.push({ ...problem, cases, ...result });
  }
  return { problems, fixedFiles };
}

/** Returns null if changes can be tried. */
export async function whyChangesCannotBeTried(context: Context): Promise<string | null> {
  const { baseline } = context;
  if (Object.keys(baseline.places.texts).length === 0)
    return t`Changes are tried only for a stack that was deployed from a file.`;
  return (await filesDescribe(baseline, context))
    ? null
    : t`No change was tried, because what runs differs from the files. Deploy them, and test again.`;
}

function describeFailedChanges(treatments: readonly Treatment[], { places }: Baseline): string {
  const failed = treatments.filter(({ changes, setback }) => setback && changes.length === 0);
  const texts = [...new Set(failed.map(({ setback }) => setback!))].map((text) => {
    const names = shortList(
      failed.filter(({ setback }) => setback === text).map(({ service }) => places.nameOf(service)),
    );
    return t`Tried for ${names}, and not offered: ${text}`;
  });
  return sentences(...texts);
}

/**
 * Returns the fix, or null if none works. The services are changed together. One whose change fails gets its next, so
 * the diff is exactly what was tried last. A fix's `price` lists its drawbacks.
 */
export async function findFix(
  problem: Target,
  treatments: readonly Treatment[],
  context: Context,
): Promise<(Pick<Problem, 'fix'> & { files: FixedFiles; recoverySeconds?: number | undefined }) | null> {
  const { texts } = context.baseline.places;
  const edited = (some: readonly Treatment[]): Record<string, string> | null =>
    editStack(
      texts,
      Object.keys(texts),
      some.flatMap(({ changes }) => changes[0]!.edits),
    );
  for (let attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
    const active = treatments.filter(({ changes }) => changes.length > 0);
    if (active.length === 0) return null;
    const after = edited(active);
    const { objections, risks, recoverySeconds } = after
      ? await retest(problem, active, after, context)
      : refusal(
          active.filter((one) => !edited([one])),
          t`It cannot be written into this file without changing something else.`,
        );
    if (after && objections.size === 0) {
      const keys = Object.keys(after);
      return {
        recoverySeconds,
        files: { before: Object.fromEntries(keys.map((key) => [key, texts[key]!])), after },
        fix: {
          services: active.map(({ service }) => service),
          price: [...new Set([...active.flatMap(({ changes }) => changes[0]!.price), ...risks])],
          changes: keys.map((file) => ({ file, diff: hunksOf(texts[file]!, after[file]!) })),
        },
      };
    }
    const blamed = active.filter(({ service }) => objections.has(service));
    for (const treatment of blamed.length > 0 ? blamed : active) {
      const { words, afterwards } = treatment.changes.shift()!;
      // A second try with more commands has come further than the first.
      if (afterwards?.length) delete treatment.setback;
      treatment.setback ??= sentences(words, objections.get(treatment.service) ?? [...objections.values()][0]);
    }
  }
  for (const one of treatments) one.changes = [];
  return null;
}

interface Retest {
  /** Why the change is rejected, by service. An objection that names no changed service counts against all. */
  objections: Map<string, string>;
  risks: string[];
  /** The longest time until all services were back after the loss of a node. */
  recoverySeconds?: number;
}

const refusal = (blamed: readonly Treatment[], why: string): Retest => ({
  objections: new Map(['', ...blamed.map(({ service }) => service)].map((name) => [name, why])),
  risks: [],
});

async function retest(
  problem: Target,
  active: readonly Treatment[],
  files: Record<string, string>,
  context: Context,
): Promise<Retest> {
  try {
    const tried = active.map(({ changes }) => changes[0]!);
    const trial = await redeploy(context.baseline, files, tried, context);
    return await judgeChange(problem, active, await prepareBaseline(trial, context.baseline), context);
  } catch (error) {
    if (error instanceof CallError)
      return refusal(
        active.filter(({ service }) => error.message.includes(`${service}:`)),
        error.message,
      );
    throw error;
  }
}

/** The lines of a stack file have moved with the change, so only a line of code is named. */
function obstacleOf({ cause, remedy, place }: Failure): string {
  const line = place && /\.[cm]?js$/.test(place.file) && `${place.file}:${place.line}`;
  return sentences(cause, line && t`Fix that first, at ${line}.`, line && remedy);
}

/**
 * Reruns the relevant experiments on the changed stack, `changedBaseline`. It objects if the problem stays, if a new
 * error appears, or if requests reach fewer services. A new problem that is no error is only listed as a risk.
 */
async function judgeChange(
  problem: Target,
  active: readonly Treatment[],
  changedBaseline: Baseline,
  context: Context,
): Promise<Retest> {
  const isTreated = (name: string): boolean => active.some(({ service }) => service === name);
  const known = context.ran.flatMap(({ failures }) => failures);
  const isNew = (one: Failure): boolean =>
    !known.some((other) => other.problem === one.problem && other.service === one.service);
  const treated = changedBaseline.services.filter(({ service }) => isTreated(service.name));
  const areRelated = relations(changedBaseline);
  const showedProblem = (plan: Plan): boolean => plan.isBaseline ?? problem.experiments.includes(idOf(plan));
  const mayBeAffected = ({ serviceId }: Plan): boolean =>
    !serviceId || treated.some(({ id }) => areRelated(id, serviceId));
  const paths = active.flatMap(({ changes }) => changes[0]!.edits.map(({ path }) => path));
  // Such a change could make two writers, who met only by chance before, meet for good.
  const movesData = paths.some((path) => path.includes('placement') || path.includes('volumes'));
  const mayBeWorse = (one: Failure): boolean => movesData && one.problem === 'two-writers' && isTreated(one.service);
  const onlyUpdates = paths.length > 0 && paths.every((path) => path.includes('update_config'));
  const plans = plansFor(changedBaseline).filter(
    (plan) => !onlyUpdates || showedProblem(plan) || plan.isUpdate || plan.kind === 'broken-release',
  );
  const result: Retest = { objections: new Map(), risks: [] };
  // Swarm may have taken the change back, and a paused update has not reached every task.
  const untaken = treated.filter(({ service }) => /paused|rollback/.test(service.updateStatus?.state ?? ''));
  for (const { name, service } of untaken)
    result.objections.set(service.name, t`The update of ${name} does not finish.`);
  if (untaken.length > 0) return result;
  // Runs the experiments that showed the problem first, because most bad changes fail there.
  for (const batch of [
    plans.filter(showedProblem),
    plans.filter((plan) => !showedProblem(plan) && mayBeAffected(plan)),
  ]) {
    const outcomes = await runExperiments(batch, changedBaseline);
    for (const { kind, recoverySeconds } of outcomes.map(({ experiment }) => experiment))
      if (kind === 'node' || kind === 'leader')
        result.recoverySeconds = Math.max(result.recoverySeconds ?? 0, recoverySeconds ?? 0);
    // Whether a loss of data also fails requests is a matter of chance, so only the loss is compared.
    const failures = outcomes.flatMap(({ experiment }) =>
      experiment.failures.filter(
        (one) => one.problem === problem.id || experiment.kind === 'start' || !lossBehind(one, experiment),
      ),
    );
    for (const failure of failures) {
      const [title, name] = [titleOf(failure.problem), changedBaseline.places.nameOf(failure.service)];
      if (failure.problem === problem.id && isTreated(failure.service))
        result.objections.set(failure.service, t`The problem stays.`);
      else if (!isNew(failure) && !mayBeWorse(failure)) continue;
      else if (SEVERITIES[failure.problem] === 'error')
        result.objections.set(
          failure.service,
          sentences(
            t`With that, ${name} has another error: ${title}.`,
            changedBaseline.isChecklist && obstacleOf(failure),
          ),
        );
      // A change that pins says so itself.
      else if (failure.problem !== 'pinned') result.risks.push(t`${name} has a new risk: ${title}.`);
    }
    if (result.objections.size > 0) return result;
  }
  const tested = coverageOf(changedBaseline);
  const hidesSomething = coverageOf(context.baseline).some(
    ({ name, requests }) => requests && !tested.some((one) => one.name === name && one.requests),
  );
  return hidesSomething ? refusal([], t`With that, requests no longer reach every service.`) : result;
}
