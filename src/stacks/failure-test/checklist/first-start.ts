/** Starts the stack once more on empty volumes, as real hosts will. Leftover data can hide a fault in the files. */
import { t } from '@lingui/core/macro';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import type { Service, ServiceSpec } from '../../../docker/engine-api.ts';
import type { Breach } from '../../../protocol/checklist.ts';
import { SECOND } from '../../../sandbox/copy/trial.ts';
import { managerOf } from '../../../sandbox/observer/standing.ts';
import { type Baseline, prepareBaseline } from '../baseline.ts';
import { shapeOf, UNKNOWN } from '../page/page-call.ts';
import { runExperiments } from '../run-experiments.ts';
import { startPlan } from '../start-plan.ts';
import { registriesOf } from '../subjects.ts';
import { verdictsOf } from './verdicts.ts';

const STACK_LABEL = 'com.docker.stack.namespace';
/** Longer than the usual grace period of a task that is stopped. */
const REMOVAL = 12 * SECOND;

/** Returns why the stack does not answer then, or null if it does. */
export async function firstStartBreach(baseline: Baseline): Promise<Breach | null> {
  const { snapshot, source, markers } = baseline;
  const trial = baseline.unmarkedCopy();
  const manager = managerOf(snapshot);
  const registries = registriesOf(snapshot, source!.stack);
  const services = trial
    .get<Service[]>(manager, '/services')!
    .filter(({ ID, Spec }) => Spec.Labels?.[STACK_LABEL] === source!.stack && !registries.has(ID));
  const own = markers.filter(({ serviceId }) => services.some(({ ID }) => ID === serviceId));
  // Services that hand files to each other on shared storage could not do so in a local volume.
  const isHandedOver = (name: string): boolean =>
    services.filter(({ Spec }) => mountsOf(Spec).some(({ Source }) => Source === name)).length > 1;
  const emptied = own.flatMap(({ kind, source: name, folder, isShared }) =>
    (kind === 'named' || (kind === 'bind' && folder)) && (folder || !(isShared && isHandedOver(name))) ? name : [],
  );
  if (emptied.length === 0) return null;
  for (const { ID } of services) trial.write(manager, 'DELETE', `/services/${ID}`);
  await trial.advance(REMOVAL);
  for (const { Spec } of services) trial.write(manager, 'POST', '/services/create', {}, withEmpty(Spec, emptied));
  await trial.advance(SECOND);
  // An item that the user has asked for is rightly missing there.
  const requests = baseline.requests.filter(({ isPlain, path }) => !isPlain || !shapeOf(path).includes(UNKNOWN));
  const fresh = await prepareBaseline(trial, { ...baseline, requests });
  const plans = [startPlan()];
  const { experiment } = (await runExperiments(plans, fresh))[0]!;
  // The new services lack a registry's login, which says nothing about the files.
  if (experiment.failures.some(({ finding }) => finding === 'task-rejected')) return null;
  const { breach } = verdictsOf(plans, [experiment], fresh)[0]!;
  if (!breach) return null;
  const name = baseline.places.nameOf(breach.service);
  return {
    ...breach,
    lead: t`${name} works only with the data that is left here.`,
    rest: sentences(t`Real hosts start with empty volumes.`, breach.lead),
  };
}

type Mounts = NonNullable<NonNullable<ServiceSpec['TaskTemplate']['ContainerSpec']>['Mounts']>;

const mountsOf = (spec: ServiceSpec): Mounts => spec.TaskTemplate.ContainerSpec?.Mounts ?? [];

/** Puts new local volumes in place of these volumes and host folders. */
function withEmpty(spec: ServiceSpec, sources: readonly string[]): ServiceSpec {
  const { TaskTemplate: task } = spec;
  const Mounts = mountsOf(spec).map((mount): Mounts[number] => {
    const { VolumeOptions: _volume, BindOptions: _bind, Source = '', ...rest } = mount;
    return sources.includes(Source) ? { ...rest, Type: 'volume', Source: `empty-${sources.indexOf(Source)}` } : mount;
  });
  return { ...spec, TaskTemplate: { ...task, ContainerSpec: { ...task.ContainerSpec, Mounts } } };
}
