/** Sends a request that went to a host outside the swarm to a node that has its port. */
import type { FindingOf } from '../../../protocol/finding.ts';
import type { Correction } from '../../../protocol/line-repair.ts';
import { replacing } from '../line-edits.ts';

export function corrections(
  { figures: { outside, elsewhere } }: FindingOf<'port-not-published'>,
  line: string,
): Correction[] {
  return outside ? replacing(line, outside.host, outside.entry ?? elsewhere ?? undefined) : [];
}
