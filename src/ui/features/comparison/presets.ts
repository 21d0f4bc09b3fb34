/** The built-in comparisons: two scenarios that differ in one respect, and the actions (`moves`) that reveal it. */

import { plural, t } from '@lingui/core/macro';
import { hostsNamed } from '../../../content/scenarios/scenarios.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { CLIENT_TIMEOUT_MS } from '../../../protocol/network-call.ts';
import type { Start, StartService } from '../../../protocol/start.ts';
import type { Comparison, ComparisonAction } from '../../state/comparison-plan.ts';

/** Both clusters run this long before they are shown. */
export const SETTLE_SECONDS = 12;

const web: StartService = { name: 'web', image: 'nginx:1.26', replicas: 4, mode: 'replicated' };

function scenarioOf(title: string, managers: number, services: StartService[] = []): Start {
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

const powerAction = (kind: 'power-off' | 'power-on', machine: string): ComparisonAction => ({
  label: kind === 'power-off' ? t`Kill ${machine}` : t`Start ${machine}`,
  faults: [{ kind, machine }],
});

/** Returns the faults that cut or restore every link between two groups of nodes, in both directions. */
function linkFaults(kind: 'link-cut' | 'link-mend', some: readonly string[], others: readonly string[]): Fault[] {
  return some.flatMap((a) =>
    others.flatMap((b): Fault[] => [
      { kind, from: a, to: b },
      { kind, from: b, to: a },
    ]),
  );
}

const everyNode = ['node1', 'node2', 'node3', 'node4', 'node5'].map((host) => ({ host, port: 80 }));
const trafficAction = (perSecond: number): ComparisonAction => ({
  label: t`Send ${perSecond} requests per second`,
  load: { targets: everyNode, path: '/', perSecond, timeoutMs: CLIENT_TIMEOUT_MS },
});

const firstTwo = ['node1', 'node2'];
const otherThree = ['node3', 'node4', 'node5'];

const managers: Comparison = {
  id: 'managers',
  title: t`3 vs. 4 managers`,
  about: t`A fourth manager raises the quorum without adding safety: both swarms tolerate one manager failure.`,
  left: t`3 managers`,
  right: t`4 managers`,
  with: {
    left: { start: scenarioOf(t`3 managers`, 3, [web]) },
    right: { start: scenarioOf(t`4 managers`, 4, [web]) },
    settleSeconds: SETTLE_SECONDS,
  },
  moves: [
    powerAction('power-off', 'node1'),
    powerAction('power-off', 'node2'),
    powerAction('power-on', 'node1'),
    powerAction('power-on', 'node2'),
    { label: t`Partition node1 and node2 from the rest`, faults: linkFaults('link-cut', firstTwo, otherThree) },
    { label: t`Heal the partition`, faults: linkFaults('link-mend', firstTwo, otherThree) },
    { label: t`Scale web to 8`, command: { host: 'node3', command: 'docker service scale -d web=8' } },
  ],
};

const withWebService = (title: string, flags: string) => ({
  start: scenarioOf(title, 3),
  commands: [{ host: 'node1', command: `docker service create -d --name web ${flags} nginx:1.26` }],
});

const withUpdateOrder = (order: string) =>
  withWebService(
    order,
    `--replicas 2 --update-order ${order} --update-parallelism 2 --update-monitor 2s --publish 80:80`,
  );

const order: Comparison = {
  id: 'update-order',
  title: t`stop-first vs. start-first`,
  about: t`stop-first stops the old tasks before the new ones run. start-first starts the new tasks first.`,
  left: 'stop-first',
  right: 'start-first',
  with: { left: withUpdateOrder('stop-first'), right: withUpdateOrder('start-first'), settleSeconds: SETTLE_SECONDS },
  moves: [
    trafficAction(10),
    {
      label: t`Update web to nginx:1.27`,
      command: { host: 'node1', command: 'docker service update -d --image nginx:1.27 web' },
    },
    { label: t`Roll back`, command: { host: 'node1', command: 'docker service rollback -d web' } },
  ],
};

const publish: Comparison = {
  id: 'publish',
  title: t`Ingress vs. host mode`,
  about: t`With ingress, every node accepts the port. In host mode only nodes with a task do, and each node can run only one.`,
  left: 'ingress',
  right: 'mode=host',
  with: {
    left: withWebService('ingress', '--replicas 3 --publish published=80,target=80'),
    right: withWebService('mode=host', '--replicas 3 --publish mode=host,published=80,target=80'),
    settleSeconds: SETTLE_SECONDS,
  },
  moves: [
    trafficAction(10),
    { label: t`Scale web to 5`, command: { host: 'node1', command: 'docker service scale -d web=5' } },
    { label: t`Scale web to 6`, command: { host: 'node1', command: 'docker service scale -d web=6' } },
    powerAction('power-off', 'node5'),
  ],
};

/** The presets, in the order in which the dialog lists them. */
export const comparisons: readonly Comparison[] = [managers, order, publish];

/** Returns the scenario with the settings changed; its nodes and services stay. */
export function withSetting(scenario: Start, { seed, managers: wanted, profile, preVote }: Partial<Start>): Start {
  const members = scenario.managers + scenario.workers;
  const count = wanted === undefined ? scenario.managers : Math.max(1, Math.min(members, wanted));
  return {
    ...scenario,
    seed: seed ?? scenario.seed,
    managers: members === 0 ? 0 : count,
    workers: members === 0 ? 0 : members - count,
    profile: profile ?? scenario.profile,
    preVote: preVote ?? scenario.preVote ?? false,
  };
}

/** Names the settings in which `scenario` differs from `other`, such as "seed 42, 5 managers". */
export function settingText(scenario: Start, other: Start): string {
  const parts: string[] = [];
  const { seed, managers: count } = scenario;
  if (seed !== other.seed) parts.push(t`seed ${seed}`);
  if (scenario.managers !== other.managers) parts.push(plural(count, { one: '# manager', other: '# managers' }));
  if (scenario.profile !== other.profile)
    parts.push(scenario.profile === 'paper' ? t`Raft paper timing` : t`Swarm timing`);
  if ((scenario.preVote ?? false) !== (other.preVote ?? false))
    parts.push(scenario.preVote ? t`pre-vote` : t`no pre-vote`);
  return parts.join(', ') || t`same settings`;
}
