/** Incidents in which tasks are not created, or not placed where they are expected. */
import { t } from '@lingui/core/macro';
import { web } from '../../scenarios/lesson-scenario.ts';
import { FIVE_NODES, type Kind, SERVICE_NAMES } from './kind.ts';

const readTheError = t`A task that never starts carries the reason in its ERROR column.`;

export const schedulingFaults: readonly Kind[] = [
  {
    id: 'scaled-to-zero',
    level: 1,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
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
        goals: [{ say: t`Two ${name} tasks are running`, check: { service: name, running: 2 } }],
        solution: [`node1: docker service scale ${name}=2`],
        debrief: [
          t`Someone scaled \`${name}\` to zero. The service, its port and its VIP still existed, with no tasks behind them. Swarm repaired nothing, because zero was the desired state.`,
        ],
      };
    },
  },
  {
    id: 'label-missing',
    level: 1,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
      const label = rng.of(['disk=ssd', 'zone=a', 'memory=large']);
      const constraint = `node.labels.${label.replace('=', '==')}`;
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
        remedy: t`Give a node the label \`${label}\` with \`docker node update --label-add\`.`,
        goals: [{ say: t`Two ${name} tasks are running`, check: { service: name, running: 2 } }],
        solution: [`node1: docker node update --label-add ${label} node4`],
        debrief: [
          t`The service was constrained to nodes with the label \`${label}\`, and no node had it. Such tasks stay Pending until a node qualifies.`,
        ],
      };
    },
  },
  {
    id: 'not-refilled',
    level: 2,
    draw(rng) {
      const node = rng.of(['node4', 'node5']);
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
          {
            say: t`${node} runs web tasks again`,
            check: { tasks: 'web', on: node, state: 'running', count: { min: 1 } },
          },
          { say: t`Eight web tasks are running`, check: { service: 'web', running: 8 } },
        ],
        solution: ['node1: docker service update --force web'],
        debrief: [
          t`Nothing was broken. The drain moved the tasks away, and Swarm never stops a healthy task just to even out the load. Only new tasks go to the emptiest node.`,
        ],
      };
    },
  },
  {
    id: 'too-large',
    level: 2,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
      const [flag, corrected] = rng.of([
        ['--reserve-memory 500G', '--reserve-memory 200M'],
        ['--reserve-cpu 64', '--reserve-cpu 0.5'],
      ] as const);
      return {
        cluster: FIVE_NODES,
        setup: [`node1: docker service create -d --name ${name} --replicas 2 ${flag} nginx:1.26`, 'wait 5'],
        symptom: t`\`${name}\` does not start, although all five nodes are idle.`,
        causes: ['reservation'],
        clue: readTheError,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'insufficient resources on 5 nodes'],
          ['node1', `docker service inspect --pretty ${name}`, 'Reservations:'],
        ],
        remedy: t`Lower the reservation with \`docker service update\`. \`docker node inspect --pretty\` shows what a node has.`,
        goals: [{ say: t`Two ${name} tasks are running`, check: { service: name, running: 2 } }],
        solution: [`node1: docker service update ${corrected} ${name}`],
        debrief: [
          t`The service was created with \`${flag}\`, which is more than any node has. The scheduler counts reservations, not actual use, so idle nodes did not help.`,
        ],
      };
    },
  },
  {
    id: 'host-ports',
    level: 3,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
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
          {
            say: t`${replicas} ${name} tasks are running`,
            check: { service: name, running: replicas, desired: replicas },
          },
          { say: t`Port 8080 is published`, check: { service: name, port: 8080 } },
        ],
        solution: [
          `node1: docker service update -d --publish-rm mode=host,published=8080,target=80 ${name}`,
          `node1: docker service update -d --publish-add 8080:80 ${name}`,
        ],
        debrief: [
          t`The port was published with \`mode=host\`, so each task took port 8080 on its node, and five nodes had room for five tasks. The routing mesh has no such limit.`,
        ],
      };
    },
  },
];
