/**
 * The moments that the gallery shows and the screenshot tests compare. A moment is a scenario plus the steps (commands,
 * faults, clicks, waits) that lead to one picture, so any user can reach it.
 */
import type { Drawing } from '../../course/format/page-parts.ts';

export type Step =
  /** Runs a command line, by default on node1. */
  | { run: string; on?: string }
  /** Types a command into the terminal, which can change the layout. */
  | { type: string }
  | { fault: readonly [kind: string, host: string, ...more: unknown[]] }
  | { advance: number }
  /** Advances until the clock shows this second. */
  | { at: number }
  /** A condition of `swarmscope.waitFor`. */
  | { waitFor: string }
  /** Goes from decision to decision until the picture matches this selector. */
  | { decision: string }
  | { click: string; role?: 'tab' };

/** The pictures that a lesson cannot ask for by name. */
type Subject = 'cluster' | 'election' | 'pending' | 'reservations' | 'partition' | 'update' | 'views' | 'vxlan';

export interface Moment {
  /** The gallery lists the moment under each of these. */
  shows: readonly (Drawing | Subject)[];
  /** A scenario's name. */
  start?: string;
  view?: 'application' | 'raft' | 'network' | 'scheduler';
  /** After the steps, the cluster is opened in a lesson whose step asks for these drawings. */
  draw?: readonly (Drawing | `${Drawing} ${string}`)[];
  steps: readonly Step[];
  /** By default a laptop's, 1366x650. */
  window?: readonly [width: number, height: number];
  isDark?: boolean;
}

const PHONE = [390, 844] as const;

const kill = (host: string): Step => ({ fault: ['power-off', host] });
const create = (flags: string): Step[] => [{ run: `docker service create -d ${flags}` }, { advance: 20 }];
const web = (replicas: number): Step[] => create(`--name web --replicas ${replicas} -p 80:80 nginx:1.26`);

const VOTE: Step = { decision: '[data-flight=vote]:has-text("Vote granted")' };
const ASSIGNMENT: Step = { decision: '[data-drawing=assignment][data-flight]' };
const TYPED: Step[] = [{ type: 'docker service ls' }, { advance: 2 }];
const AT_REST: Step[] = [{ at: 40 }];
const LEADER_KILLED: Step[] = [...AT_REST, { click: 'Kill the leader' }, { at: 48 }];
const WORKER_SILENT: Step[] = [kill('node5'), { advance: 11.5 }];
const VOTED: Step[] = [{ at: 60 }, { run: 'curl -s -d vote=a localhost' }, { at: 64 }];
const UPDATING: Step[] = [
  { run: 'docker service update -d --update-delay 5s --image nginx:1.27 web' },
  { advance: 22 },
];
const FULL = create('--name big --replicas 6 --reserve-memory 16G redis:7');
const DATABASE: Step[] = [
  { run: 'echo example | docker secret create pass -' },
  ...create(
    '--name db --secret pass -e POSTGRES_PASSWORD=example --constraint node.role==worker --mount src=data,dst=/var/lib/postgresql/data postgres:15',
  ),
];

/** A container on node1 calls a task on `host`. */
const call = (host: string, networkFlags = '', ...faults: Step[]): Step[] => [
  { run: `docker network create -d overlay ${networkFlags} back` },
  ...create('--name app --network back --constraint node.hostname==node1 nginx:1.26'),
  ...create(`--name api --network back --constraint node.hostname==${host} nginx:1.26`),
  ...faults,
  { run: 'docker exec $(docker ps -qf name=app) curl -s -m 2 api || true' },
  { click: 'VIP, DNS, VXLAN', role: 'tab' },
];
const vxlan = (...steps: Step[]): Moment => ({ shows: ['vxlan'], start: '1+2', view: 'network', steps });
const votingApp = (...steps: Step[]): Moment => ({
  shows: ['views'],
  start: 'voting-app',
  steps: [...VOTED, ...steps],
});
const drawn = (draw: Drawing[], ...steps: Step[]): Moment => ({ shows: draw, draw, steps });

