import { expect, test } from 'vitest';
import type { Fault } from '../../../protocol/faults.ts';
import { faultCommand } from '../../../ui/actions/fault-command.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';

/** The command that a button prints causes the same fault when it is typed. */
test.each<Fault>([
  { kind: 'power-off', machine: 'node3' },
  { kind: 'daemon-stop', machine: 'node3' },
  { kind: 'daemon-pause', machine: 'node3' },
  { kind: 'cable-cut', machine: 'node3' },
  { kind: 'clock-jump', machine: 'node3', seconds: 3600 },
  { kind: 'port-close', machine: 'node3', port: 7946, protocol: 'udp' },
  { kind: 'link-cut', from: 'node2', to: 'node3' },
])('$kind', async (fault) => {
  const [clicked, typed] = [new ShellWorld(), new ShellWorld()];
  const command = faultCommand(fault, clicked.cluster.snapshot(), 'node1')!;
  clicked.cluster.fault(fault);
  await typed.all('node1', command);
  const faults = ({ cluster }: ShellWorld) =>
    [...cluster.events()].filter(({ kind }) => kind === 'input.fault').map(({ data, machine }) => [machine, data]);
  expect(faults(typed)).toHaveLength(1);
  expect(faults(typed)).toEqual(faults(clicked));
});
