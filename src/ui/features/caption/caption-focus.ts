/** Finds the part of a layer that a story is about: its networks, and either the Raft group or some nodes' sessions. */
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { currentOf, type StoryStep, type StoryView } from '../../../protocol/story.ts';
import type { LayerFocus } from '../../state/layer-focus.ts';

/** These steps pass between the leader and single nodes, even if those are managers. */
const SESSION_STEPS: readonly StoryStep[] = ['heartbeats', 'down', 'rescheduled', 'created', 'scheduled', 'registers'];
/** These concern links of both kinds. */
const LINK_STEPS: readonly StoryStep[] = ['partition', 'heals'];

export function focusOfStory(story: StoryView, snapshot: Snapshot): LayerFocus {
  const networks = networksOfStory(story, snapshot);
  return networks.length > 0 ? { networks } : { managers: linksOfStory(currentOf(story), snapshot) };
}

function linksOfStory({ phase, steps, step, nodes }: StoryView, { machines }: Snapshot): LayerFocus['managers'] {
  if (LINK_STEPS.includes(steps[step]!)) return undefined;
  if (phase.is === 'unknown-nodes') return machines.map(({ name }) => name);
  if (phase.is === 'rescheduling' || phase.is === 'scheduled') return phase.placements.map(({ node }) => node);
  const hosts = phase.is === 'heartbeats' ? (phase.awaited ?? [phase.node]) : 'node' in phase ? [phase.node] : nodes;
  const names = hosts.map((host) => (typeof host === 'string' ? host : host.name));
  const areWorkers =
    names.length > 0 && names.every((name) => machines.find((one) => one.name === name)?.role !== 'manager');
  return SESSION_STEPS.includes(steps[step]!) || areWorkers ? names : 'raft';
}

/** Returns the networks that an ended story has created, or put a new service on. A stack's default one is no news. */
export function networksOfStory(story: StoryView, { services, networks = [] }: Snapshot): string[] {
  const { phase } = currentOf(story);
  const outcome = phase.is === 'recap' ? phase.outcome : null;
  const created = outcome?.is === 'service' ? outcome.services.filter(({ from }) => from === null) : [];
  const joined = services.flatMap(({ name, networks = [] }) =>
    created.some((one) => one.name === name) ? networks : [],
  );
  const changes = outcome?.is === 'accepted' ? outcome.changes.filter(({ object }) => object === 'network') : [];
  return networks
    .filter(({ id, name, stack }) =>
      joined.some((one) => one.id === id) ? name !== `${stack}_default` : changes.some((one) => one.name === name),
    )
    .map(({ name }) => name);
}
