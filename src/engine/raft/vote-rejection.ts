/** Why a vote was refused, as a code and as text. */

/** Raft imports nothing from outside its folder, so it declares this itself. `manager/raft-node.ts` passes it on as the protocol's type. */
export type VoteRejection =
  | { code: 'already-voted' | 'has-leader'; member: string; term: number }
  | { code: 'log-behind'; candidate: { term: number; index: number }; voter: { term: number; index: number } }
  | { code: 'stale-term' | 'term-reached'; term: number; current: number };

function voteRejectionText(refusal: VoteRejection): string {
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
export const rejectionFields = (reasonCode: VoteRejection): { reason: string; reasonCode: VoteRejection } => ({
  reason: voteRejectionText(reasonCode),
  reasonCode,
});
