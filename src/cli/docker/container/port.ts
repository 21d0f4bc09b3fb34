/** `docker port`. Source: `cli: cli/command/container/port.go`. */

import type { ContainerInspect } from '../../../docker/engine-api.ts';
import { decimalOrFault } from '../../opts/go-number.ts';
import type { PortBindings } from '../../opts/port-binding.ts';
import { compareNaturally } from '../../table/natural-order.ts';
import type { Command, CommandContext } from '../command.ts';
import { requiresRangeArgs } from '../command.ts';
import { completeContainers } from '../completion.ts';
import { hostPort } from './container-listing.ts';

export const portCommand: Command = {
  kind: 'command',
  name: 'port',
  aliasLine: 'docker container port, docker port',
  usage: 'CONTAINER [PRIVATE_PORT[/PROTO]]',
  description: 'List port mappings or a specific mapping for the container',
  args: requiresRangeArgs(1, 2),
  flags: [],
  run: showPorts,
  complete: completeContainers,
};

async function showPorts({ api, args, out, fail }: CommandContext): Promise<number> {
  const [name = '', wanted] = args;
  const { NetworkSettings } = await api.get<ContainerInspect>(`/containers/${name}/json`);
  const ports = (NetworkSettings.Ports ?? {}) as Record<string, PortBindings[string] | null>;
  if (wanted !== undefined) {
    const [port = '', protocol = 'tcp'] = wanted.split('/');
    const fault = decimalOrFault(port, 16);
    if (typeof fault === 'string')
      return fail(`Error: invalid port (${wanted}): strconv.ParseUint: parsing "${port}": ${fault}`);
    const bindings = ports[`${port}/${protocol}`];
    if (!bindings?.length) return fail(`Error: No public port '${wanted}' published for ${name}`);
    out(bindings.map(({ HostIp, HostPort }) => `${hostPort(HostIp, HostPort)}\n`).join(''));
    return 0;
  }
  const lines = Object.entries(ports).flatMap(([port, bindings]) =>
    (bindings ?? []).map(({ HostIp, HostPort }) => `${port} -> ${hostPort(HostIp, HostPort)}`),
  );
  lines.sort(compareNaturally);
  out(lines.map((text) => `${text}\n`).join(''));
  return 0;
}
