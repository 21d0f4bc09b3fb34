/**
 * Measures Raft alone, like etcd's `BenchmarkProposal3Nodes`: three members in memory, with no disk or network cost.
 */
import { TestNetwork } from '../fixtures/raft/test-network.ts';
import { milliseconds, repeat, type Section } from './measurement.ts';
import { references } from './reference-figures.ts';

const RUNS = 5;
const PROPOSALS = 20_000;
/** The number of concurrent proposals in the pipelined case. */
const PIPELINE = 50;

export const proposals: Section = {
  name: 'proposals',
  title: 'Raft proposals, replicated, committed and applied by three members',
  run: () => [
    {
      what: `${PIPELINE} at a time`,
      unit: 'per s',
      values: rates(PIPELINE),
      better: 'more',
      beside: references.proposals,
    },
    { what: 'one at a time', unit: 'per s', values: rates(1), better: 'more' },
  ],
};

function rates(atOnce: number): number[] {
  return repeat(RUNS, () => {
    const network = new TestNetwork(['n1', 'n2', 'n3']).elect('n1');
    const commands = Array.from({ length: atOnce }, () => 'x');
    const wall = milliseconds(() => {
      for (let done = 0; done < PROPOSALS; done += atOnce) {
        network.propose('n1', ...commands).forget();
        if (done % 1000 === 0) compact(network);
      }
    });
    return (PROPOSALS * 1000) / wall;
  });
}

function compact(network: TestNetwork): void {
  for (const node of network.nodes.values()) {
    node.applied = [];
    node.snapshot();
  }
}
