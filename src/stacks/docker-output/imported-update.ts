/** Reads how far the last update of an inspected service got, and why it stopped. */

import { t } from '@lingui/core/macro';
import { pullFailureIn } from '../../docker/pull-failure.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import type { Fields } from '../../protocol/fields-of.ts';
import { type StartUpdate, UPDATE_STATES } from '../../protocol/start.ts';
import { inner, list, number, text, texts, time } from '../../protocol/untrusted.ts';

/** Its specs are still those of the original. */
export type ImportedUpdate = StartUpdate;

type Outdated = NonNullable<ImportedUpdate['outdated']>;

/** A task of a crash loop also runs for a moment. */
const STEADY_AFTER_MS = 10_000;

const templateOf = (spec: Fields): Fields => inner(spec, 'TaskTemplate');
const imageOf = (template: Fields): string => text(inner(template, 'ContainerSpec'), 'Image');
export const withoutDigest = (image: string): string => image.replace(/@sha256:.*$/, '');
const nameOf = (service: Fields): string => text(inner(service, 'Spec'), 'Name');
const stateOf = (task: Fields): string => text(inner(task, 'Status'), 'State');
const isLive = (task: Fields): boolean => ['running', 'ready'].includes(text(task, 'DesiredState'));
const isRunning = (task: Fields): boolean => isLive(task) && stateOf(task) === 'running';

/** Only the tasks tell how far such an update is. */
export function hasUnfinishedUpdate(service: Fields): boolean {
  return /updating|paused|started/.test(text(inner(service, 'UpdateStatus'), 'State'));
}

export interface Original {
  /** Those of all services. */
  tasks: readonly Fields[];
  /** When the tasks were read, in Unix milliseconds. Null if that is unknown. */
  readAt: number | null;
  /** Names the copy of a node. */
  hostOf(nodeId: string): string;
}

/** Returns null if the service was never updated. */
export function importedUpdate(service: Fields, original: Original, notes: string[]): ImportedUpdate | null {
  const previous = inner(service, 'PreviousSpec');
  const given = inner(service, 'UpdateStatus');
  const state = UPDATE_STATES.find((one) => one === text(given, 'State'));
  const update: ImportedUpdate = {
    ...(Object.hasOwn(previous, 'TaskTemplate') && { previousSpec: previous }),
    ...(state && { status: { state, message: text(given, 'Message') } }),
  };
  if (!state || !hasUnfinishedUpdate(service)) return state || update.previousSpec ? update : null;
  const own = original.tasks
    .filter((task) => text(task, 'ServiceID') === text(service, 'ID'))
    .sort((a, b) => (time(b, 'CreatedAt') ?? 0) - (time(a, 'CreatedAt') ?? 0));
  const spec = inner(service, 'Spec');
  const name = nameOf(service);
  if (own.length === 0) {
    const outdated = firstBatch(spec, update);
    notes.push(
      outdated
        ? t`The tasks of ${name} were not described, so its update is taken to be at its first batch, and a task that failed may run in the copy. Add the output of docker inspect $(docker service ps -q ${name}).`
        : t`The tasks of ${name} were not described, so all get its current spec, and a task that failed may run in the copy. Add the output of docker inspect $(docker service ps -q ${name}).`,
    );
    return { ...update, ...(outdated && { outdated }) };
  }
  const current = own.filter((task) => runsTheSame(inner(task, 'Spec'), templateOf(spec)));
  const old = own.filter((task) => isLive(task) && !current.includes(task));
  const outdated = old.length > 0 && {
    spec: specOfOld(service, old, notes),
    reached: reachedSlots(own.filter(isLive), current, old, original.hostOf),
  };
  const failure = failureOf(current, original);
  const note = noteOn(service, failure);
  if ((failure || state.endsWith('paused')) && !notes.includes(note)) notes.push(note);
  return { ...update, ...(outdated && { outdated }), ...(failure && { failure }) };
}

function firstBatch(spec: Fields, { previousSpec, status }: ImportedUpdate): Outdated | null {
  if (!previousSpec || runsTheSame(templateOf(previousSpec), templateOf(spec))) return null;
  const config = inner(spec, status?.state.startsWith('rollback') ? 'RollbackConfig' : 'UpdateConfig');
  const length = Math.min(number(config, 'Parallelism', 1), 1000);
  // A parallelism of 0 updates all slots at once.
  if (length < 1) return null;
  const keepsOld = text(config, 'Order') === 'start-first';
  const reached = Array.from({ length }, (_, index) => ({ slot: index + 1, keepsOld }));
  return { spec: { ...previousSpec, Mode: spec.Mode }, reached };
}

