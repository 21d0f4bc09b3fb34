/** Troubleshooting exercises (see `kind.ts`) about bind mounts, volumes and configs. */
import { t } from '@lingui/core/macro';
import type { Check } from '../format/check.ts';
import { afterActions, runsGoal } from './goals.ts';
import { type IncidentKind, SERVICE_NAMES } from './kind.ts';
import { isSwitchedOn } from './review.ts';

const STACK_FILE = `services:
  web:
    image: nginx:1.26
    ports: ["80:80"]
    configs:
      - source: page
        target: /usr/share/nginx/html/index.html
configs:
  page:
    file: index.html
    name: page-v1
`;

const DATA_REMOVED: Check = { happened: 'volume.removed', on: 'node2', where: { volume: 'data' } };

export const storageFaults: readonly IncidentKind[] = [
  {
    id: 'bind-source',
    level: 1,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      const [node, other] = rng.pick([
        ['node2', 'node3'],
        ['node3', 'node2'],
      ] as const);
      return {
        cluster: { managers: 1, workers: 2 },
        setup: [
          'node1: sudo mkdir -p /srv/uploads',
          `${other}: sudo mkdir -p /srv/uploads`,
          `node1: docker service create -d --name ${name} --mode global --mount type=bind,src=/srv/uploads,dst=/uploads nginx:1.26`,
          'wait 15',
        ],
        symptom: t`\`${name}\` should run on every node, but it never starts on the new one, ${node}.`,
        causes: ['bind-source'],
        clue: t`A task that never starts carries the reason in its ERROR column.`,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'bind source path does not exist'],
          [node, 'ls /srv/uploads', 'No such file or directory'],
        ],
        remedy: t`Create \`/srv/uploads\` on ${node}. Swarm keeps retrying by itself.`,
        goals: [
          runsGoal(name, 3, 'nginx'),
          {
            say: t`One of them runs on ${node}`,
            check: { tasks: name, on: node, state: 'running', count: { min: 1 } },
          },
          {
            say: t`They still mount \`/srv/uploads\` at \`/uploads\``,
            check: { service: name, mount: '/srv/uploads', target: '/uploads' },
          },
        ],
        solution: [`${node}: sudo mkdir -p /srv/uploads`],
        wrong: [
          [`node1: docker service update -d --mount-rm /uploads ${name}`],
          [`node1: docker service update -d --constraint-add node.hostname!=${node} ${name}`],
          [`node1: docker node update --availability drain ${node}`],
          [`${node}: sudo mkdir -p /uploads`],
        ],
        assess: ({ values }) => ({
          remains:
            values(`directory /srv/uploads@${node}`, 'exists').length === 0 &&
            t`${node} still has no \`/srv/uploads\`.`,
          rules: [{ on: `directory /srv/uploads@${node} exists`, is: 'fix', when: isSwitchedOn }],
        }),
        debrief: [
          t`The service mounts the host directory \`/srv/uploads\`, which ${node} did not have. Unlike \`docker run -v\`, a service does not create it, and the scheduler does not check for it.`,
        ],
      };
    },
  },
  {
    id: 'immutable-config',
    level: 2,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      const service = `${name}_web`;
      const deploy = `docker stack deploy -d -c stack.yaml ${name}`;
      const servesNewPage: Check = { request: 'http://node1/', by: service, contains: 'Open again' };
      return {
        cluster: { managers: 1, workers: 2, files: { 'stack.yaml': STACK_FILE } },
        setup: [
          'node1: echo Closed today > index.html',
          `node1: ${deploy}`,
          'wait 10',
          'node1: echo Open again > index.html',
        ],
        symptom: t`I edited \`index.html\` on node1, and our script deployed \`stack.yaml\` as the stack \`${name}\` again. Port 80 still serves the old page.`,
        causes: ['immutable-config'],
        clue: t`Nobody reads the output of that script. Deploy the stack yourself.`,
        findings: [['node1', deploy, 'only updates to Labels are allowed']],
        remedy: t`Give the config a new \`name\` in \`stack.yaml\`, and deploy again.`,
        goals: [
          runsGoal(service, 1, 'nginx'),
          {
            say: t`Port 80 serves the new page, also after the task is replaced`,
            check: {
              all: [
                servesNewPage,
                afterActions([`node1: docker service update -d --force ${service}`, 'wait 25'], servesNewPage),
              ],
            },
          },
        ],
        solution: [
          'node1: sed -i s/page-v1/page-v2/ stack.yaml',
          `node1: ${deploy}`,
          'wait 20',
          'node1: curl localhost',
        ],
        wrong: [
          [`node1: docker service update -d --force ${service}`, 'node1: echo Open again; curl localhost'],
          [`node1: docker service update -d --config-rm page-v1 ${service}`],
          [
            `node1: docker service update --config-rm page-v1 ${service}`,
            'wait 5',
            ...['node1', 'node2', 'node3'].map(
              (node) =>
                `${node}: docker exec $(docker ps -q -f name=${service}) sh -c 'echo Open again > /usr/share/nginx/html/index.html'`,
            ),
          ],
        ],
        assess: ({ values, hasChange }) => ({
          remains: false,
          rules: [
            {
              on: 'config page-v1 recreated',
              is: 'workaround',
              when: () => values(`service ${service}`, 'config').includes('page-v1'),
              why: t`A config in use cannot be removed, so the service had to do without it meanwhile. A new name avoids that.`,
            },
            { on: `service ${service} config`, is: 'fix', when: isSwitchedOn },
            { on: 'config \\S+ (created|removed)', is: 'step' },
            { on: '(service|network) \\S+ recreated', is: 'step', when: () => hasChange('config page-v1 recreated') },
          ],
        }),
        falseLeads: ['old-rollback', 'idle-service'],
        debrief: [
          t`The page is a config, and the contents of a config or secret never change. The deployment failed before it reached the service. A new name creates a new config, and a rolling update replaces the tasks with ones that use it.`,
        ],
      };
    },
  },
  {
    id: 'volume-left-behind',
    level: 3,
    generate: () => ({
      cluster: { managers: 1, workers: 2 },
      setup: [
        'node1: docker service create -d --name db -e POSTGRES_PASSWORD=x --mount type=volume,source=data,target=/var/lib/postgresql/data --constraint node.hostname!=node1 --constraint node.hostname!=node3 postgres:15',
        'wait 10',
        'node1: docker service update -d --constraint-rm node.hostname!=node3 db',
        'node1: docker node update --availability drain node2',
        'wait 15',
        'node1: docker node update --availability active node2',
      ],
      symptom: t`\`db\` has been empty since last night's maintenance. Nobody deleted anything.`,
      causes: ['local-volume'],
      clue: t`Find out where the task ran before, and where it keeps its files.`,
      findings: [
        ['node1', 'docker service ps db', 'node2 Shutdown'],
        ['node2', 'docker volume ls', 'local data'],
        ['node3', 'docker volume ls', 'local data'],
      ],
      remedy: t`Pin the service to node2 with \`docker service update --constraint-add\`.`,
      goals: [
        {
          say: t`\`db\` runs PostgreSQL on node2, with the volume \`data\` as its data directory`,
          check: {
            all: [
              { service: 'db', image: 'postgres:15', mount: 'data', target: '/var/lib/postgresql/data' },
              { tasks: 'db', on: 'node2', state: 'running', count: 1 },
              { service: 'db', desired: 1 },
            ],
          },
        },
        { say: t`The volume on node2 has not been removed`, check: { not: DATA_REMOVED } },
      ],
      hints: [{ when: DATA_REMOVED, say: t`The volume on node2 held the only copy of the data. Restart the step.` }],
      solution: ['node1: docker service update --constraint-add node.hostname==node2 db'],
      wrong: [
        ['node1: docker service update -d --constraint-add node.hostname==node3 db'],
        [
          'node1: docker service update -d --mount-rm /var/lib/postgresql/data --constraint-add node.hostname==node2 db',
        ],
        ['node1: docker service scale -d db=2'],
        [
          'node2: docker container prune -f; docker volume rm data',
          'node1: docker service update -d --constraint-add node.hostname==node2 db',
        ],
      ],
      assess({ values, isOriginal }) {
        const constraints = values('service db', 'constraint').map((constraint) => constraint.replaceAll(' ', ''));
        const hasLabel = (node: string, constraint: string): boolean =>
          values(`node ${node}`, 'label').some((label) => constraint === `node.labels.${label.replace('=', '==')}`);
        const isPinned = constraints.some(
          (one) => /^node\.(hostname==node2$|id==)/.test(one) || (hasLabel('node2', one) && !hasLabel('node3', one)),
        );
        const isDataLost = !isOriginal('volume data@node2');
        return {
          remains: isDataLost
            ? t`The volume with the data no longer exists.`
            : !isPinned &&
              t`No constraint names node2 or a label of it, so \`db\` can end up on a node without its data again.`,
          rules: [
            { on: 'service db constraint', is: 'fix' },
            { on: 'node node2 label', is: 'step' },
            {
              on: 'service db (constraint|forced|killed|updated)|node node3 (availability|drained)',
              is: 'workaround',
              when: () => !isPinned,
            },
            { on: 'volume data@node3 removed', is: 'step' },
          ],
        };
      },
      falseLeads: ['idle-service', 'old-kill', 'old-rollback'],
      debrief: [
        t`When node2 was drained, the task was replaced on node3, where Docker created a new, empty volume of the same name. A local volume never moves, so pin its service to its node.`,
      ],
    }),
  },
];
