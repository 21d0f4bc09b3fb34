/** Generates client requests: to published ports on any machine, and between containers by name. */

import type { Act } from '../step.ts';
import { type GeneratorContext, pick } from './random-command.ts';

/** Draws a request from a random origin. Returns null if there is no target. */
export function drawRequest(context: GeneratorContext): Act | null {
  const { cluster, history, rng } = context;
  const services = [...history.tables.service.values()].filter(({ spec }) => spec.mode.kind !== 'replicated-job');
  if (services.length === 0) return null;
  const service = pick(rng, services);
  const machine = pick(rng, cluster.machines).name;
  const published = service.endpoint?.ports.filter(({ protocol }) => protocol === 'tcp') ?? [];
  if (published.length > 0 && rng.chance(0.6)) {
    const { publishedPort: port } = pick(rng, published);
    const from = rng.chance(0.7)
      ? ({ kind: 'outside' } as const)
      : ({ kind: 'host', machine: pick(rng, cluster.machines).name } as const);
    return { kind: 'ask', from, target: { host: machine, port }, path: '/' };
  }
  const { name } = service.spec.annotations;
  const host = rng.chance(0.3) ? `tasks.${name}` : name;
  return { kind: 'ask', from: { kind: 'container', machine, nth: rng.int(5) }, target: { host, port: 80 }, path: '/' };
}
