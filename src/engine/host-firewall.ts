/** Changes a host's firewall, and finds the ports of Docker that its rules block. */

import { deepEqual } from '../lib/deep-equal.ts';
import { blockOf, closingRule, type FilteredPacket, replyTo, ruleText } from '../lib/firewall.ts';
import { type ClosedPort, type Firewall, NO_FIREWALL } from '../protocol/firewall.ts';
import { hostNetworkInfo } from './client-connections.ts';
import { CLIENT_PORT, incomingPacket } from './hardware/input-filter.ts';
import type { Kernel } from './kernel/kernel.ts';
import type { Machine } from './machine.ts';
import { outsideAddress } from './network/flows/routing.ts';

export function changeFirewall(kernel: Kernel, machine: Machine, firewall: Firewall): void {
  const { hardwareState: hardware, name } = machine;
  const old = hardware.firewall ?? NO_FIREWALL;
  const keys = (): string[] => closedPortsOf(machine).map(({ port, protocol }) => `${port}/${protocol}`);
  const before = keys();
  hardware.firewall = firewall;
  // A closed port becomes an ordinary rule when another rule is put in front of it.
  hardware.closedPorts = hardware.closedPorts.filter((closed) =>
    (['INPUT', 'DOCKER-USER'] as const).every((chain) => {
      const text = ruleText(closingRule(closed, chain));
      const isIn = ({ chains }: Firewall): boolean => chains[chain]?.some((rule) => ruleText(rule) === text) ?? false;
      return isIn(old) || !isIn(firewall);
    }),
  );
  if (old.policy === firewall.policy && deepEqual(old.chains, firewall.chains)) return;
  const closed = keys().filter((key) => !before.includes(key));
  kernel.because(0, () => kernel.emit('input.firewall', name, [`machine:${name}`], { closed }));
}

/** Returns the ports that faults have closed, then the swarm's and published ports that the rules close to everyone. */
export function closedPortsOf(machine: Machine): ClosedPort[] {
  const { firewall, closedPorts, address: dst } = machine.hardwareState;
  const closed = closedPorts.map((one) => ({ ...one }));
  if (!firewall) return closed;
  const { listening, forwards = [] } = hostNetworkInfo(machine);
  const sources = [outsideAddress(dst), ...machine.network.otherAddresses()];
  for (const { port, protocol, process } of listening) {
    if (process === 'sshd' || closed.some((one) => one.port === port && one.protocol === protocol)) continue;
    const forward = forwards.find((one) => one.port === port && one.protocol === protocol);
    const blocks = sources.map((src) => {
      const sent: FilteredPacket = { protocol, src, srcPort: CLIENT_PORT, dst, dstPort: port, in: 'eth0' };
      if (!forward) return blockOf(firewall, 'INPUT', sent);
      const { address, port: dstPort } = forward.to;
      const packet = { ...sent, dst: address, dstPort, out: machine.network.deviceTo(address), original: sent };
      return blockOf(firewall, 'DOCKER-USER', packet) ?? blockOf(firewall, 'DOCKER-USER', replyTo(packet));
    });
    if (blocks.includes(null)) continue;
    const { chain, rule } = blocks.at(-1)!;
    const isUfw = firewall.ufw.enabled && (!rule || chain.startsWith('ufw'));
    closed.push({ port, protocol, by: forward ? 'DOCKER-USER' : isUfw ? 'ufw' : 'INPUT' });
  }
  return closed;
}

/** Returns true if no other host's TCP reply passes the `INPUT` chain. */
export function dropsReplies({ hardwareState: { firewall, address }, network }: Machine): boolean {
  if (!firewall) return false;
  const others = network.otherAddresses();
  const isDropped = (src: string): boolean =>
    blockOf(firewall, 'INPUT', incomingPacket(src, address, 0, 'tcp')) !== null;
  return others.length > 0 && others.every(isDropped);
}
