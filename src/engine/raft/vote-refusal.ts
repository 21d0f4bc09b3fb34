/** The text of a refused vote, as events and snapshots have it beside the code. */
import type { VoteRefusal } from '../../protocol/reasons.ts';

export function voteRefusalText(refusal: VoteRefusal): string {
  switch (refusal.code) {
    case 'already-voted':
      return `already voted for ${refusal.member} in term ${refusal.term}`;
    case 'has-leader':
      return `already following ${refusal.member} in term ${refusal.term}`;
    case 'log-behind': {
      const { candidate, voter } = refusal;
      return `log behind: (${candidate.term},${candidate.index}) < (${voter.term},${voter.index})`;
    }
    case 'stale-term':
      return `stale term ${refusal.term} < ${refusal.current}`;
    case 'term-reached':
      return `term ${refusal.term} has been reached (${refusal.current})`;
  }
}

/** The refusal as a reply carries it. */
export const refusalFields = (reasonCode: VoteRefusal): { reason: string; reasonCode: VoteRefusal } => ({
  reason: voteRefusalText(reasonCode),
  reasonCode,
});
