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
  drawWriteDelay,
  type GeneratorContext,
  join,
  leave,
  ofService,
  pick,
  removeNetwork,
  updateService,
} from './random-command.ts';

const MOST_NETWORKS = 6;

export const EXHAUSTION_DRAWS: readonly (readonly [number, Draw])[] = [
  [12, createPublished],
  [16, changeEndpoint],
  [8, updateService],
  [4, (context) => ofService(context, (service) => ({ op: 'service rollback', service }))],
  [5, (context) => ofService(context, (service) => ({ op: 'service rm', service }))],
  [8, createSmallNetwork],
  [3, removeNetwork],
  [4, changeAvailability],
  [1, leave],
  [3, join],
];

function createPublished(context: GeneratorContext): Command | null {
  const { rng } = context;
  const command = createService(context);
  if (command?.op !== 'service create' || rng.chance(0.3)) return command;
  const { spec } = command.wish;
  const Ports = drawManyPorts(rng);
  return {
    ...command,
    wish: { ...command.wish, spec: { ...spec, EndpointSpec: { Mode: modeFor(Ports, rng), Ports } } },
  };
}

function changeEndpoint(context: GeneratorContext): Command | null {
  const { rng } = context;
  const ports = drawManyPorts(rng);
  return ofService(context, (service) => ({
    op: 'service update',
    service,
    change: rng.chance(0.4)
      ? { kind: 'networks', networks: drawNetworks(context) }
      : { kind: 'ports', ports, mode: modeFor(ports, rng) },
    ...drawWriteDelay(rng),
  }));
}

interface Port extends Record<string, unknown> {
  PublishMode: 'ingress' | 'host';
}

/** Some explicit ports are at the start of the automatic range, so that they collide. */
function drawManyPorts(rng: Random): Port[] {
  return Array.from({ length: rng.int(4) }, () => ({
    ...(rng.chance(0.3) && { Name: pick(rng, ['a', 'b']) }),
    Protocol: pick(rng, ['tcp', 'tcp', 'udp']),
    TargetPort: pick(rng, [80, 80, 81]),
    PublishMode: rng.chance(0.8) ? 'ingress' : 'host',
    PublishedPort: pick(rng, [0, 0, 0, 8080, 30_000, 30_001, 30_002, 30_003]),
  }));
}

/** The routing mesh needs virtual IPs. */
function modeFor(ports: readonly Port[], rng: Random): 'vip' | 'dnsrr' {
  return ports.some(({ PublishMode }) => PublishMode === 'ingress') || rng.chance(0.6) ? 'vip' : 'dnsrr';
}

function createSmallNetwork(context: GeneratorContext): Command | null {
  const { history, rng } = context;
  if (history.tables.network.size >= MOST_NETWORKS) return null;
  const part = `10.77.${rng.int(4)}`;
  const Config = pick(rng, [
    [],
    [{ Subnet: `${part}.0/29` }],
    [{ Subnet: `${part}.0/28` }],
    [{ Subnet: `${part}.0/28`, Gateway: `${part}.3` }],
    [{ Subnet: `${part}.0/24`, IPRange: `${part}.64/29` }],
  ]);
  return { op: 'network create', name: `net${context.next++}`, options: Config.length > 0 ? { IPAM: { Config } } : {} };
}
