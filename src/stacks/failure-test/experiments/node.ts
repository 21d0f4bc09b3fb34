/** Each node loses its power. */
import { t } from '@lingui/core/macro';
import type { Plan, Subjects } from '../plan.ts';

export function nodeFailures({ nodes, snapshot }: Subjects): Plan[] {
  return nodes.map(({ machine: node }) => ({
    subject: node,
    ...(node === snapshot.quorum?.leader
      ? { kind: 'leader', title: t`The leader, ${node}, fails` }
      : { kind: 'node', title: t`${node} fails` }),
    act(trial) {
      trial.apply({ kind: 'fault', fault: { kind: 'power-off', machine: node } });
      return null;
    },
    hasTakenEffect({ nodes, quorum }) {
      const isDown = nodes.some(({ machine, state }) => machine === node && state === 'down');
      const members = quorum?.members.filter(({ machine, reachable }) => reachable && machine !== node) ?? [];
      return isDown || members.length < (quorum?.needed ?? 1);
    },
  }));
}
