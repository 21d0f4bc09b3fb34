/** Translates a fault into the shell command that causes it. The command works here and on real hosts. */

import { closingRule, ruleText } from '../../docker/firewall.ts';
import { type Fault, isRaftMove, nextWrittenValue, WRITTEN_LABEL } from '../../protocol/faults.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Returns the command as typed in the terminal of `terminal`, or null if no single command causes the fault. */
export function faultCommand(
  fault: Fault,
  snapshot: Pick<Snapshot, 'machines' | 'services' | 'network'> & Partial<Pick<Snapshot, 'nodes' | 'lastWritten'>>,
  terminal: string,
): string | null {
  const asRootOn = (host: string, command: string): string =>
    host === terminal ? `sudo ${command}` : `docker-machine ssh ${host} sudo ${command}`;
  if (fault.kind === 'raft-write') {
    const { machine } = fault;
    const value = nextWrittenValue(
      snapshot.lastWritten,
      snapshot.nodes?.find((node) => node.machine === machine)?.labels,
    );
    const command = `docker node update --label-add ${WRITTEN_LABEL}=${value} ${machine}`;
    return machine === terminal ? command : `docker-machine ssh ${machine} ${command}`;
  }
  if (isRaftMove(fault)) return null;
  switch (fault.kind) {
    case 'power-off':
      return `docker-machine kill ${fault.machine}`;
    case 'power-on':
      return `docker-machine start ${fault.machine}`;
    case 'link-cut':
    case 'link-mend': {
      const from = snapshot.machines.find(({ name }) => name === fault.from);
      const option = fault.kind === 'link-cut' ? '-A' : '-D';
      return from ? asRootOn(fault.to, `iptables ${option} INPUT -s ${from.address} -j DROP`) : null;
    }
    case 'daemon-stop':
    case 'daemon-start':
    case 'daemon-restart':
      return asRootOn(fault.machine, `systemctl ${fault.kind.slice('daemon-'.length)} docker`);
    case 'daemon-pause':
      return asRootOn(fault.machine, 'pkill -STOP dockerd');
    case 'daemon-resume':
      return asRootOn(fault.machine, 'pkill -CONT dockerd');
    case 'cable-cut':
      return asRootOn(fault.machine, 'ip link set eth0 down');
    case 'cable-mend':
      // No other host can reach a disconnected machine.
      return fault.machine === terminal ? asRootOn(terminal, 'ip link set eth0 up') : null;
    case 'clock-jump':
      return asRootOn(fault.machine, `date -s ${fault.seconds < 0 ? '' : '+'}${fault.seconds}seconds`);
    case 'port-close':
    case 'port-open': {
      const { machine, port, protocol } = fault;
      const local = snapshot.network?.endpoints.filter((one) => one.machine === machine) ?? [];
      const isPublished = [...snapshot.services, ...local].some(({ ports }) =>
        ports.some((one) => one.published === port && one.protocol === protocol),
      );
      const chain = isPublished ? 'DOCKER-USER' : 'INPUT';
      const rule = ruleText(closingRule(fault, chain)).replace(` -m ${protocol}`, '');
      // Insert with -I, because an appended rule would come after those of ufw.
      return asRootOn(machine, `iptables ${fault.kind === 'port-close' ? '-I' : '-D'} ${chain} ${rule}`);
    }
    case 'clock-rate':
    case 'clock-mend':
    case 'disk-slow':
    case 'disk-full':
    case 'disk-mend':
    case 'disk-lost':
    case 'partition':
    case 'links-mend':
    case 'link-quality':
    case 'link-clog':
    case 'link-unclog':
    case 'address-add':
    case 'address-remove':
    case 'mtu':
    case 'machine-create':
    case 'machine-remove':
    case 'container-crash':
    case 'election-spread':
      return null;
  }
}
