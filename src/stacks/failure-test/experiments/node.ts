/** Each node loses its power. */
import { t } from '@lingui/core/macro';
import type { Baseline } from '../baseline.ts';
import type { Plan } from '../plan.ts';

export function nodeFailures({ nodes, snapshot }: Baseline): Plan[] {
  return nodes.map(({ machine: node }) => ({
    subject: node,
    ...(node === snapshot.quorum?.leader
      ? { kind: 'leader', title: t`The leader, ${node}, fails` }
      : { kind: 'node', title: t`${node} fails` }),
    ...powerCut([node]),
  }));
}

export function powerCut(lostNodes: readonly string[]): Pick<Plan, 'lostNodes' | 'act' | 'hasTakenEffect'> {
  return {
    lostNodes,
    act(trial) {
      for (const machine of lostNodes) trial.apply({ kind: 'fault', fault: { kind: 'power-off', machine } });
    },
    hasTakenEffect({ nodes, quorum }) {
      const areDown = lostNodes.every((node) =>
        nodes.some(({ machine, state }) => machine === node && state === 'down'),
      );
      const members = quorum?.members.filter(({ machine, reachable }) => reachable && !lostNodes.includes(machine));
      return areDown || (members?.length ?? 0) < (quorum?.needed ?? 1);
    },
  };
}
