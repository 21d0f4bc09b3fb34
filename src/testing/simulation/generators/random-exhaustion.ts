/**
 * Generates commands that exhaust addresses and ports: tiny subnets, IP ranges, automatic and conflicting published
 * ports, and updates that change all of these.
 */
import type { Random } from '../../../engine/kernel/random.ts';
import type { Command } from '../commands.ts';
import {
  changeAvailability,
  createService,
  type Draw,
  drawNetworks,
  type Ground,
  hesitation,
  join,
  leave,
  ofService,
  pick,
  removeNetwork,
  updateService,
} from './random-command.ts';

const MOST_NETWORKS = 6;

export const CROWDED_DRAWS: readonly (readonly [number, Draw])[] = [
  [12, createPublished],
  [16, changeEndpoint],
  [8, updateService],
  [4, (ground) => ofService(ground, (service) => ({ op: 'service rollback', service }))],
  [5, (ground) => ofService(ground, (service) => ({ op: 'service rm', service }))],
  [8, createSmallNetwork],
  [3, removeNetwork],
  [4, changeAvailability],
  [1, leave],
  [3, join],
];

function createPublished(ground: Ground): Command | null {
  const { dice } = ground;
  const command = createService(ground);
  if (command?.op !== 'service create' || dice.chance(0.3)) return command;
  const { spec } = command.wish;
  const Ports = drawManyPorts(dice);
  return {
    ...command,
    wish: { ...command.wish, spec: { ...spec, EndpointSpec: { Mode: modeFor(Ports, dice), Ports } } },
  };
}

function changeEndpoint(ground: Ground): Command | null {
  const { dice } = ground;
  const ports = drawManyPorts(dice);
  return ofService(ground, (service) => ({
    op: 'service update',
    service,
    change: dice.chance(0.4)
      ? { kind: 'networks', networks: drawNetworks(ground) }
      : { kind: 'ports', ports, mode: modeFor(ports, dice) },
    ...hesitation(dice),
  }));
}

interface Port extends Record<string, unknown> {
  PublishMode: 'ingress' | 'host';
}

/** Some explicit ports are at the start of the automatic range, so that they collide. */
function drawManyPorts(dice: Random): Port[] {
  return Array.from({ length: dice.int(4) }, () => ({
    ...(dice.chance(0.3) && { Name: pick(dice, ['a', 'b']) }),
    Protocol: pick(dice, ['tcp', 'tcp', 'udp']),
    TargetPort: pick(dice, [80, 80, 81]),
    PublishMode: dice.chance(0.8) ? 'ingress' : 'host',
    PublishedPort: pick(dice, [0, 0, 0, 8080, 30_000, 30_001, 30_002, 30_003]),
  }));
}

/** The routing mesh needs virtual IPs. */
function modeFor(ports: readonly Port[], dice: Random): 'vip' | 'dnsrr' {
  return ports.some(({ PublishMode }) => PublishMode === 'ingress') || dice.chance(0.6) ? 'vip' : 'dnsrr';
}

function createSmallNetwork(ground: Ground): Command | null {
  const { history, dice } = ground;
  if (history.tables.network.size >= MOST_NETWORKS) return null;
  const part = `10.77.${dice.int(4)}`;
  const Config = pick(dice, [
    [],
    [{ Subnet: `${part}.0/29` }],
    [{ Subnet: `${part}.0/28` }],
    [{ Subnet: `${part}.0/28`, Gateway: `${part}.3` }],
    [{ Subnet: `${part}.0/24`, IPRange: `${part}.64/29` }],
  ]);
  return { op: 'network create', name: `net${ground.next++}`, options: Config.length > 0 ? { IPAM: { Config } } : {} };
}
