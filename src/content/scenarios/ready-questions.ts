/** The questions that What if offers on clusters of their own. `?what-if=ID` opens one. */
import { t } from '@lingui/core/macro';
import type { Start, StartService } from '../../protocol/start.ts';
import { hostsNamed } from './scenarios.ts';

export interface ReadyQuestion {
  id: string;
  title: string;
  start: Start;
  action: readonly string[];
  /** The clients' requests per second. */
  perSecond?: number;
  /** The setting and the value that it opens with. */
  setting: string;
  value: string;
}

export function swarmOf(managers: number, workers: number, services: StartService[] = []): Start {
  const hosts = hostsNamed(managers + workers);
  return { name: 'what-if', title: t`What if…`, seed: 41, profile: 'docker', hosts, managers, workers, services };
}

const withWeb = (replicas: number): Start =>
  swarmOf(3, 2, [{ name: 'web', image: 'nginx:1.26', replicas, publish: [{ published: 80, target: 80 }] }]);

export const readyQuestions: readonly ReadyQuestion[] = [
  {
    id: 'heartbeat',
    title: t`A shorter heartbeat`,
    start: withWeb(5),
    action: ['!power-off node5'],
    setting: 'heartbeat',
    value: '1',
  },
  {
    id: 'managers',
    title: t`3 vs. 4 managers`,
    start: withWeb(4),
    action: ['!power-off node1', '!power-off node2'],
    setting: 'managers',
    value: '4',
  },
  {
    id: 'election-timeouts',
    title: t`Election timeouts without randomness`,
    start: swarmOf(3, 2),
    action: ['!power-off node1'],
    setting: 'election-spread',
    value: '1',
  },
  {
    id: 'update-order',
    title: t`stop-first vs. start-first`,
    start: withWeb(1),
    action: ['docker service update -d --image nginx:1.27 web'],
    perSecond: 10,
    setting: 'update-order web',
    value: 'start-first',
  },
  {
    id: 'publish',
    title: t`Ingress vs. host mode`,
    start: withWeb(3),
    action: ['docker service scale -d web=6'],
    setting: 'publish-mode web',
    value: 'host',
  },
];
