/**
 * Comparisons that are ready: two starts that differ in one thing, and the moves that bring the difference out. Data, so that a test can play
 * each of them.
 */

import { t } from '@lingui/core/macro';
import type { Fault } from '../../../protocol/faults.ts';
import type { Start, StartService } from '../../../protocol/start.ts';
import { hostsNamed } from '../../../scenarios/starts.ts';
import type { Comparison, Move } from '../../state/comparison-plan.ts';

/** So long a world is left alone before anybody looks. */
export const SETTLE_SECONDS = 12;

const web: StartService = { name: 'web', image: 'nginx:1.26', replicas: 4, mode: 'replicated' };

function swarm(title: string, managers: number, services: StartService[] = []): Start {
  return {
    name: 'compared',
    title,
    seed: 41,
    profile: 'docker',
    hosts: hostsNamed(5),
    managers,
    workers: 5 - managers,
    services,
  };
}

const power = (kind: 'power-off' | 'power-on', machine: string): Move => ({
  label: t`Power ${kind === 'power-off' ? t`off` : t`on`} ${machine}`,
  faults: [{ kind, machine }],
});

/** Both directions between two groups of machines. */
function links(kind: 'link-cut' | 'link-mend', some: readonly string[], others: readonly string[]): Fault[] {
  return some.flatMap((a) =>
    others.flatMap((b): Fault[] => [
      { kind, from: a, to: b },
      { kind, from: b, to: a },
    ]),
  );
}

const everyDoor = ['node1', 'node2', 'node3', 'node4', 'node5'].map((host) => ({ host, port: 80 }));
const traffic = (perSecond: number): Move => ({
  label: t`${perSecond} requests per second, to every machine in turn`,
  load: { targets: everyDoor, path: '/', perSecond, timeoutMs: 2000 },
});

const [pair, rest] = [
  ['node1', 'node2'],
  ['node3', 'node4', 'node5'],
];

const managers: Comparison = {
  id: 'managers',
  title: t`3 against 4 managers`,
  about: t`A fourth manager makes the majority larger, not the swarm safer: both bear the loss of one.`,
  left: t`3 managers`,
  right: t`4 managers`,
  with: {
    left: { start: swarm(t`3 managers`, 3, [web]) },
    right: { start: swarm(t`4 managers`, 4, [web]) },
    settleSeconds: SETTLE_SECONDS,
  },
  moves: [
    power('power-off', 'node1'),
    power('power-off', 'node2'),
    power('power-on', 'node1'),
    power('power-on', 'node2'),
    { label: t`Cut node1 and node2 off from the rest`, faults: links('link-cut', pair!, rest!) },
    { label: t`Mend the cut`, faults: links('link-mend', pair!, rest!) },
    { label: t`Scale web to 8`, command: { host: 'node3', command: 'docker service scale -d web=8' } },
  ],
};

const orderOf = (order: string) => ({
  start: swarm(order, 3),
  commands: [
    {
      host: 'node1',
      command: `docker service create -d --name web --replicas 2 --update-order ${order} --update-parallelism 2 --update-monitor 2s --publish 80:80 nginx:1.26`,
    },
  ],
});

const order: Comparison = {
  id: 'update-order',
  title: t`stop-first against start-first`,
  about: t`With stop-first the old tasks go before the new ones are there; with start-first the new ones come first.`,
  left: 'stop-first',
  right: 'start-first',
  with: { left: orderOf('stop-first'), right: orderOf('start-first'), settleSeconds: SETTLE_SECONDS },
  moves: [
    traffic(10),
    {
      label: t`Update web to nginx:1.27`,
      command: { host: 'node1', command: 'docker service update -d --image nginx:1.27 web' },
    },
    { label: t`Roll back`, command: { host: 'node1', command: 'docker service rollback -d web' } },
  ],
};

const publishedAs = (title: string, publish: string) => ({
  start: swarm(title, 3),
  commands: [
    {
      host: 'node1',
      command: `docker service create -d --name web --replicas 3 --publish ${publish} nginx:1.26`,
    },
  ],
});

const publish: Comparison = {
  id: 'publish',
  title: t`ingress against host mode`,
  about: t`With ingress every machine answers on the port; in host mode only those that have a task do, one each.`,
  left: 'ingress',
  right: 'mode=host',
  with: {
    left: publishedAs('ingress', 'published=80,target=80'),
    right: publishedAs('mode=host', 'mode=host,published=80,target=80'),
    settleSeconds: SETTLE_SECONDS,
  },
  moves: [
    traffic(10),
    { label: t`Scale web to 5`, command: { host: 'node1', command: 'docker service scale -d web=5' } },
    { label: t`Scale web to 6`, command: { host: 'node1', command: 'docker service scale -d web=6' } },
    power('power-off', 'node5'),
  ],
};

/** In the order in which they are offered. */
export const comparisons: readonly Comparison[] = [managers, order, publish];

/** What one may change between two worlds of one start. */
export interface Setting {
  seed?: number;
  managers?: number;
  profile?: Start['profile'];
  preVote?: boolean;
}

/** A start with some settings changed; its machines and services stay. */
export function withSetting(start: Start, { seed, managers: wanted, profile, preVote }: Setting): Start {
  const members = start.managers + start.workers;
  const count = wanted === undefined ? start.managers : Math.max(1, Math.min(members, wanted));
  return {
    ...start,
    seed: seed ?? start.seed,
    managers: members === 0 ? 0 : count,
    workers: members === 0 ? 0 : members - count,
    profile: profile ?? start.profile,
    preVote: preVote ?? start.preVote ?? false,
  };
}

/** How two starts differ, in words for either side. */
export function settingWords(start: Start, other: Start): string {
  const words: string[] = [];
  if (start.seed !== other.seed) words.push(t`seed ${start.seed}`);
  if (start.managers !== other.managers)
    words.push(`${start.managers} ${start.managers === 1 ? t`manager` : 'managers'}`);
  if (start.profile !== other.profile)
    words.push(start.profile === 'paper' ? t`the paper's timing` : t`Swarm's timing`);
  if ((start.preVote ?? false) !== (other.preVote ?? false)) words.push(start.preVote ? t`pre-vote` : t`no pre-vote`);
  return words.join(', ') || t`the same`;
}