/** After a second attempt, the old tasks are older than the previous spec. */
function specOfOld(service: Fields, old: readonly Fields[], notes: string[]): Fields {
  const template = inner(old.find(isRunning) ?? old[0]!, 'Spec');
  const name = nameOf(service);
  if (!old.every((task) => runsTheSame(inner(task, 'Spec'), template)))
    notes.push(t`The outdated tasks of ${name} have different specs. In the copy, they all have the same one.`);
  const [spec, previous] = [inner(service, 'Spec'), inner(service, 'PreviousSpec')];
  return runsTheSame(template, templateOf(previous))
    ? { ...previous, Mode: spec.Mode }
    : { ...spec, TaskTemplate: template };
}

function reachedSlots(
  live: readonly Fields[],
  current: readonly Fields[],
  old: readonly Fields[],
  hostOf: (nodeId: string) => string,
): Outdated['reached'] {
  // Scaling leaves gaps between slot numbers, and the copy has none.
  const numbers = [...new Set([...live, ...current].map((task) => number(task, 'Slot')))].sort((a, b) => a - b);
  const slotOf = (task: Fields): number | string =>
    number(task, 'Slot') > 0 ? numbers.indexOf(number(task, 'Slot')) + 1 : hostOf(text(task, 'NodeID'));
  const withOld = new Set(old.map(slotOf));
  const begun = current.filter((task) => isLive(task) || !withOld.has(slotOf(task)));
  return [...new Set(begun.map(slotOf))].map((slot) => ({ slot, keepsOld: withOld.has(slot) }));
}

/** `current` is sorted newest first. If one of them keeps running, the spec alone is not what fails. */
function failureOf(current: readonly Fields[], { tasks, readAt }: Original): StartUpdate['failure'] {
  const [failed, ...earlier] = current.filter((task) => ['failed', 'rejected', 'complete'].includes(stateOf(task)));
  const isBetweenCrashes = (task: Fields): boolean =>
    earlier.length > 0 && readAt !== null && readAt - (time(inner(task, 'Status'), 'Timestamp') ?? 0) < STEADY_AFTER_MS;
  if (!failed || current.some((task) => isRunning(task) && !isBetweenCrashes(task))) return undefined;
  const template = inner(failed, 'Spec');
  const error = text(inner(failed, 'Status'), 'Err');
  if (pullFailureIn(error)) {
    // The simulated registry loses a tag with all its digests.
    const hasTag = (task: Fields): boolean =>
      withoutDigest(imageOf(inner(task, 'Spec'))) === withoutDigest(imageOf(template));
    return tasks.some((task) => isRunning(task) && hasTag(task)) ? undefined : { is: 'missing-image' };
  }
  if (error.includes('unhealthy container')) return { is: 'unhealthy' };
  const code = Number(/non-zero exit \((\d+)\)/.exec(error)?.[1]);
  if (code <= 255) return { is: 'exit', code };
  // An unhealthy task that stops cleanly is also Complete, and has no error.
  const hasCheck = Object.hasOwn(inner(template, 'ContainerSpec'), 'Healthcheck');
  return stateOf(failed) === 'complete' && !hasCheck ? { is: 'exit', code: 0 } : undefined;
}

function noteOn(service: Fields, failure: StartUpdate['failure']): string {
  const name = nameOf(service);
  const image = withoutDigest(imageOf(templateOf(inner(service, 'Spec'))));
  if (!failure)
    return t`The update of ${name} is paused, but its tasks show no failure that the copy can repeat, so its new tasks may run.`;
  if (failure.is === 'missing-image') return t`As in the original, ${image} cannot be pulled until it is pushed.`;
  if (failure.is === 'unhealthy')
    return t`As in the original, the new tasks of ${name} are unhealthy. Here, any change to their container or limits cures that.`;
  const { code } = failure;
  return t`As in the original, the new tasks of ${name} exit with ${code}. Here, any change to their container or limits cures that.`;
}

/** Leaves out the fields that `docker service inspect` fills with defaults, which tasks and previous specs lack. */
function runsTheSame(a: Fields, b: Fields): boolean {
  const essence = (template: Fields): unknown =>
    withoutEmpty([
      { ...inner(template, 'ContainerSpec'), StopGracePeriod: 0 },
      inner(template, 'Resources'),
      list(template, 'Networks'),
      texts(inner(template, 'Placement'), 'Constraints'),
      inner(template, 'LogDriver'),
      number(template, 'ForceUpdate'),
    ]);
  return deepEqual(essence(a), essence(b));
}

/** The depth is bounded because the JSON is untrusted. */
function withoutEmpty(value: unknown, depth = 10): unknown {
  if (typeof value !== 'object' || value === null || depth === 0) return value || undefined;
  const entries = Object.entries(value)
    .map(([key, part]) => [key, withoutEmpty(part, depth - 1)])
    .filter(([, part]) => part !== undefined);
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}
