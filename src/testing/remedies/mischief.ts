/** The faults, commands and mistakes that a curious class tries, as moves in the syntax of lessons. */
import type { Random } from '../../engine/kernel/random.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** A move, and the one that takes it back. */
export type Mischief = [move: string, undo?: string];

export const pick = <Item>(random: Random, items: readonly Item[]): Item => items[random.int(items.length)]!;

const UPDATES = [
  '--force',
  '--image nginx:1.27',
  '--image ngnix',
  '--image alpine',
  '--image alpine --update-failure-action rollback',
  '--env-add A=1 --update-order start-first',
  '--force --update-delay 10s --update-parallelism 2',
  '--constraint-add node.labels.disk==ssd',
  '--reserve-memory 3G',
  '--limit-memory 6M',
  '--health-cmd false --health-interval 2s',
  '--restart-condition none',
  '--replicas-max-per-node 1',
  '--publish-add 90:90',
];

const SERVICES = [
  'postgres',
  '--replicas 3 alpine',
  '--replicas 2 ngnix',
  '--mode global nginx',
  '--mode replicated-job --replicas 4 --max-concurrent 2 alpine sleep 12',
  '--mode global-job alpine sleep 15',
  '--mount src=data,dst=/data redis',
  '--replicas 2 -p 81:80 httpd',
  '--replicas 2 -p 82:8080 nginx',
  '--mode global -p mode=host,published=83,target=80 nginx',
  '--restart-max-attempts 2 alpine false',
  '--replicas 2 --health-cmd true --health-interval 10s nginx',
];

/** `name` is free for a new service. */
export function nextMischief(random: Random, { machines, services }: Snapshot, name: string): Mischief {
  const names = machines.map((machine) => machine.name);
  const node = pick(random, names);
  const other = names.length > 1 ? pick(random, names.toSpliced(names.indexOf(node), 1)) : node;
  const managers = machines.filter(({ role, power }) => role === 'manager' && power);
  const leader = (managers.find(({ isLeader }) => isLeader) ?? managers[0])?.name ?? node;
  const service = services.length > 0 ? pick(random, services).name : name;
  const docker = (command: string, host = leader): string => `${host}: timeout 5 docker ${command}`;
  const join = (role: string): string => docker(`swarm join --token {{${role}-token}} ${leader}:2377`, node);
  const port = pick(random, ['2377/tcp', '4789/udp', '7946/udp', '7946/tcp', '80/tcp']);
  const update = (flags: string): Mischief => [
    docker(`service update -d ${flags} ${service}`),
    docker(`service rollback -d ${service}`),
  ];
  const create = (flags: string): Mischief => [
    docker(`service create -d --name ${name} ${flags}`),
    docker(`service rm ${name}`),
  ];
  return pick<Mischief>(random, [
    [`!power-off ${node}`, `!power-on ${node}`],
    [`!power-off ${other}`, `!power-on ${other}`],
    [`!power-off ${leader}`, `!power-on ${leader}`],
    [`!daemon-stop ${node}`, `!daemon-start ${node}`],
    [`!daemon-restart ${node}`],
    [`!daemon-pause ${node}`, `!daemon-resume ${node}`],
    [`!cable-cut ${node}`, `!cable-mend ${node}`],
    [`!partition ${node}`, `!links-mend ${node}`],
    [`!partition ${node} ${other}`, `!links-mend ${node} ${other}`],
    [`!link-cut ${node} ${other}`, `!links-mend ${node}`],
    [`!link-quality ${node} ${other} ${pick(random, ['loss=0.3', 'delayMs=3000'])}`, `!links-mend ${node}`],
    [`!port-close ${node} ${port}`, `!port-open ${node} ${port}`],
    [`!disk-full ${node}`, `!disk-mend ${node}`],
    [`!disk-slow ${node} 3000`, `!disk-mend ${node}`],
    [`!disk-lost ${node} ${pick(random, ['everything', 'raft'])}`, `!power-on ${node}`],
    [`!machine-remove ${node}`, docker(`node rm -f ${node}`)],
    [`!clock-rate ${node} 3`, `!clock-mend ${node}`],
    [docker(`${pick(random, ['kill', 'pause', 'stop', 'rm -f'])} $(docker ps -q | head -1)`, node)],
    [docker('kill $(docker ps -q)', node)],
    [
      docker(`node update --availability ${pick(random, ['drain', 'drain', 'pause'])} ${node}`),
      docker(`node update --availability active ${node}`),
    ],
    [docker(`node ${pick(random, ['promote', 'demote', 'rm -f'])} ${node}`)],
    [docker('swarm leave -f', node), join(pick(random, ['worker', 'manager']))],
    [docker(`swarm leave -f; ${join('manager').slice(node.length + 2)}`, node)],
    [docker('swarm init --force-new-cluster')],
    [docker(`service scale -d ${service}=${pick(random, [0, 1, 2, 8])}`)],
    update(pick(random, UPDATES)),
    update(pick(random, [...UPDATES.slice(0, 4), `--constraint-add node.hostname==${node}`])),
    create(pick(random, SERVICES)),
    create(pick(random, [...SERVICES, `--constraint node.hostname==${node} nginx`])),
  ]);
}
