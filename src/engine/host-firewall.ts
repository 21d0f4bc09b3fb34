/** Changes a host's firewall, and finds the ports of Docker that its rules block. */

import { blockOf, closingRule, type FilteredPacket, replyTo, ruleText } from '../docker/firewall.ts';
import { deepEqual } from '../lib/deep-equal.ts';
import { type ClosedPort, type FilteredPort, type Firewall, NO_FIREWALL } from '../protocol/firewall.ts';
import type { MachineView } from '../protocol/snapshot.ts';
import { MANAGER_PORT } from '../protocol/swarm-ports.ts';
import { noteOrigin } from './hardware/fault-origins.ts';
import type { Hardware } from './hardware/hardware.ts';
import { CLIENT_PORT, incomingPacket } from './hardware/input-filter.ts';
import { hostNetworkInfo } from './host-network-info.ts';
import type { Machine } from './machine.ts';
import { outsideAddress } from './network/flows/routing.ts';

export function changeFirewall(hosts: Hardware, machine: Machine, firewall: Firewall): void {
  const { hardwareState: hardware, name } = machine;
  const old = hardware.firewall ?? NO_FIREWALL;
  const before = blockedPortsOf(machine);
  const droppedReplies = dropsReplies(machine);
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
  const after = blockedPortsOf(machine);
  const closed = addedTo(before.closedPorts, after.closedPorts);
  const filtered = addedTo([...before.closedPorts, ...(before.filteredPorts ?? [])], after.filteredPorts);
  const change = { closed, ...(filtered.length > 0 && { filtered }) };
  const { kernel } = hosts;
  const input = kernel.because(0, () => kernel.emit('input.firewall', name, [`machine:${name}`], change));
  for (const port of [...closed, ...filtered]) noteOrigin(hosts, name, `port ${port}`, input);
  if (!droppedReplies && dropsReplies(machine)) noteOrigin(hosts, name, 'firewall', input);
}

/** Returns the ports that faults have closed, then the swarm's and published ports that the rules close to everyone or to some. */
export function blockedPortsOf(machine: Machine): Pick<MachineView, 'closedPorts' | 'filteredPorts'> {
  const { firewall, closedPorts, address: dst } = machine.hardwareState;
  const closed = closedPorts.map((one) => ({ ...one }));
  if (!firewall) return { closedPorts: closed };
  const filtered: FilteredPort[] = [];
  const { listening, forwards = [] } = hostNetworkInfo(machine);
  const clients = outsideAddress(dst);
  const others = machine.network.otherHosts();
  // A manager that waits to enter the Raft group needs its port already, for the leader's health check.
  const awaited = machine.swarm.state.joinIncarnation
    ? [{ port: MANAGER_PORT, protocol: 'tcp', process: 'dockerd' } as const]
    : [];
  for (const { port, protocol, process } of [...listening, ...awaited]) {
    if (process === 'sshd' || [...closed, ...filtered].some((one) => one.port === port && one.protocol === protocol))
      continue;
    const forward = forwards.find((one) => one.port === port && one.protocol === protocol);
    const blocks = [clients, ...others.map(({ address }) => address)].map((src) => {
      const sent: FilteredPacket = { protocol, src, srcPort: CLIENT_PORT, dst, dstPort: port, in: 'eth0' };
      if (!forward) return blockOf(firewall, 'INPUT', sent);
      const { address, port: dstPort } = forward.to;
      const packet = { ...sent, dst: address, dstPort, out: machine.network.deviceTo(address), original: sent };
      return blockOf(firewall, 'DOCKER-USER', packet) ?? blockOf(firewall, 'DOCKER-USER', replyTo(packet));
    });
    const block = blocks.findLast((one) => one !== null);
    if (!block) continue;
    const isUfw = firewall.ufw.enabled && (!block.rule || block.chain.startsWith('ufw'));
    const blocked: ClosedPort = { port, protocol, by: forward ? 'DOCKER-USER' : isUfw ? 'ufw' : 'INPUT' };
    const hosts = others.filter((_, index) => blocks[index + 1]).map(({ name }) => name);
    if (blocks.includes(null)) filtered.push({ ...blocked, hosts, ...(blocks[0] && { clients }) });
    else closed.push(blocked);
  }
  return { closedPorts: closed, ...(filtered.length > 0 && { filteredPorts: filtered }) };
}

const keyOf = ({ port, protocol }: ClosedPort): string => `${port}/${protocol}`;

/** Returns those of `now` that are not in `before`, as `2377/tcp`. */
const addedTo = (before: readonly ClosedPort[] = [], now: readonly ClosedPort[] = []): string[] =>
  now.map(keyOf).filter((key) => !before.some((one) => keyOf(one) === key));

/** Returns true if no other host's TCP reply passes the `INPUT` chain. */
export function dropsReplies({ hardwareState: { firewall, address }, network }: Machine): boolean {
  if (!firewall) return false;
  const others = network.otherHosts();
  const isDropped = ({ address: src }: { address: string }): boolean =>
    blockOf(firewall, 'INPUT', incomingPacket(src, address, 0, 'tcp')) !== null;
  return others.length > 0 && others.every(isDropped);
}
