/** Why a vote was refused. Raft imports nothing from outside its folder, so it declares this itself. `manager/raft-node.ts` passes it on as the protocol's type. */
export type VoteRejection =
  | { code: 'already-voted' | 'has-leader'; member: string; term: number }
  | { code: 'log-behind'; candidate: { term: number; index: number }; voter: { term: number; index: number } }
  | { code: 'stale-term' | 'term-reached'; term: number; current: number };
