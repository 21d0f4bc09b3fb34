/**
 * Troubleshooting exercises. An incident number seeds the choice of a fault, of names and of nodes. Each incident is a lesson
 * of two steps: fix the problem, then read its root cause.
 */

import { t } from '@lingui/core/macro';
import { type LessonCluster, lessonScenario, web } from '../scenarios/lesson-scenario.ts';
import type { Goal, Hint, Lesson } from './lesson.ts';

/** One generated exercise. */
interface Incident {
  world: LessonCluster;
  setup: readonly string[];
  /** The problem as users would report it. */
  symptom: string;
  goals: readonly Goal[];
  hints?: readonly Hint[];
  solution: readonly string[];
  /** Explains the cause and how to find it. */
  answer: readonly string[];
}

interface Kind {
  id: string;
  /** 1 to 3. */
  level: number;
  draw(rng: Rng): Incident;
}

/** A seeded random number generator, so that an incident number always gives the same exercise. */
class Rng {
  #state: number;

  constructor(seed: number) {
    this.#state = (Math.imul(seed ^ 0x9e3779b9, 0x85ebca6b) ^ (seed >>> 13)) >>> 0;
  }

  /** Returns an integer from 0 to `count` - 1 (Mulberry32). */
  below(count: number): number {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), this.#state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % count;
  }

  of<Value>(values: readonly Value[]): Value {
    return values[this.below(values.length)] as Value;
  }
}

/** Returns 100 points per level. After the first minute they decrease linearly, down to a tenth. */
export function pointsFor(level: number, seconds: number): number {
  return Math.round(level * 100 * Math.max(0.1, 1 - Math.max(0, seconds - 60) / 600));
}

const names = ['shop', 'orders', 'mail', 'search', 'blog', 'tickets'];
const usual = { managers: 3, workers: 2 };