export const MOMENTS = {
  'first-screen': { shows: ['cluster', 'session'], steps: AT_REST },
  'after-a-command': { shows: ['cluster'], steps: TYPED },
  'single-manager': { shows: ['cluster'], start: '1+2', steps: web(3) },
  'forty-tasks': { shows: ['cluster'], start: '10x40', steps: AT_REST, window: [1280, 600], isDark: true },
  'seven-managers': { shows: ['cluster'], start: '7+0', steps: AT_REST, window: [1920, 950], isDark: true },
  phone: { shows: ['cluster'], steps: AT_REST, window: PHONE, isDark: true },

  'timers-running': { shows: ['election'], steps: LEADER_KILLED },
  vote: { shows: ['election'], steps: [...LEADER_KILLED, VOTE] },
  assignment: { shows: ['assignment'], steps: [...LEADER_KILLED, VOTE, ASSIGNMENT] },
  recap: { shows: ['election'], steps: [...LEADER_KILLED, VOTE, ASSIGNMENT, { at: 110 }] },
  'vote-of-five': {
    shows: ['election'],
    start: '5+2',
    steps: [...web(7), ...TYPED, kill('node1'), VOTE],
  },
  'raft-vote-of-five': {
    shows: ['election'],
    start: '5+0',
    steps: [kill('node1'), VOTE, { click: 'Raft', role: 'tab' }],
  },

  'missed-heartbeats': { shows: ['node-heartbeat', 'session', 'slot'], steps: WORKER_SILENT },
  'scheduler-decision': {
    shows: ['ranking'],
    steps: [...WORKER_SILENT, { decision: '[data-drawing=ranking][data-verdict=chosen]' }],
  },
  'assignment-past-a-dead-node': {
    shows: ['assignment'],
    start: 'voting-app',
    steps: [kill('node3'), { advance: 11 }, ASSIGNMENT],
  },
  'pending-task': {
    shows: ['pending', 'ranking'],
    steps: [{ run: 'docker service create -d --name db --constraint node.labels.disk==ssd redis:7' }, { advance: 1 }],
  },
  'full-nodes': { shows: ['reservations', 'pending'], steps: FULL },
  'full-nodes-scheduler': {
    shows: ['reservations'],
    view: 'scheduler',
    steps: [...FULL, { click: 'Details' }, { click: 'Reservations', role: 'tab' }],
  },
  partition: { shows: ['partition'], steps: [{ fault: ['partition', 'node1', ['node4']] }, { advance: 45 }] },
  'partition-of-five': {
    shows: ['partition'],
    start: '5+2',
    steps: [...web(7), { fault: ['partition', 'node1', ['node2', 'node6']] }, { advance: 45 }],
  },
  update: { shows: ['update', 'slot'], steps: UPDATING },
  'update-application': { shows: ['update'], view: 'application', steps: UPDATING },
  'update-scheduler': { shows: ['update'], view: 'scheduler', steps: UPDATING },
  blog: { shows: ['volume', 'probe'], start: 'blog', steps: [{ advance: 10 }] },
  'volume-left-behind': {
    shows: ['volume', 'secret'],
    steps: [
      ...DATABASE,
      { run: "docker node update --availability drain $(docker service ps db --format '{{.Node}}')" },
      { advance: 25 },
    ],
  },
  'failing-checks': {
    shows: ['probe'],
    steps: create('--name api --health-cmd false --health-interval 6s nginx:1.26'),
  },
  'ca-rotation': {
    shows: ['certificate'],
    steps: [kill('node5'), { run: 'docker swarm ca --rotate -d' }, { advance: 5 }],
  },

  'open-leader': drawn(['leader', 'ranking'], { run: 'docker service scale -d web=7' }, { advance: 1 }),
  reconciliation: drawn(['loop', 'replaced'], kill('node5'), { waitFor: 'node node5 down' }, { advance: 1 }),
  'round-robin': drawn(['backends', 'requests'], { run: 'for i in 1 2 3; do curl -s localhost; done' }, { advance: 3 }),
  'gossip-gap': { shows: ['gossip'], draw: ['gossip web node1'], steps: [kill('node5'), { advance: 3 }] },
  racks: drawn(
    ['zone'],
    { run: 'for i in 1 2 3 4; do docker node update --label-add rack=r$((i % 2)) node$i; done' },
    { advance: 1 },
  ),
  'built-image': drawn(['registry', 'image'], {
    run: 'echo FROM nginx:1.26 > Dockerfile; docker build -t student/site .',
  }),
  templates: drawn(['template'], ...create("--name api --replicas 2 --hostname 'api-{{.Task.Slot}}' nginx:1.26")),
  'granted-secret': drawn(['grant', 'store', 'mount'], ...DATABASE),
  'desired-state': drawn(['desired', 'cores'], { advance: 1 }),
  'container-ids': drawn(['id'], { advance: 1 }),
  'mutual-tls': drawn(['certificate', 'trust'], { advance: 3 }),
  'join-tokens': {
    ...drawn(
      ['token'],
      {
        run: 'docker swarm init && ssh node2 docker swarm join --token $(docker swarm join-token -q worker) node1:2377',
      },
      { advance: 3 },
    ),
    start: 'blank',
  },
  'memory-limit': drawn(['limit'], ...create('--name cache --limit-memory 64M redis:7')),
  'stack-file': drawn(
    ['file'],
    { run: "echo 'services: { cache: { image: redis, deploy: { replicas: 1 } } }' > site.yml" },
    { run: 'docker stack deploy -d -c site.yml site && docker service scale -d site_cache=2' },
    { advance: 20 },
  ),

  'voting-app-overview': votingApp(),
  'voting-app-application': votingApp({ click: 'Application', role: 'tab' }),
  'voting-app-raft': votingApp({ click: 'Raft', role: 'tab' }),
  'voting-app-network': votingApp({ click: 'Network', role: 'tab' }),
  'voting-app-scheduler': votingApp({ click: 'Scheduler', role: 'tab' }),

  'vxlan-routing-mesh': {
    ...vxlan(
      { click: 'Send a request to node2:80' },
      { click: 'Back to now' },
      { advance: 1 },
      { click: 'VIP, DNS, VXLAN', role: 'tab' },
    ),
    start: 'first-swarm',
  },
  'vxlan-low': { ...vxlan(...call('node2'), { click: 'More room for the terminal' }), window: [1024, 650] },
  'vxlan-tablet': { ...vxlan(...call('node2')), window: [820, 1180] },
  'vxlan-delivered': vxlan(...call('node2'), { advance: 10 }),
  'vxlan-same-host': vxlan(...call('node1'), { advance: 10 }),
  'vxlan-encrypted': { ...vxlan(...call('node2', '--opt encrypted'), { advance: 10 }), isDark: true },
  'vxlan-blocked': vxlan(...call('node2', '', { fault: ['port-close', 'node2', 4789, 'udp'] }), { advance: 10 }),
  'vxlan-lost': vxlan(...call('node2', '', { fault: ['link-quality', 'node1', 'node2', { loss: 1 }] }), {
    advance: 10,
  }),
  'vxlan-phone': { ...vxlan(...call('node2'), { advance: 10 }), window: PHONE },
} satisfies Record<string, Moment>;

export type MomentName = keyof typeof MOMENTS;
