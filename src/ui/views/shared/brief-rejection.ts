/** Says in a few words why a scheduler filter rejected a node, for a card that is too small for a sentence. */
import { t } from '@lingui/core/macro';
import { nodeStateText } from '../../../diagnosis/words/docker-terms.ts';
import { filterName } from '../../../diagnosis/words/reasons.ts';
import type { NodeRejection, SchedulerFilter } from '../../../protocol/reasons.ts';

/** Returns alternative texts, longest first. */
export function briefRejection(filter: SchedulerFilter, reason: NodeRejection | undefined): string[] {
  if (reason?.code === 'availability') return [nodeStateText(reason.availability)];
  if (reason?.code === 'not-ready') return [nodeStateText(reason.state)];
  if (reason?.code !== 'constraint') return [filterName(filter)];
  const constraint = reason.key.replace(/^node\.(labels\.)?/, '') + reason.operator + reason.value;
  return [t`fails ${constraint}`, constraint, filterName(filter)];
}
