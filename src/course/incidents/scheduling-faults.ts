/** Troubleshooting exercises (see `kind.ts`) in which tasks are not created, or not placed where they are expected. */
import { t } from '@lingui/core/macro';
import { web } from '../../content/scenarios/lesson-scenario.ts';
import { answersGoal, runsGoal, specHas } from './goals.ts';
import { FIVE_NODES, type IncidentKind, SERVICE_NAMES } from './kind.ts';

const MANAGERS = ['node1', 'node2', 'node3'];

const readTheError = t`A task that never starts carries the reason in its ERROR column.`;

export const schedulingFaults: readonly IncidentKind[] = [
  {
    id: 'scaled-to-zero',
    level: 1,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      return {
        cluster: FIVE_NODES,
        setup: [
          `node1: docker service create -d --name ${name} --replicas 2 -p 80:80 nginx:1.26`,
          'wait 8',
          `node1: docker service scale -d ${name}=0`,
          'wait 12',
        ],
        symptom: t`Port 80 refuses every connection. Yesterday, \`${name}\` was serving it with two tasks.`,
        causes: ['no-replicas'],
        clue: t`Compare how many tasks are running with how many are desired.`,
        findings: [['node1', 'docker service ls', '0/0']],
        remedy: t`\`docker service scale\` sets the number of replicas.`,
        goals: [runsGoal(name, 2, 'nginx'), answersGoal(name, 80)],
        solution: [`node1: docker service scale ${name}=2`],
        wrong: [
          [`node1: docker service update -d --force ${name}`],
          [`node1: docker service update -d --image traefik/whoami --replicas 2 ${name}`],
          [
            `node1: docker service rm ${name}`,
            `node1: docker service create -d --name ${name} --replicas 2 nginx:1.26`,
          ],
        ],
        assess: ({ values }) => ({
          remains: values(`service ${name}`, 'replicas').includes('0') && t`\`${name}\` is still scaled to zero.`,
          rules: [{ on: `service ${name} replicas`, is: 'fix' }],
        }),
        debrief: [
          t`Someone scaled \`${name}\` to zero. The service, its port and its VIP still existed, with no tasks behind them. Swarm repaired nothing, because zero was the desired state.`,
        ],
      };
    },
  },
  {
    id: 'label-missing',
    level: 1,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      const label = rng.pick(['disk=ssd', 'zone=a', 'memory=large']);
      const constraint = `node.labels.${label.replace('=', '==')}`;
      // A constraint ignores the case of a label's value.
      const isLabel = (one: string): boolean => one.toLowerCase() === label;
      return {
        cluster: FIVE_NODES,
        setup: [
          `node1: docker service create -d --name ${name} --replicas 2 --constraint ${constraint} redis:7`,
          'wait 5',
        ],
        symptom: t`\`${name}\` was deployed, but neither of its two tasks has ever run. Nothing has failed, either.`,
        causes: ['constraint'],
        clue: readTheError,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'scheduling constraints not satisfied on 5 nodes'],
          ['node1', `docker service inspect --pretty ${name}`, constraint],
        ],
        remedy: t`Give node4 or node5 the label \`${label}\` with \`docker node update --label-add\`.`,
        reminder: t`\`${name}\` needs the kind of node that \`${label}\` stands for. node4 and node5 are of that kind.`,
        goals: [
          runsGoal(name, 2, 'redis'),
          {
            say: t`\`${name}\` still requires the label, and runs on no node but node4 and node5`,
            check: {
              all: [
                specHas(name, 'Placement.Constraints', constraint),
                ...MANAGERS.map((on) => ({ tasks: name, on, state: 'running' as const, count: 0 })),
              ],
            },
          },
        ],
        solution: [`node1: docker node update --label-add ${label} node4`],
        wrong: [
          [`node1: docker service update -d --constraint-rm ${constraint} ${name}`],
          [`node1: docker service update -d --label-add ${label} ${name}`],
          [`node1: docker node update --label-add ${label} node1`],
        ],
        assess: ({ values }) => ({
          remains:
            [...MANAGERS, 'node4', 'node5'].every((node) => !values(`node ${node}`, 'label').some(isLabel)) &&
            t`None of the five nodes has the label \`${label}\`.`,
          rules: [
            { on: 'node node[45] label', is: 'fix', when: ({ added }) => added.some(isLabel) },
            {
              on: 'node node[123] label',
              is: 'harmful',
              when: ({ added }) => added.some(isLabel),
              why: t`That node is not of this kind, and can now get the tasks.`,
            },
          ],
        }),
        debrief: [
          t`The service was constrained to nodes with the label \`${label}\`, and no node had it. Such tasks stay Pending until a node qualifies.`,
        ],
      };
    },
  },
  {
    id: 'not-refilled',
    level: 2,
    generate(rng) {
      const node = rng.pick(['node4', 'node5']);
      return {
        cluster: { ...FIVE_NODES, services: [web(8)] },
        setup: [
          'wait 4',
          `node1: docker node update --availability drain ${node}`,
          'wait 15',
          `node1: docker node update --availability active ${node}`,
          'wait 20',
        ],
        symptom: t`${node} is back from maintenance but has no tasks, while the other nodes are busy.`,
        causes: ['no-rebalancing'],
        clue: t`Check whether the node could take tasks, and whether any task needs a node.`,
        findings: [
          ['node1', `docker node inspect --pretty ${node}`, 'Availability: Active'],
          ['node1', 'docker service ls', '8/8'],
        ],
        remedy: t`Only new tasks are scheduled. \`docker service update --force\` replaces the old ones.`,
        goals: [
          runsGoal('web', 8, 'nginx'),
          {
            say: t`All five nodes run \`web\` tasks, and no update is in progress`,
            check: {
              all: [
                { tasks: 'web', on: node, state: 'running', count: { min: 1 } },
                { spread: 'web', machines: { min: 5 } },
                { not: { service: 'web', update: 'updating' } },
              ],
            },
          },
        ],
        solution: ['node1: docker service update --force web'],
        wrong: [
          [`node1: docker node update --availability active ${node}`],
          ['node1: docker service scale -d web=10'],
          [`node1: docker service update -d --constraint-add node.hostname==${node} web`],
          ['node1: docker node update --availability drain node2'],
        ],
        assess: ({ hasChange }) => ({
          remains: false,
          rules: [
            { on: 'service web forced', is: 'fix', why: t`Swarm itself will not rebalance next time either.` },
            { on: 'service web updated', is: 'fix', when: () => !hasChange('service web forced') },
            {
              on: 'service web (killed|recreated)|node \\S+ drained',
              is: 'workaround',
              when: () => !hasChange('service web (forced|updated)'),
              why: t`That replaces tasks too, but without the pace and the checks of a rolling update.`,
            },
          ],
        }),
        falseLeads: ['gpu-monitor', 'idle-service', 'telnet-rule'],
        falseLeadHost: node,
        debrief: [
          t`Nothing was broken. The drain replaced the tasks of ${node} with new ones on other nodes, and Swarm never stops a healthy task just to even out the load. Only new tasks go to the emptiest node.`,
        ],
      };
    },
  },
  {
    id: 'too-large',
    level: 2,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      const [flag, corrected] = rng.pick([
        ['--reserve-memory 500G', '--reserve-memory 200M'],
        ['--reserve-cpu 64', '--reserve-cpu 0.5'],
      ] as const);
      return {
        cluster: FIVE_NODES,
        setup: [`node1: docker service create -d --name ${name} --replicas 2 ${flag} nginx:1.26`, 'wait 5'],
        symptom: t`\`${name}\` does not start, although all five nodes are nearly idle.`,
        causes: ['reservation'],
        clue: readTheError,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'insufficient resources on 5 nodes'],
          ['node1', `docker service inspect --pretty ${name}`, 'Reservations:'],
        ],
        remedy: t`Lower the reservation with \`docker service update\`. \`docker node inspect --pretty\` shows what a node has.`,
        goals: [runsGoal(name, 2, 'nginx')],
        solution: [`node1: docker service update ${corrected} ${name}`],
        wrong: [
          [`node1: docker service scale -d ${name}=0`],
          [`node1: docker service update -d ${corrected.replace('reserve', 'limit')} ${name}`],
          [`node1: docker service rm ${name}`, `node1: docker service create -d --name ${name} --replicas 2 redis:7`],
        ],
        assess({ hasChange }) {
          const reservation = `service ${name} ${flag.slice(2).split(' ')[0]}`;
          return {
            remains: !hasChange(reservation) && t`The reservation is still more than any of the five nodes has.`,
            rules: [
              {
                on: reservation,
                is: 'fix',
                when: ({ added }) => added.length === 0,
                why: t`Without a reservation, the scheduler may also choose a node that is already full.`,
              },
              { on: reservation, is: 'fix' },
              { on: 'node \\S+ created', is: 'workaround' },
            ],
          };
        },
        falseLeads: ['old-kill', 'gpu-monitor'],
        debrief: [
          t`The service was created with \`${flag}\`, which is more than any node has. The scheduler counts reservations, not actual use, so idle nodes did not help.`,
        ],
      };
    },
  },
  {
    id: 'host-ports',
    level: 3,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      const replicas = 6 + rng.below(3);
      return {
        cluster: FIVE_NODES,
        setup: [
          `node1: docker service create -d --name ${name} --replicas ${replicas} -p mode=host,published=8080,target=80 nginx:1.26`,
          'wait 12',
        ],
        symptom: t`\`${name}\` should have ${replicas} replicas, but only five ever run.`,
        causes: ['host-port'],
        clue: readTheError,
        findings: [['node1', `docker service ps --no-trunc ${name}`, 'host-mode port already in use on 5 nodes']],
        remedy: t`Publish port 8080 through the routing mesh instead, with \`--publish-rm\` and \`--publish-add\`.`,
        goals: [
          runsGoal(name, replicas, 'nginx'),
          {
            ...answersGoal(name, 8080),
            check: {
              all: [
                { service: name, port: 8080 },
                { not: { service: name, update: 'updating' } },
                answersGoal(name, 8080).check,
              ],
            },
          },
        ],
        solution: [
          `node1: docker service update -d --publish-rm mode=host,published=8080,target=80 ${name}`,
          `node1: docker service update -d --publish-add 8080:80 ${name}`,
        ],
        wrong: [
          [`node1: docker service scale -d ${name}=5`],
          [`node1: docker service update -d --publish-rm mode=host,published=8080,target=80 ${name}`],
          [
            `node1: docker service update -d --publish-rm mode=host,published=8080,target=80 ${name}`,
            `node1: docker service update -d --publish-add 8080:8080 ${name}`,
          ],
        ],
        assess: ({ values }) => ({
          remains:
            values(`service ${name}`, 'publish').some((port) => port.startsWith('mode=host,published=8080,')) &&
            t`Each task still needs a node of its own.`,
          rules: [
            { on: `service ${name} publish`, is: 'fix' },
            { on: 'node \\S+ created', is: 'workaround' },
          ],
        }),
        falseLeads: ['gpu-monitor', 'telnet-rule', 'old-kill'],
        debrief: [
          t`The port was published with \`mode=host\`, so each task took port 8080 on its node, and five nodes had room for five tasks. The routing mesh has no such limit.`,
        ],
      };
    },
  },
];
