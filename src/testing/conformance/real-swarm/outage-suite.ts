/**
 * Takes a real swarm through an outage, and checks what the watcher, which shows a real swarm in the page, reports:
 * masked logs, task counts with a dead worker, the swarm's copy for the simulator, fail-over between managers, a lost
 * quorum, and the recovery. Each stage starts from the state that the previous one left.
 * Needs node1 to node3 as managers and node4 as a worker. `unlessEqual` returns a list of problems, empty on a match.
 */

import { createCluster } from '../../../images/clusters.ts';
import { MASK } from '../../../node/watch/mask-objects.ts';
import { wall } from '../../../node/watch/watch-swarm.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { copyWatchedSwarm } from '../../../stacks/docker-output/copy-watched-swarm.ts';
import { docker, powerOff, powerOn, watchHosts, watchOverSlowSsh } from './real-hosts.ts';
import { Report, unlessEqual } from './report.ts';
import { ScriptedPage } from './scripted-page.ts';

/** The time within which a picture without a quorum must be marked as stale. The daemon itself takes 20 s to admit it. */
const NOTICE_SECONDS = 20;

const LOGIN_SECONDS = 3;
/** Enough for the requests that hang at the same time. */
const MOST_LOGINS = 10;

interface Outage {
  report: Report;
  page: ScriptedPage;
  snapshot(): Snapshot;
}

/** Returns the number of steps that failed. */
export async function checkOutages(): Promise<number> {
  const watched = await watchHosts(1, 2, 3);
  const outage = { report: new Report(), page: new ScriptedPage(watched), snapshot: () => watched.swarm.snapshot() };
  try {
    for (const play of [maskedLogs, deadWorker, copyWithDeadWorker, failOver, lostQuorumOverSsh, recovery])
      await play(outage);
  } finally {
    outage.page.close();
    watched.close();
  }
  return outage.report.failed;
}

function countsOfDb({ services }: Snapshot): object {
  const db = services.find(({ name }) => name === 'db');
  return { live: db?.live, docker: db && `${db.running}/${db.desired}` };
}

async function maskedLogs({ report, page, snapshot }: Outage): Promise<void> {
  docker(1, 'node', 'update', '--availability', 'active', 'node4');
  // The password is also a word of the prefix that the daemon puts before each line: `com.docker.swarm.node.id=...`.
  const options = ['--name', 'db', '--constraint', 'node.hostname==node4', '--env', 'POSTGRES_PASSWORD=docker'];
  const script = 'echo "signing in with $POSTGRES_PASSWORD"; sleep 100000';
  docker(1, 'service', 'create', '-d', ...options, 'busybox', 'sh', '-c', script);
  await report.eventually('a database runs on node4', () =>
    unlessEqual(countsOfDb(snapshot()), { live: 1, docker: '1/1' }),
  );
  const expected = docker(1, 'service', 'logs', 'db')
    .trim()
    .replace(/docker$/, MASK);
  const shown = await page.run('docker service logs db');
  report.add('its log keeps its prefix and hides the password', [
    ...unlessEqual(shown.trim().replace(/(?<=•)[a-f\d]{8}$/, ''), expected),
    ...(expected.endsWith(MASK) ? [] : [`docker printed no password: ${expected}`]),
  ]);
}

async function deadWorker({ report, snapshot }: Outage): Promise<void> {
  powerOff(4);
  await report.eventually("a dead worker's task is not counted, and Docker's count is kept", () => {
    const replicas = docker(1, 'service', 'ls', '--filter', 'name=db', '--format', '{{.Replicas}}').trim();
    return unlessEqual(countsOfDb(snapshot()), { live: 0, docker: replicas });
  });
}

async function copyWithDeadWorker({ report, page }: Outage): Promise<void> {
  const { start, notes } = await copyWatchedSwarm((path) => page.get(path));
  const { nodes, services } = createCluster(start).snapshot();
  report.add('the copy in the simulator keeps the worker down, and has notes', [
    ...unlessEqual(nodes.find(({ machine }) => machine === 'node4')?.state, 'down'),
    ...unlessEqual(services.find(({ name }) => name === 'db')?.running, 0),
    ...unlessEqual(notes, [
      'node4 is down or unreachable, so its copy starts powered off.',
      'Masked values stay masked in the copies of these services: db.',
    ]),
  ]);
}

