/** `nsenter` for Docker's network namespaces, and `ipvsadm`, which lists the load balancers in them. */

import { sortedBy } from '../../lib/sorted-by.ts';
import { addressNumber } from '../../lib/subnets.ts';
import type { NetworkNamespace } from '../../protocol/network-call.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import type { Process, Program } from '../../shell/process.ts';
import { fail } from '../../shell/tools/tool-input.ts';
import { ifconfig } from './ifconfig.ts';
import { ipListing } from './ip.ts';

export const nsenter: Program = async (process) => {
  const [option = '', ...rest] = process.args;
  const [command, ...args] = rest[0] === '--' ? rest.slice(1) : rest;
  const path = /^(?:--net=|-n)(.+)$/.exec(option)?.[1];
  if (!path) return fail(process, 'swarmscope', 'nsenter is modelled only as nsenter --net=FILE COMMAND');
  const { host } = process;
  const name = /^(?:\/var)?\/run\/docker\/netns\/(.+)$/.exec(resolvePath(process.cwd, path))?.[1];
  const namespace = host.network.facts().namespaces?.find((one) => one.name === name);
  if (!namespace) return fail(process, 'nsenter', `cannot open ${path}: No such file or directory`);
  if (command === 'ipvsadm') return listServices({ ...process, args }, namespace.services);
  const { interfaces } = namespace;
  if (!interfaces) return fail(process, 'swarmscope', "the devices in an overlay's own namespace are not modelled");
  const program = command === 'ifconfig' ? ifconfig : command === 'ip' && ipListing;
  if (!program)
    return fail(process, 'swarmscope', 'nsenter runs only ipvsadm, ifconfig and the listings of ip, and no shell');
  const network = { ...host.network, facts: () => ({ interfaces, nameserver: '', listening: [] }) };
  return program({ ...process, args, host: { ...host, network } });
};

/** Docker puts no virtual service into the host's own namespace. */
export const ipvsadm: Program = async (process) => listServices(process, []);

/** The output follows ipvsadm 1.31. Simplified: the connection counters stay 0, and addresses are always numeric. */
function listServices(process: Process, services: NetworkNamespace['services']): number {
  const unsupportedOption = process.args.find((word) => !/^(-[Lln]+|--list|--numeric|--sort)$/.test(word));
  if (unsupportedOption !== undefined)
    return fail(process, 'swarmscope', `ipvsadm ${unsupportedOption} is not modelled; try ipvsadm -Ln`, 2);
  const row = (place: string, method: string, weight: string, active: string, inactive: string): string =>
    `  -> ${place.padEnd(28)} ${method.padEnd(7)} ${weight.padEnd(6)} ${active.padEnd(10)} ${inactive}`;
  const lines = [
    'IP Virtual Server version 1.2.1 (size=4096)',
    'Prot LocalAddress:Port Scheduler Flags',
    row('RemoteAddress:Port', 'Forward', 'Weight', 'ActiveConn', 'InActConn'),
  ];
  for (const { mark, destinations } of services.toSorted((a, b) => a.mark - b.mark)) {
    const sorted = sortedBy(destinations, ({ address }) => addressNumber(address));
    lines.push(
      `FWM  ${mark} rr`,
      ...sorted.map(({ address, weight }) => row(`${address}:0`, 'Masq', `${weight}`, '0', '0')),
    );
  }
  process.stdout.write(`${lines.join('\n')}\n`);
  if (services.some(({ destinations }) => destinations.some(({ connections }) => connections > 0)))
    process.stderr.write('swarmscope: ActiveConn and InActConn are not counted\n');
  return 0;
}
