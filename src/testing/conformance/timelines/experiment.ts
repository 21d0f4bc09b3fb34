/**
 * Repeats an experiment from a real swarm in the simulator. node1 leads, node2 and node3 are managers too, and node4 is a
 * worker. Clients of `web` open a new connection for each request, and wait 10 s for the answer.
 *
 * `npx vitest run src/testing/conformance/timelines` repeats the timelines with three seeds each, within the tolerances of
 * figures.ts. Held connections, reboots and logs have their tests in `src/engine`.
 *
 * The real figures in docs/real-docker.md were measured on Docker 28.5.2 in these ways:
 *
 * - The routing mesh ran on Linux 6.1, with all four nodes in one QEMU guest whose clock counts instructions. The service had
 *   one task on each node, and the client called a surviving manager.
 * - The reboots ran in network namespaces without systemd. The daemon got SIGTERM, and started again with a new namespace
 *   and `/run`.
 * - The stacks with nginx went to `check --nodes 3+0`, and then to three managers in network namespaces of a machine with 2
 *   cores and no IPVS. A global nginx 1.22 on a host-mode port proxied to a BusyBox `httpd` with `endpoint_mode: dnsrr` that
 *   sleeps 2 s before it listens. The updates ran three times, with 2 replicas and a health check every 2 s or none. To
 *   resolve again, nginx had `resolver 127.0.0.11 valid=1s`, the name in a variable, and `proxy_next_upstream off`. The client
 *   called the nodes in turn, with a timeout of 2 s.
 * - The logs of a dead node were read in two runs, with one manager and two workers in such namespaces, and global services
 *   that print one line. A worker's link was taken down, and then its processes were killed. `ss -tno 'sport = :2377'` on the
 *   manager showed that its connection closes 20 s after the first write that is not acknowledged.
 */
import { seconds } from '../../../engine/kernel/time.ts';
import { type FlowFailureReason, httpGet } from '../../../engine/runtime/sockets.ts';
import type { FlowOrigin } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { swarmOf, type User } from '../../fixtures/cli-user.ts';

export interface Experiment {
  /** Further flags of `docker service create`. Without them, each node has one task. */
  flags?: string;
  /** The client is a container on node2 that calls the service's VIP. */
  throughVip?: true;
  /** By their time in seconds. Observation begins at 0, so earlier steps only prepare. */
  steps: Record<number, Step>;
  /** Clients send requests until this time. */
  duration: number;
}

export type Step = (user: User) => unknown;

/** A `late` request was answered after its SYN was retransmitted. */
export type Outcome = 'answered' | 'late' | FlowFailureReason;

/** Times are in seconds, like those of the steps. A request has the time at which it was sent. */
export interface Timeline {
  requests: { at: number; entry: string; outcome: Outcome }[];
  samples: { at: number; snapshot: Snapshot }[];
}

interface Client {
  /** The node that balances its requests. */
  entry: string;
  origin: FlowOrigin;
  host: string;
  port: number;
  perSecond: number;
}

const OUTSIDE_CLIENTS: Client[] = [
  { entry: 'node2', origin: { kind: 'outside' }, host: 'node2', port: 8080, perSecond: 5 },
  { entry: 'node4', origin: { kind: 'outside' }, host: 'node4', port: 8080, perSecond: 2 },
];
const TICKS_PER_SECOND = 10;
const TIMEOUT_SECONDS = 10;
const LATE = seconds(0.9);

export async function runExperiment(
  { flags = '', throughVip, steps, duration }: Experiment,
  seed: number,
): Promise<Timeline> {
  const user = swarmOf(3, 1, 0, seed);
  const { world } = user;
  for (const { name } of world.machines) await user.ok(name, 'docker pull lab/probe');
  const clients = throughVip ? [await startVipClient(user)] : OUTSIDE_CLIENTS;
  const access = throughVip ? '--network app' : '-p 8080:80';
  const labels = '--container-label swarmscope.ports=80 --container-label swarmscope.startup=0s';
  await user.ok('node2', `docker service create -q --name web --replicas 4 ${access} ${labels} ${flags} lab/probe`);
  // Each seed meets the heartbeats and probes in another phase.
  await user.wait(8 + ((seed * 1.7) % 5));

  const timeline: Timeline = { requests: [], samples: [] };
  world.fabric.onReply('test', {
    done: (_machine, token, result) => {
      const [entry, at] = token.split(' ');
      const outcome = !result.ok ? result.reason : result.took > LATE ? 'late' : 'answered';
      timeline.requests.push({ at: Number(at), entry: entry!, outcome });
    },
  });
  const first = Math.min(...Object.keys(steps).map(Number));
  const start = user.now - first;
  for (let tick = first * TICKS_PER_SECOND; tick < duration * TICKS_PER_SECOND; tick++) {
    const at = tick / TICKS_PER_SECOND;
    await user.wait(Math.max(0, start + at - user.now));
    if (at >= 0 && tick % 2 === 0) timeline.samples.push({ at, snapshot: world.snapshot() });
    await steps[at]?.(user);
    // No real request left in the very microsecond of a fault.
    await user.wait(0.01);
    for (const client of clients)
      if (at >= 0 && tick % (TICKS_PER_SECOND / client.perSecond) === 0) sendRequest(user, client, at);
  }
  await user.wait(TIMEOUT_SECONDS + 1);
  return timeline;
}

async function startVipClient(user: User): Promise<Client> {
  await user.ok('node2', 'docker network create -d overlay --attachable app');
  const container = await user.ok('node2', 'docker run -d --network app lab/probe');
  const origin: FlowOrigin = { kind: 'container', machine: 'node2', container };
  return { entry: 'node2', origin, host: 'web', port: 80, perSecond: 5 };
}

function sendRequest({ world }: User, { entry, origin, host, port }: Client, at: number): void {
  world.fabric.open({
    origin,
    target: { host, port, protocol: 'tcp' },
    payload: httpGet(host),
    timeout: seconds(TIMEOUT_SECONDS),
    traced: false,
    reply: { kind: 'test', machine: 'node2', token: `${entry} ${at}` },
  });
}
