/** All nodes lose their power, and get it back together. */
import { t } from '@lingui/core/macro';
import { SECOND } from '../../../sandbox/copy/trial.ts';
import type { Baseline } from '../baseline.ts';
import { type Plan, wait } from '../plan.ts';
import { powerCut } from './node.ts';

export function restart({ nodes, snapshot }: Baseline): Plan[] {
  // A locked swarm is meant to wait for its key.
  if (snapshot.cluster?.settings.autoLock) return [];
  const machines = nodes.map(({ machine }) => machine);
  return [
    {
      kind: 'restart',
      subject: '',
      title: t`The whole cluster restarts after a power cut`,
      act: powerCut(machines).act,
      *followUp(trial) {
        yield* wait(trial, SECOND);
        for (const machine of machines) trial.apply({ kind: 'fault', fault: { kind: 'power-on', machine } });
      },
      hasTakenEffect: ({ quorum, nodes: now }) =>
        Boolean(quorum?.leader) && now.every(({ state }) => state !== 'unknown'),
    },
  ];
}