const kinds: readonly Kind[] = [
  {
    id: 'scaled-to-zero',
    level: 1,
    draw(rng) {
      const name = rng.of(names);
      return {
        world: usual,
        setup: [
          `node1: docker service create -d --name ${name} --replicas 2 -p 80:80 nginx:1.26`,
          'wait 8',
          `node1: docker service scale -d ${name}=0`,
          'wait 12',
        ],
        symptom: t`Port 80 refuses every connection. Yesterday, \`${name}\` was serving it with two tasks.`,
        goals: [{ say: t`Two ${name} tasks are running`, check: { service: name, running: 2 } }],
        solution: [`node1: docker service scale ${name}=2`],
        answer: [
          t`Someone scaled \`${name}\` to zero. The service, its port and its VIP still exist, but there are no tasks behind them.`,
          t`A node accepts connections on a published port only while the service has a task. \`docker service ls\` shows 0/0 replicas.`,
        ],
      };
    },
  },
  {
    id: 'machine-off',
    level: 1,
    draw(rng) {
      const node = rng.of(['node4', 'node5']);
      const fault = rng.of([
        ['power-off', 'power-on', t`${node} was powered off.`],
        ['daemon-stop', 'daemon-start', t`The Docker daemon on ${node} was stopped.`],
        ['cable-cut', 'cable-mend', t`${node} was disconnected from the network.`],
      ] as const);
      return {
        world: { ...usual, services: [web(4)] },
        setup: [`!${fault[0]} ${node}`, 'wait 30'],
        symptom: t`The swarm is working, but one of its five nodes is missing. Bring it back.`,
        goals: [{ say: t`All five nodes are Ready`, check: { nodes: 5, state: 'ready' } }],
        solution: [`!${fault[1]} ${node}`],
        answer: [
          fault[2],
          t`After three missed heartbeats, the node was marked Down and its tasks were rescheduled. To a manager, a power failure, a stopped daemon and a network failure all look the same.`,
        ],
      };
    },
  },
  {
    id: 'label-missing',
    level: 1,
    draw(rng) {
      const name = rng.of(names);
      const label = rng.of(['disk=ssd', 'zone=a', 'memory=large']);
      return {
        world: usual,
        setup: [
          `node1: docker service create -d --name ${name} --replicas 2 --constraint node.labels.${label.replace('=', '==')} redis:7`,
          'wait 5',
        ],
        symptom: t`\`${name}\` was deployed, but neither of its two tasks has ever run. Nothing has failed, either.`,
        goals: [{ say: t`Two ${name} tasks are running`, check: { service: name, running: 2 } }],
        solution: [`node1: docker node update --label-add ${label} node4`],
        answer: [
          t`The service is constrained to nodes with the label \`${label}\`, and no node has it. Such tasks stay Pending indefinitely.`,
          t`\`docker service ps --no-trunc\` shows the error: no suitable node (scheduling constraints not satisfied on 5 nodes).`,
        ],
      };
    },
  },
  {
    id: 'bad-image',
    level: 1,
    draw(rng) {
      const replicas = 3 + rng.below(3);
      return {
        world: { ...usual, services: [web(replicas)] },
        setup: ['wait 3', 'node1: docker service update -d --image nginx-missing:1.28 web', 'wait 25'],
        symptom: t`A new version of \`web\` was deployed an hour ago. Since then, one of its ${replicas} tasks has been missing, and the others still run the old version.`,
        goals: [
          {
            say: t`${replicas} web tasks are running the same version`,
            check: {
              all: [
                { service: 'web', running: replicas, image: 'nginx:' },
                { not: { service: 'web', update: 'updating' } },
              ],
            },
          },
        ],
        solution: ['node1: docker service rollback web'],
        answer: [
          t`The image does not exist. The first new task was rejected, and the failure action "pause" halted the update. With stop-first, one old task had already been stopped.`,
        ],
      };
    },
  },
  {
    id: 'drained',
    level: 2,
    draw(rng) {
      const name = rng.of(names);
      return {
        world: { ...usual },
        setup: [
          'node1: docker node update --availability drain node4',
          'node1: docker node update --availability drain node5',
          `node1: docker service create -d --name ${name} --replicas 3 --constraint node.role==worker nginx:1.26`,
          'wait 5',
        ],
        symptom: t`Maintenance is over. \`${name}\` should run on the workers, but it is not running at all.`,
        goals: [{ say: t`Three ${name} tasks are running`, check: { service: name, running: 3 } }],
        solution: [
          'node1: docker node update --availability active node4',
          'node1: docker node update --availability active node5',
        ],
        answer: [
          t`Both workers are still drained, and the constraint excludes the managers, so no node is eligible. \`docker node ls\` shows Drain in the AVAILABILITY column.`,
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
        world: { ...usual, services: [web(8)] },
        setup: [
          'wait 4',
          `node1: docker node update --availability drain ${node}`,
          'wait 15',
          `node1: docker node update --availability active ${node}`,
          'wait 20',
        ],
        symptom: t`${node} is back from maintenance but has no tasks, while the other nodes are busy.`,
        goals: [
          {
            say: t`${node} runs web tasks again`,
            check: { tasks: 'web', on: node, state: 'running', count: { min: 1 } },
          },
          { say: t`Eight web tasks are running`, check: { service: 'web', running: 8 } },
        ],
        solution: ['node1: docker service update --force web'],
        answer: [
          t`Nothing is broken. Swarm does not rebalance running tasks; only new tasks go to the emptiest nodes. \`docker service update --force\` replaces them all.`,
        ],
      };
    },
  },
  {
    id: 'crash-loop',
    level: 2,
    draw(rng) {
      const name = rng.of(['db', 'store', 'ledger']);
      return {
        world: usual,
        setup: [`node1: docker service create -d --name ${name} postgres:15`, 'wait 25'],
        symptom: t`\`${name}\` keeps starting and exiting. It should stay up.`,
        goals: [
          {
            say: t`${name} has been running for 8 seconds`,
            check: { held: { service: name, running: 1 }, seconds: 8 },
          },
        ],
        hints: [
          {
            when: { typed: 'service ps' },
            say: t`Exit code 1 means that the program itself quit. Read its output with docker service logs.`,
          },
        ],
        solution: [`node1: docker service update --env-add POSTGRES_PASSWORD=secret ${name}`],
        answer: [
          t`The image requires a superuser password and exits without one. Swarm starts a new task every 5 seconds, but only \`docker service logs\` shows the cause.`,
        ],
      };
    },
  },
  {
    id: 'too-large',
    level: 2,
    draw(rng) {
      const name = rng.of(names);
      const [flag, right] = rng.of([
        ['--reserve-memory 500G', '--reserve-memory 200M'],
        ['--reserve-cpu 64', '--reserve-cpu 0.5'],
      ]);
      return {
        world: usual,
        setup: [`node1: docker service create -d --name ${name} --replicas 2 ${flag} nginx:1.26`, 'wait 5'],
        symptom: t`\`${name}\` is waiting for a node, although all five are idle.`,
        goals: [{ say: t`Two ${name} tasks are running`, check: { service: name, running: 2 } }],
        solution: [`node1: docker service update ${right} ${name}`],
        answer: [
          t`The service reserves more than any node has: insufficient resources on 5 nodes. Reservations count whether or not they are used.`,
        ],
      };
    },
  },
  {
    id: 'never-healthy',
    level: 2,
    draw(rng) {
      const name = rng.of(names);
      const path = rng.of(['healthz', 'status', 'ping']);
      return {
        world: usual,
        setup: [
          `node1: docker service create -d --name ${name} --replicas 2 -p 80:80 --health-cmd "curl -f http://localhost/${path}" --health-interval 4s --health-retries 2 nginx:1.26`,
          'wait 30',
        ],
        symptom: t`\`${name}\` starts normally and its log is clean, but port 80 never responds.`,
        goals: [{ say: t`Two ${name} tasks are running`, check: { held: { service: name, running: 2 }, seconds: 5 } }],
        solution: [`node1: docker service update -d --health-cmd "curl -f http://localhost/" ${name}`],
        answer: [
          t`The health check requests \`/${path}\`, which does not exist on this server. A task that is not healthy stays in Starting, receives no traffic and is eventually replaced.`,
        ],
      };
    },
  },
  {
    id: 'host-ports',
    level: 3,
    draw(rng) {
      const name = rng.of(names);
      const replicas = 6 + rng.below(3);
      return {
        world: usual,
        setup: [
          `node1: docker service create -d --name ${name} --replicas ${replicas} -p mode=host,published=8080,target=80 nginx:1.26`,
          'wait 12',
        ],
        symptom: t`\`${name}\` should have ${replicas} replicas, but only five ever run. Get all of them running.`,
        goals: [
          {
            say: t`${replicas} ${name} tasks are running`,
            check: { service: name, running: replicas, desired: replicas },
          },
        ],
        solution: [
          `node1: docker service update -d --publish-rm mode=host,published=8080,target=80 ${name}`,
          `node1: docker service update -d --publish-add 8080:80 ${name}`,
        ],
        answer: [
          t`The port is published with mode=host, so each task takes port 8080 on its node. The sixth task reports: host-mode port already in use on 5 nodes. The routing mesh has no such limit.`,
        ],
      };
    },
  },
  {
    id: 'data-port-closed',
    level: 3,
    draw(rng) {
      const node = rng.of(['node3', 'node4', 'node5']);
      return {
        world: { ...usual, services: [web(5)] },
        setup: ['wait 4', `!port-close ${node} 4789/udp`, 'wait 5'],
        symptom: t`One in five requests to port 80 on node1 hangs. All tasks are running and all nodes are Ready.`,
        goals: [{ say: t`Requests reach every task`, check: { machine: node, ports: 'open' } }],
        solution: [`!port-open ${node} 4789/udp`],
        answer: [
          t`Port 4789/udp is closed on ${node}, so it receives no VXLAN traffic. DNS, load balancers and tasks all work, but overlay packets to its task are silently dropped.`,
        ],
      };
    },
  },
  {
    id: 'quorum-lost',
    level: 3,
    draw(rng) {
      const [one, two] = rng.of([
        ['node1', 'node2'],
        ['node2', 'node3'],
        ['node1', 'node3'],
      ]) as [string, string];
      const fault = rng.of([
        ['power-off', 'power-on'],
        ['daemon-stop', 'daemon-start'],
      ]);
      return {
        world: { ...usual, services: [web(4)], seed: 12 },
        setup: [`!${fault[0]} ${one}`, `!${fault[0]} ${two}`, 'wait 30'],
        symptom: t`The site is up, but every swarm command fails, on every node.`,
        goals: [
          { say: t`The swarm has a leader`, check: { leader: 'somebody' } },
          { say: t`Four web tasks are running`, check: { service: 'web', running: 4 } },
        ],
        solution: [`!${fault[1]} ${one}`, `!${fault[1]} ${two}`],
        answer: [
          t`Two of three managers are down, so the swarm has lost its quorum: there is no leader, and nothing can be changed or rescheduled. Bringing one back is enough. Use \`docker swarm init --force-new-cluster\` only if neither can return.`,
        ],
      };
    },
  },
  {
    id: 'volume-left-behind',
    level: 3,
    draw() {
      return {
        world: { managers: 1, workers: 2 },
        setup: [
          'node1: docker service create -d --name db -e POSTGRES_PASSWORD=x --mount type=volume,source=data,target=/var/lib/postgresql/data --constraint node.hostname!=node1 --constraint node.hostname!=node3 postgres:15',
          'wait 10',
          'node1: docker service update -d --constraint-rm node.hostname!=node3 db',
          'node1: docker node update --availability drain node2',
          'wait 15',
          'node1: docker node update --availability active node2',
        ],
        symptom: t`The database has been empty since the maintenance on node2, although its files were always in a volume. Get the data back.`,
        goals: [
          {
            say: t`db is running on node2, where its data is`,
            check: { tasks: 'db', on: 'node2', state: 'running', count: 1 },
          },
        ],
        solution: ['node1: docker service update --constraint-add node.hostname==node2 db'],
        answer: [
          t`When node2 was drained, the task moved to node3, where Docker created a new, empty volume. The old volume is still on node2. Pin a service with a local volume to its node with a constraint.`,
        ],
      };
    },
  },
];

/** Returns the level, 1 to 3, of the incident with this id. */
export function levelOf(id: string): number {
  return kinds.find((kind) => id.endsWith(`-${kind.id}`))?.level ?? 1;
}

/** Returns the kinds of incident of one level (1 to 3), or of all levels. */
export function incidentKinds(level?: number): readonly string[] {
  return kinds.filter((kind) => level === undefined || kind.level === level).map(({ id }) => id);
}

/** Incident numbers are below this limit. */
export const INCIDENTS = 1_000_000;

/** Returns the incident with this number, optionally restricted to one level. */
export function incident(number: number, level?: number): Lesson {
  const offered = kinds.filter((kind) => level === undefined || kind.level === level);
  const kind = new Rng(number).of(offered);
  return incidentOf(kind.id, number);
}

/** Returns the incident of the given kind that this number generates. */
export function incidentOf(id: string, number: number): Lesson {
  const kind = kinds.find((each) => each.id === id);
  if (!kind) throw new Error(`no incident: ${id}`);
  const rng = new Rng(number);
  rng.below(1000);
  const { world: cluster, setup, symptom, goals, hints, solution, answer } = kind.draw(rng);
  const title = t`Incident ${number}`;
  return {
    id: `incident-${number}-${id}`,
    title,
    about: symptom,
    start: lessonScenario(title, { seed: 1 + (number % 1000), ...cluster }),
    setup,
    steps: [
      {
        title: t`Find and fix the problem`,
        text: [symptom, t`Investigate and fix it. You can use the terminal, the buttons or both.`],
        goals,
        ...(hints && { hints }),
        solution,
      },
      { title: t`The root cause`, text: answer },
    ],
  };
}

/** Returns the day's incident number, which is the same for everybody. */
export function incidentOfDay(unixMs: number): number {
  const day = Math.floor(unixMs / 86_400_000);
  return new Rng(day).below(INCIDENTS);
}