async function failOver({ report, page, snapshot }: Outage): Promise<void> {
  powerOff(1);
  await report.eventually('the watched manager dies, and another one is watched', () => {
    const { stale, nodes } = snapshot();
    const reachability = nodes.find(({ machine }) => machine === 'node1')?.manager?.reachability;
    return unlessEqual({ stale: stale ?? null, reachability }, { stale: null, reachability: 'unreachable' });
  });
  docker(3, 'service', 'create', '-d', '--name', 'later', 'nginx:1.25');
  await report.eventually('changes still arrive', () =>
    unlessEqual(snapshot().services.find(({ name }) => name === 'later')?.running, 1),
  );
  const names = await page.run("docker service ls --filter name=later --format '{{.Name}}'");
  report.add('commands go to the other manager, which the prompt names', [
    ...unlessEqual(names, 'later\n'),
    ...(/^node[23]$/.test(page.promptHost ?? '') ? [] : [`the prompt names ${page.promptHost}`]),
  ]);
}

/** Loses the quorum while a second watcher reaches the surviving manager over slow logins. */
async function lostQuorumOverSsh(outage: Outage): Promise<void> {
  const { report } = outage;
  const slow = await watchOverSlowSsh(2, LOGIN_SECONDS);
  const causes: string[] = [];
  const causeNow = () => slow.swarm.snapshot().stale?.cause ?? 'none';
  await report.eventually('a second watcher connects over slow SSH logins', () => unlessEqual(causeNow(), 'none'));
  const before = slow.logins();
  const sampler = setInterval(() => causeNow() === causes.at(-1) || causes.push(causeNow()), 50);
  try {
    await lostQuorum(outage);
  } finally {
    clearInterval(sampler);
    slow.close();
  }
  const logins = slow.logins() - before;
  report.add(`over SSH, the cause only gets more specific, with ${logins} logins`, [
    ...(/^(none,)?(stalled,)?(lost-quorum|no-leader)$/.test(causes.join())
      ? []
      : [`the causes were: ${causes.join(', ')}`]),
    ...(logins <= MOST_LOGINS ? [] : [`at most ${MOST_LOGINS} are expected`]),
  ]);
}

async function lostQuorum({ report, page, snapshot }: Outage): Promise<void> {
  powerOff(3);
  const [killedAt, { now, nodes }] = [wall.now(), snapshot()];
  await report.eventually(
    'a second manager dies, and the picture is marked as stale',
    () => (snapshot().stale ? [] : ['it is not stale']),
    NOTICE_SECONDS,
  );
  // Only a survivor that was the leader can report the lost quorum itself.
  await report.eventually('the cause is a lost quorum or a missing leader', () => {
    const cause = snapshot().stale?.cause;
    return cause === 'lost-quorum' ? [] : unlessEqual(cause, 'no-leader');
  });
  const firstCause = snapshot().stale?.cause;
  const causes = new Set<string | undefined>();
  const sampler = setInterval(() => causes.add(snapshot().stale?.cause), 50);
  const failure = await copyWatchedSwarm((path) => page.get(path), snapshot().stale?.cause).then(
    () => 'none',
    (error: Error) => error.message,
  );
  report.add(
    'copying fails with the reason',
    /lost its quorum|knows of no leader/.test(failure) ? [] : [`its error: ${failure}`],
  );
  // Long enough for the watcher to try the dead managers again, whose errors must not replace the cause.
  await new Promise((resolve) => setTimeout(resolve, Math.max(5000, killedAt + 45_000 - wall.now())));
  clearInterval(sampler);
  report.add(`the cause stays ${firstCause}`, unlessEqual([...causes], [firstCause]));
  const lastGoodAt = snapshot().stale?.lastGoodAt ?? Number.POSITIVE_INFINITY;
  report.add('the last picture stays, and is dated from before the loss', [
    ...unlessEqual(snapshot().nodes.length, nodes.length),
    // A leader keeps answering until its election timeout has passed.
    ...(lastGoodAt < now + NOTICE_SECONDS * 1e6 ? [] : [`it is dated ${(lastGoodAt - now) / 1e6} s after the loss`]),
  ]);
}

async function recovery({ report, page, snapshot }: Outage): Promise<void> {
  for (const host of [1, 3, 4]) powerOn(host);
  await report.eventually('all hosts return, and the picture is current again', () => [
    ...unlessEqual(snapshot().stale ?? null, null),
    ...unlessEqual(countsOfDb(snapshot()), { live: 1, docker: '1/1' }),
    ...snapshot().nodes.flatMap(({ machine, state, manager }) =>
      state === 'ready' && manager?.reachability !== 'unreachable' ? [] : [`${machine} is not back`],
    ),
  ]);
  const { start } = await copyWatchedSwarm((path) => page.get(path));
  const poweredOff = start.hosts.filter((host) => host.poweredOff);
  report.add('copying works again', unlessEqual(poweredOff, []));
}
