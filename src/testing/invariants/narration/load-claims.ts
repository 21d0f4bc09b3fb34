/** The invariants of findings about a service's load. */
import { SERVICE_ID } from '../../../engine/runtime/container.ts';
import type { FindingOf } from '../../../protocol/finding.ts';
import type { Claims, Observation } from './observation.ts';

export function loadClaims(
  { code, subject, figures }: FindingOf<'overloaded' | 'catching-up' | 'caught-up'>,
  { truth }: Observation,
): Claims {
  const accounts = truth.machines.flatMap(({ runtime }) =>
    [...runtime.cpu.state.accounts].flatMap(([id, account]) =>
      runtime.state.containers.get(id)?.config.labels[SERVICE_ID] === subject.id ? account : [],
    ),
  );
  const hasItems = truth.machines.some(({ runtime }) =>
    [...runtime.state.containers.values()].some((container) => {
      const held = runtime.library.heldBy(container);
      return held?.unit === 'queued' && held.count > 0;
    }),
  );
  const service = truth.service(subject.id);
  const replicas = code === 'overloaded' && figures.relief && 'replicas' in figures.relief && figures.relief.replicas;
  return {
    'that many tasks have a cost': accounts.filter(({ cost }) => cost > 0).length >= figures.tasks,
    'work is left': code === 'caught-up' || hasItems || accounts.some(({ queue }) => queue.length > 0),
    'only a replicated service is scaled, and only up':
      !replicas || (service?.spec.mode.kind === 'replicated' && replicas > truth.desiredOf(service)),
  };
}
