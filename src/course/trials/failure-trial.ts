/** The `failureTest` check: runs the failure test on a copy of the cluster. Its values `survives` and `passes` mean the same. */
import { t } from '@lingui/core/macro';
import { LABEL_PREFIX } from '../../docker/behaviour/labels.ts';
import type { Behaviour } from '../../docker/behaviour/settings.ts';
import type { ContainerInspect, Service } from '../../docker/engine-api.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import type { Sandbox } from '../../sandbox/copy/sandbox.ts';
import { managerOf, standingsOf } from '../../sandbox/observer/standing.ts';
import { runFailureTest } from '../../stacks/failure-test/failure-test.ts';
import { TrialFailure } from './calls.ts';
import { readObject } from './inspect-trial.ts';

/** The simulator's labels that the test takes on trust, with which a learner could declare a problem away. */
const TRUSTED_LABELS: readonly (keyof Behaviour)[] = ['accept', 'data', 'exclusive', 'cluster'];

export async function tryFailures(sandbox: Sandbox): Promise<Verdict> {
  const { world, platform } = sandbox;
  // A goal needs only the verdict, so the test gets no shells with which to try remedies.
  const testOptions = { world, start: world.start, platform };
  const { report } = (await runFailureTest({ ...testOptions, onProgress: () => {}, isCancelled: () => false }))!;
  await rejectTrustedLabels(sandbox);
  // A goal judges this cluster, which runs Docker 28.
  if (report.problems.every(({ id }) => id === 'old-docker-api'))
    return { holds: true, saw: t`The failure test passes.` };
  return { holds: false, saw: `${report.headline} ${report.lead}` };
}

/** Throws `TrialFailure` if a service or one of its containers has one of the `TRUSTED_LABELS`. */
async function rejectTrustedLabels(sandbox: Sandbox): Promise<void> {
  const snapshot = sandbox.world.snapshot();
  const standings = standingsOf(snapshot);
  for (const { id, name } of snapshot.services) {
    const { Spec } = await readObject<Service>(sandbox, managerOf(snapshot), `/services/${id}`);
    const labels = { ...Spec.Labels, ...Spec.TaskTemplate.ContainerSpec?.Labels };
    // Only a container has the labels of its image.
    for (const { machine, container } of standings.get(id)?.live ?? []) {
      const { Config } = await readObject<ContainerInspect>(sandbox, machine, `/containers/${container.id}/json`);
      Object.assign(labels, Config.Labels);
    }
    const setting = TRUSTED_LABELS.find((one) => LABEL_PREFIX + one in labels);
    if (setting)
      throw new TrialFailure(t`${name} has the simulator's setting \`${setting}\`, which this goal does not allow.`);
  }
}
