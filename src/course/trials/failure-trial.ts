/** The `failureTest` check: runs the failure test on a copy of the cluster, with the criteria that the goal names. */
import { plural, t } from '@lingui/core/macro';
import { LABEL_PREFIX } from '../../docker/behaviour/labels.ts';
import type { Behaviour } from '../../docker/behaviour/settings.ts';
import type { ContainerInspect, Service } from '../../docker/engine-api.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import type { Sandbox } from '../../sandbox/copy/sandbox.ts';
import { GOAL_CRITERIA } from '../../stacks/failure-test/criteria.ts';
import { runFailureTest } from '../../stacks/failure-test/failure-test.ts';
import { managerOf, standingsOf } from '../../stacks/failure-test/standing.ts';
import type { TrialCheck } from '../format/check.ts';
import { TrialFailure } from './calls.ts';
import { readObject } from './inspect-trial.ts';

/** The simulator's labels that the test takes on trust, with which a learner could declare a problem away. */
const TRUSTED_LABELS: readonly (keyof Behaviour)[] = ['accept', 'data', 'exclusive', 'cluster'];

export async function tryFailures(
  { failureTest }: Extract<TrialCheck, { failureTest: string }>,
  sandbox: Sandbox,
): Promise<Verdict> {
  const { world, platform } = sandbox;
  const criteria = GOAL_CRITERIA[failureTest];
  // `disk` is where the test reads the stack files, to try out fixes to them. A goal needs only the verdict, so it has none.
  const testOptions = { world, start: world.start, disk: undefined, platform, criteria };
  const { report } = (await runFailureTest({ ...testOptions, onProgress: () => {}, isCancelled: () => false }))!;
  if (criteria.readsSettings) await rejectTrustedLabels(sandbox);
  if (report.passed) return { holds: true, saw: t`The failure test passes.` };
  if (failureTest === 'survives') return { holds: false, saw: `${report.headline} ${report.lead}` };
  const failed = report.experiments.filter(({ passed }) => !passed);
  const { title, failures } = failed[0]!;
  const count = plural(failed.length, { one: '# experiment fails.', other: '# experiments fail.' });
  return { holds: false, saw: `${count} ${title}: ${failures[0]?.symptom ?? ''}` };
}

/** Throws `TrialFailure` if a service or one of its containers has one of the `TRUSTED_LABELS`. */
async function rejectTrustedLabels(sandbox: Sandbox): Promise<void> {
  const snapshot = sandbox.world.snapshot();
  for (const { service, live } of standingsOf(snapshot).values()) {
    const { id, name } = service;
    const { Spec } = await readObject<Service>(sandbox, managerOf(snapshot), `/services/${id}`);
    const labels = { ...Spec.Labels, ...Spec.TaskTemplate.ContainerSpec?.Labels };
    // Only a container has the labels of its image.
    for (const { machine, container } of live) {
      const { Config } = await readObject<ContainerInspect>(sandbox, machine, `/containers/${container.id}/json`);
      Object.assign(labels, Config.Labels);
    }
    const setting = TRUSTED_LABELS.find((one) => LABEL_PREFIX + one in labels);
    if (setting)
      throw new TrialFailure(t`${name} has the simulator's setting \`${setting}\`, which this goal does not allow.`);
  }
}
