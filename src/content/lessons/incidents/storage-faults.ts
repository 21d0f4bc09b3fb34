/** Incidents about bind mounts, volumes and configs. */
import { t } from '@lingui/core/macro';
import { type Kind, SERVICE_NAMES } from './kind.ts';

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

export const storageFaults: readonly Kind[] = [
  {
    id: 'bind-source',
    level: 1,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
      const [node, other] = rng.of([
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
        goals: [{ say: t`Three ${name} tasks are running`, check: { service: name, running: 3 } }],
        solution: [`${node}: sudo mkdir -p /srv/uploads`],
        debrief: [
          t`The service mounts the host directory \`/srv/uploads\`, which ${node} did not have. Unlike \`docker run -v\`, a service does not create it, and the scheduler does not check for it.`,
        ],
      };
    },
  },
  {
    id: 'immutable-config',
    level: 2,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
      const service = `${name}_web`;
      const deploy = `docker stack deploy -d -c stack.yaml ${name}`;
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
          { say: t`${service} is running`, check: { service, running: 1 } },
          {
            say: t`\`curl localhost\` prints the new page`,
            check: { all: [{ typed: 'curl' }, { happened: 'packet.answered' }, { printed: 'Open again' }] },
          },
        ],
        solution: [
          'node1: sed -i s/page-v1/page-v2/ stack.yaml',
          `node1: ${deploy}`,
          'wait 20',
          'node1: curl localhost',
        ],
        debrief: [
          t`The page is a config, and the contents of a config or secret never change. The deployment failed before it reached the service. A new name creates a new config, and a rolling update moves the tasks to it.`,
        ],
      };
    },
  },
  {
    id: 'volume-left-behind',
    level: 3,
    draw: () => ({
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
          say: t`db is running on node2, where its data is`,
          check: { tasks: 'db', on: 'node2', state: 'running', count: 1 },
        },
      ],
      solution: ['node1: docker service update --constraint-add node.hostname==node2 db'],
      debrief: [
        t`When node2 was drained, the task was replaced on node3, where Docker created a new, empty volume of the same name. A local volume never moves, so pin its service to its node.`,
      ],
    }),
  },
];
