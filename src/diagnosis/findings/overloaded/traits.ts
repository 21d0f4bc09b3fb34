/** The ranking and display of the finding that a service is overloaded. ../traits.ts explains each field. */
import type { Finding } from '../../../protocol/finding.ts';
import { failsRegardlessOfLoad, judgesRecap } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'requests',
  // After a scaling, it says whether that was enough, so the caption prefers it to the change's summary.
  outranksStory: judgesRecap,
  // The caption skips it if its tasks are stopped as unhealthy, or if more capacity would not help.
  defersToOther: (finding, findings) =>
    isStoppedAsUnhealthy(finding, findings) || failsRegardlessOfLoad(finding, findings),
};

/** An overload ends and begins again with each task that is replaced, whereas the finding about that lasts. */
const isStoppedAsUnhealthy = ({ subject }: Finding, findings: readonly Finding[]): boolean =>
  findings.some(
    (one) =>
      one.code === 'unhealthy' && one.subject.id === subject.id && one.figures.isOverloaded && one.figures.stopped > 0,
  );
