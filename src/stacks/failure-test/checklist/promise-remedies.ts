/** Finds the remedies for a broken promise. Where the report offers one fix, the checklist compares alternatives. */
import { t } from '@lingui/core/macro';
import { duration } from '../../../diagnosis/words/wording.ts';
import type { Breach, Remedies, Remedy } from '../../../protocol/checklist.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { ProblemId } from '../../../protocol/stack-problems.ts';
import { hasFailed } from '../attempts.ts';
import { appendOnlyAdvice, savesRarely } from '../failures/data.ts';
import { at, type Change, type Option, type Patient, stopFirst, together } from '../remedies/change.ts';
import {
  changesFor,
  fixedHostname,
  noFailureRatio,
  oneAtATime,
  restartCallers,
  rollBack,
  unpin,
  virtualIpForTraefik,
} from '../remedies/changes.ts';
import { checkOfPage, healthCheck } from '../remedies/health-checks.ts';
import { homesOf } from '../remedies/homes.ts';
import { sharedRegistry, sharedStorage } from '../remedies/shared-storage.ts';
import { type Context, findFix, type Treatment, whyChangesCannotBeTried } from '../remedies/try-remedies.ts';
import { PIN, startsFirst } from '../subjects.ts';

/** `onRemedies` gets those that have passed so far. */
export async function remediesFor(
  { problem: id, service, experiment, place }: Breach,
  context: Context,
  onRemedies: (remedies: readonly Remedy[]) => void,
): Promise<Remedies> {
  // No change to the stack file fixes a line of code that makes requests fail from the start.
  if (id === 'dead-route' && experiment === 'start:' && /\.[cm]?[jt]s$/.test(place?.file ?? ''))
    return { remedies: [], whyNone: '' };
  const { baseline, ran } = context;
  const treatmentsOf = (name: string): Treatment[] => {
    const subject = [...baseline.subjects.values()].find((one) => one.service.name === name);
    const patient = subject?.live[0] && { ...subject, baseline, home: homesOf(baseline).get(subject.id) };
    return (patient ? alternativesFor(id, patient) : [])
      .map((options): Treatment => ({ service: name, changes: withRestarts(options, patient!) }))
      .filter(({ changes }) => changes.length > 0);
  };
  const treatments = treatmentsOf(service);
  const obstacle = treatments.length > 0 ? await whyChangesCannotBeTried(context) : '';
  if (obstacle !== null) return { remedies: [], whyNone: obstacle };
  // Every service needs the same setting to roll back, so one change has them all.
  const counts = (one: Failure): boolean => one.problem === id && (one.service === service || id === 'no-rollback');
  const shows = ran.filter(({ failures }) => failures.some(counts));
  const affected = new Set(shows.flatMap(({ failures }) => failures.filter(counts).map((one) => one.service)));
  const fellows = [...affected].filter((name) => name !== service);
  const remedies: Remedy[] = [];
  for (const treatment of treatments) {
    const others = fellows.flatMap(treatmentsOf);
    const cure = await findFix({ id, experiments: shows.map((one) => one.id) }, [treatment, ...others], context);
    if (!cure?.fix?.services.includes(service)) continue;
    const {
      words,
      edits,
      label = t`Change the file`,
      commands = [],
      afterwards = [],
      ...change
    } = treatment.changes[0]!;
    const { price, changes } = cure.fix!;
    const [cost, time] = [change.summary ?? price[0] ?? '', duration(cure.recoverySeconds ?? 0)];
    const movesData =
      edits.some(({ path }) => path[0] === 'volumes') &&
      !edits.some((edit) => 'append' in edit && PIN.test(edit.append));
    const summary = movesData && cure.recoverySeconds ? t`back in ${time}; ${cost}` : cost;
    remedies.push({ label, summary, words, price, changes, commands, afterwards, files: cure.files });
    onRemedies([...remedies]);
  }
  const setback = remedies.length === 0 && treatments[0]?.setback;
  return { remedies, whyNone: setback ? t`Tried, and not offered: ${setback}` : '' };
}

