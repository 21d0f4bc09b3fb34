/** Varied sessions from which the samples in `histories.json` are recorded. They use only the page's calls. */
import type { Fault } from '../../protocol/faults.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Call } from './page-calls.ts';

/** A command line (`node2: docker ps`; the default host is node1), seconds to wait, a fault, or a move to an earlier second. */
type Step = string | number | Fault | { rewind: number } | { crashTaskOf: string };

export interface History {
  name: string;
  start: string;
  /** Starts with the page's client traffic. */
  clients?: boolean;
  steps: Step[];
}

/** A link, and what its author saw. */
export interface HistorySample {
  name: string;
  link: string;
  visible: VisibleState;
}

export interface VisibleState {
  now: number;
  leader: string | null;
  nodes: string[];
  services: string[];
  tasks: string[];
}

const STACK = `services:
  app:
    image: nginx:1.26
    networks: [back]
    secrets: [key]
    deploy: {replicas: 3}
  cache:
    image: redis:7
    networks: [back]
networks:
  back:
secrets:
  key: {file: key.txt}`;

const join = (role: string): string =>
  `docker swarm join --token $(docker -H tcp://192.168.99.101:2376 swarm join-token -q ${role}) 192.168.99.101:2377`;
const web = (replicas: number): string => `docker service create -d --name web --replicas ${replicas} nginx:1.26`;
const deploy = [`echo s3cret > key.txt`, `echo '${STACK}' > stack.yml`, 'docker stack deploy -c stack.yml shop'];

export const histories: readonly History[] = [
  {
    name: 'swarm by hand',
    start: 'blank',
    steps: [
      'docker swarm init',
      `node2: ${join('manager')}`,
      `node3: ${join('worker')}`,
      `node4: ${join('worker')}`,
      3,
      web(4),
      10,
    ],
  },
  {
    name: 'leader lost',
    start: 'first-swarm',
    steps: [2, { kind: 'power-off', machine: 'node1' }, 80, 'node2: docker service scale -d web=7', 10],
  },
  {
    name: 'two elections',
    start: '5+5',
    steps: [
      web(6),
      5,
      { kind: 'power-off', machine: 'node1' },
      80,
      { kind: 'power-on', machine: 'node1' },
      20,
      { kind: 'partition', machines: ['node2', 'node3'] },
      80,
    ],
  },
  {
    name: 'update and rollback',
    start: 'first-swarm',
    steps: ['docker service update --image nginx:1.27 web', 'docker service rollback -d web', 60],
  },
  {
    name: 'update under way',
    start: '3+2',
    steps: [web(5), 8, 'docker service update -d --update-delay 20s --image nginx:1.27 web', 38],
  },
  {
    name: 'drain, label and promote',
    start: '3+2',
    steps: [
      web(5),
      8,
      'docker node update --availability drain node4',
      8,
      'docker node update --label-add disk=ssd node2',
      'docker node promote node5',
      5,
      'docker service create -d --name db --constraint node.labels.disk==ssd redis:7',
      10,
    ],
  },
  {
    name: 'stack deployed twice',
    start: '1+2',
    steps: [
      ...deploy,
      12,
      `sed -i 's/replicas: 3/replicas: 4/' stack.yml`,
      'docker stack deploy -c stack.yml shop',
      20,
    ],
  },
  { name: 'stack removed', start: '1+2', steps: [web(2), 5, ...deploy, 12, 'docker stack rm shop', 20] },
  {
    name: 'crashed container and global service',
    start: '1+2',
    steps: [web(3), 6, 'docker service create -d --name agent --mode global redis:7', 6, { crashTaskOf: 'web' }, 15],
  },
  {
    name: 'added node',
    start: '1+2',
    steps: [
      { kind: 'machine-create', machine: 'node4', address: '192.168.99.104' },
      3,
      `node4: ${join('worker')}`,
      3,
      web(4),
      10,
    ],
  },
  {
    name: 'mistakes',
    start: '1+2',
    steps: [
      web(2),
      6,
      web(3),
      'docker service rm nothing',
      'node2: docker service scale web=9',
      'docker run -d --name lone nginx:1.26',
      8,
    ],
  },
  {
    name: 'branches',
    start: 'first-swarm',
    steps: [
      5,
      'docker service scale -d web=2',
      20,
      { rewind: 15 },
      { kind: 'power-off', machine: 'node5' },
      35,
      { rewind: 9 },
      'docker service scale -d web=8',
      15,
    ],
  },
];

export async function recordHistory(call: Call, { name, start, clients, steps }: History): Promise<HistorySample> {
  const snapshot = async (): Promise<Snapshot> => (await call({ call: 'snapshot' })).snapshot;
  await call({ call: 'load', start, clients, paused: true });
  for (const step of steps) {
    if (typeof step === 'number') await call({ call: 'advance', seconds: step });
    else if (typeof step === 'string') {
      const [, host = 'node1', command = ''] = /^(?:(node\d+): )?(.*)$/s.exec(step)!;
      await call({ call: 'run', host, command });
    } else if ('rewind' in step) await call({ call: 'look', target: { at: step.rewind * 1e6 } });
    else if ('crashTaskOf' in step) {
      const task = (await snapshot()).tasks.find(({ serviceName }) => serviceName === step.crashTaskOf)!;
      const fault: Fault = {
        kind: 'container-crash',
        machine: task.machine!,
        container: task.containerId!,
        exitCode: 137,
      };
      await call({ call: 'fault', fault });
    } else await call({ call: 'fault', fault: step });
  }
  const { link } = await call({ call: 'share', view: 'orchestration', privateValues: true });
  return { name, link, visible: visibleState(await snapshot()) };
}

export function visibleState({ now, quorum, nodes, services, tasks }: Snapshot): VisibleState {
  return {
    now,
    leader: quorum?.leader ?? null,
    nodes: nodes.map((node) => `${node.machine} ${node.role} ${node.availability} ${node.state} ${node.id}`).sort(),
    services: services.map(({ name, running, desired, id }) => `${name} ${running}/${desired} ${id}`).sort(),
    tasks: tasks
      .map((task) => `${task.serviceName}.${task.slot} ${task.machine} ${task.desiredState} ${task.state} ${task.id}`)
      .sort(),
  };
}
