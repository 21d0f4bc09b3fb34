/** Describes a swarm's tolerance of manager failures, for the caption after a change of the managers. */
import { plural, t } from '@lingui/core/macro';
import type { QuorumFigures } from '../../protocol/finding.ts';
import { isIntroduced } from './introduced-terms.ts';

/** Says how many more managers may fail in a swarm that has its quorum. */
export function toleranceText({ reachable, needed, total }: QuorumFigures): string {
  if (total === 1) return t`With one manager, nobody can take over.`;
  if (!isIntroduced('quorum')) return t`A majority is ${needed} of the ${total} managers.`;
  if (reachable === needed && reachable < total) return t`One more manager failure would cost the quorum.`;
  return plural(reachable - needed, {
    0: `The quorum (majority) is ${needed} of ${total} managers, so none may fail.`,
    one: `The quorum (majority) is ${needed} of ${total} managers, so one may fail.`,
    other: `The quorum (majority) is ${needed} of ${total} managers, so # may fail.`,
  });
}
