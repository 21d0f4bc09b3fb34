/** `docker swarm join`. Source: `docker/cli: cli/command/swarm/join.go`. */

import type { Info } from '../../../docker/engine-api.ts';
import { addressInHostsFile } from '../../../shell/os/hosts-file.ts';
import { stringFlag } from '../../flags/flag-types.ts';
import { type Command, type CommandContext, exactArgs } from '../command.ts';
import { availabilityFlag, chosenAvailability } from './availability.ts';
import { advertiseAddr, dataPathAddr, listenAddr } from './swarm-flags.ts';

const token = stringFlag({ name: 'token', description: 'Token that lets the node in, as a worker or as a manager' });

export const swarmJoin: Command = {
  kind: 'command',
  name: 'join',
  usage: '[OPTIONS] HOST:PORT',
  description: 'Make this node part of a swarm',
  args: exactArgs(1),
  flags: [listenAddr, advertiseAddr, dataPathAddr, token, availabilityFlag],
  run: joinSwarm,
};

async function joinSwarm(context: CommandContext): Promise<number> {
  const { api, flags } = context;
  // Simplified: the client reads its own hosts file for the daemon, which cannot see the shell's files.
  const manager = context.args[0]!.replace(/^[^:]+/, (name) => addressInHostsFile(context.process.host, name) ?? name);
  await api.post('/swarm/join', {
    body: {
      ListenAddr: flags.get(listenAddr),
      AdvertiseAddr: flags.get(advertiseAddr),
      DataPathAddr: flags.get(dataPathAddr),
      RemoteAddrs: [manager],
      JoinToken: flags.get(token),
      Availability: chosenAvailability(flags),
    },
  });
  const info = await api.get<Info>('/info');
  context.out(`This node joined a swarm as a ${info.Swarm.ControlAvailable ? 'manager' : 'worker'}.\n`);
  return 0;
}