/** A change that brings a new, empty volume gets a second try, in which the programs that use it start again. */
function withRestarts(options: readonly Option[], one: Patient): Change[] {
  const restart = restartCallers(one);
  const addsVolume = ({ edits }: Change): boolean => edits.some(({ path }) => path[0] === 'volumes');
  return options
    .flatMap((change) => [change, change && restart && addsVolume(change) && together(change, restart)])
    .filter((change) => change !== false);
}

/** Returns the alternatives. The changes of each are tried in turn, until one passes. */
function alternativesFor(problem: ProblemId, one: Patient): Option[][] {
  if (one.service.stack !== one.baseline.source?.stack) return [[sharedRegistry(one)]];
  const hasMarker = one.baseline.markers.some(({ serviceId }) => serviceId === one.id);
  // Only the program can be told to write elsewhere.
  if (problem === 'data-outside-mount' && !hasMarker) return [];
  const usual = changesFor(problem, one);
  const isPinned = one.service.constraints?.some((constraint) => PIN.test(constraint)) ?? false;
  const shared = together(
    sharedStorage(one),
    isPinned && unpin(one),
    one.store ? stopFirst(one) : false,
    fixedHostname(one),
    saveOften(one),
  );
  switch (problem) {
    case 'data-outside-mount':
    case 'data-left-behind':
    case 'host-folder':
      return shared
        ? [[shared], usual.map((change) => together(change, saveOften(one)))]
        : [[saveOften(one), ...usual]];
    case 'pinned':
      return [
        [
          shared ||
            (isPinned && one.baseline.markers.every((it) => it.serviceId !== one.id || it.isShared) && unpin(one)),
        ],
      ];
    case 'dead-route':
    case 'stale-address':
      // A health check cannot fix a failing write.
      return one.baseline.attempts.some(hasFailed) ? [] : [[...usual, checkOfPage(one)]];
    case 'update-loses-requests':
      return [smoothUpdates(one)];
    case 'no-rollback':
      return [[...usual, together(longerMonitor(one), rollBack(one), noFailureRatio(one)), noFailureRatio(one)]];
    default:
      return [usual];
  }
}

function smoothUpdates(one: Patient): Option[] {
  const overlap: Option = one.live.length === 1 &&
    !startsFirst(one) && {
      label: t`Start the new task first`,
      summary: t`two versions run for a moment`,
      words: t`Use \`order: start-first\`, so that the old task serves until the new one does.`,
      price: [t`Two versions run side by side for a moment.`],
      edits: [{ path: at(one, 'deploy.update_config.order'), set: 'start-first' }],
    };
  const others = [overlap, virtualIpForTraefik(one), !startsFirst(one) && oneAtATime(one)];
  const [first = false, ...rest] = others.filter((option) => option !== false);
  const checks = [healthCheck(one, true), healthCheck(one)].filter((check) => check !== false);
  return checks.length > 0 ? checks.map((check) => together(check, ...others)) : [together(first, ...rest)];
}

const MONITOR_NANOS = 30e9;

const longerMonitor = (one: Patient): Option =>
  (one.spec.UpdateConfig?.Monitor ?? 0) < MONITOR_NANOS && {
    label: t`Watch new tasks longer`,
    words: t`Set \`monitor: 30s\`, so that a task that fails within that time fails the update.`,
    price: [t`An update takes longer.`],
    edits: [{ path: at(one, 'deploy.update_config.monitor'), set: '30s' }],
  };

/**
 * `--appendonly yes` would destroy the data: Redis then starts without its snapshot, and overwrites it. A `save` rule
 * needs no step on the running server, so the changed file is safe wherever it is deployed.
 */
function saveOften(one: Patient): Option {
  if (!savesRarely(one, one.baseline) || /bitnami/.test(one.service.image)) return false;
  const written = one.baseline.places.written(one.service.name, 'command') ?? '';
  const set = Array.isArray(written)
    ? [...written.map(String), '--save', '1', '1']
    : `${String(written)} --save 1 1`.trim();
  return {
    label: t`Save after each change`,
    summary: t`loses the last seconds at most`,
    words: t`Start Redis with \`--save 1 1\`, so that it writes a snapshot within seconds of a change.`,
    price: [t`A power cut still takes the last seconds' writes.`, appendOnlyAdvice()],
    edits: [{ path: at(one, 'command'), set }],
  };
}
