// @module-tag slow
/** The troubles that people really report: the caption explains each, the finding ends with the fix, and a near miss has none. */

import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { chooseCaption } from '../../../diagnosis/caption/caption-choice.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { createCluster, restoreCluster } from '../../../images/clusters.ts';
import type { FindingCode } from '../../../protocol/finding.ts';
import { CommandRunner } from '../../../sandbox/commands/command-runner.ts';
import { inputSchema } from '../../../sandbox/saved/session-schema.ts';
import { Replayer, SessionRecording, type SessionText } from '../../../sandbox/simulation/recording.ts';
import { diagnose } from '../../../sandbox/simulation/world-diagnosis.ts';
import { WorldDriver } from '../../../sandbox/simulation/world-driver.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

/** node1 leads, node2 and node3 are managers, and `web` has six replicas on port 80. */
const start = scenarioNamed('first-swarm')!;

const play = (...moves: string[]): Promise<CaptionReader> => CaptionReader.of(start, ...moves);

const has = (reader: CaptionReader, code: FindingCode): boolean =>
  reader.verdict.findings.some((finding) => finding.code === code);

const DEPLOY = 'docker stack deploy -d -c s.yml s';
const stackFile = (services: string, rest = ''): string => `printf '%s\\n' 'services: {${services}}' '${rest}' > s.yml`;
const deploy = (services: string, rest = ''): string => `node1: ${stackFile(services, rest)}; ${DEPLOY}`;

describe('a mistyped image', () => {
  it.each([
    'node1: docker service create -d --name site ngnix:1.27',
    'node1: docker service update -d --image ngnix:1.27 web',
    deploy('site: {image: ngnix:1.27}'),
  ])('gets a suggestion: %s', async (move) => {
    const reader = await play(move, 'wait 30');
    expect(reader.caption, reader.transcript).toContain('did you mean nginx:1.27?');
  });

  it('gets none if no well-known image is near', async () => {
    const reader = await play('node1: docker service create -d --name site nosuchimage', 'wait 30');
    expect(reader.caption).toContain('cannot pull its image');
  });
});

describe('a volume that cannot be mounted', () => {
  it.each([
    ['type=nfs,volume-opt=device=:/srv,volume-opt=o=addr=192.168.99.101', 'the NFS volume: “connection refused”.'],
    ['type=none,volume-opt=device=/mnt/data,volume-opt=o=bind', 'the volume: “no such file or directory”.'],
  ])('is named with its cause: %s', async (options, words) => {
    const reader = await play(
      `node1: docker service create -d --name site --mount src=files,dst=/srv,volume-opt=${options} nginx`,
      'wait 10',
    );
    expect(reader.caption).toContain(`cannot mount ${words}`);
  });
});

describe('depends_on', () => {
  const stack = (option: string): string => deploy(`app: {image: nginx${option}}, cache: {image: redis}`);

  it('is explained until the stack is deployed without it', async () => {
    const reader = await play(stack(', depends_on: [cache]'), 'wait 8');
    expect(reader.caption).toContain('A stack ignores depends_on, so s_app does not wait for cache.');
    await reader.play(stack(''));
    expect(has(reader, 'depends-on-ignored')).toBe(false);
  });

  it('does not pass to a new service of the same name', async () => {
    const reader = await play(
      stack(', depends_on: [cache]'),
      'node1: docker service rm s_app; docker service create -d --name s_app nginx',
    );
    expect(has(reader, 'depends-on-ignored')).toBe(false);
  });
});

describe('.env', () => {
  const database = deploy('db: {image: postgres, environment: {POSTGRES_PASSWORD: "$PASSWORD"}}');

  it('is named beside the crash loop, until the variables are exported', async () => {
    const reader = await play('node1: echo PASSWORD=hunter2 > .env', database, 'wait 12');
    expect(reader.caption).toMatch(/keeps exiting.*did not read \.env to fill in PASSWORD for s_db/);
    expect(JSON.stringify(reader.player.world.snapshot().commands)).not.toContain('hunter2');
    await reader.play('node1: set -a; . ./.env; set +a', database);
    expect(has(reader, 'env-not-read')).toBe(false);
  });

  it('explains a stack file that does not load without it', async () => {
    const reader = await play('node1: echo TAG=1.27 > .env', deploy('app: {image: "nginx:$TAG"}'));
    expect(reader.caption).toContain('The stack file needs TAG,');
    await reader.play(deploy('app: {image: "nginx:$TAG", colour: red}'));
    expect(reader.caption).toContain('allows no key colour');
  });

  it('is not mentioned if it would have changed nothing', async () => {
    const withDefault = deploy('app: {image: "nginx:${TAG:-1.27}", hostname: "a$OTHER"}');
    const reader = await play('node1: printf "TAG=1.27\\nUNUSED=1\\n" > .env', withDefault);
    expect(reader.player.log).toContain('Creating service s_app');
    expect(has(reader, 'env-not-read')).toBe(false);
  });
});

describe('a port on 127.0.0.1', () => {
  const stack = (address: string): string => deploy(`app: {image: nginx, ports: ["${address}:8080:80"]}`);

  it('is explained while the port is published', async () => {
    const reader = await play(stack('127.0.0.1'), 'wait 8');
    expect(reader.caption).toContain('Port 8080 of s_app is published on every node, not only on 127.0.0.1.');
    await reader.play('node1: docker service update -d --publish-rm 80 s_app', 'wait 1');
    expect(has(reader, 'port-open-to-all')).toBe(false);
  });

  it('is no surprise on 0.0.0.0', async () => {
    expect(has(await play(stack('0.0.0.0'), 'wait 1'), 'port-open-to-all')).toBe(false);
  });
});

describe('a local rebuild', () => {
  const build = (page: string): string => `node1: echo ${page} > app/page; docker build -q -t app app`;

  it('is explained if the image has changed, until the tasks are replaced', async () => {
    const reader = await play(
      "node1: mkdir app; printf 'FROM nginx\\nCOPY page /page\\n' > app/Dockerfile",
      build('one'),
      'node1: docker service create -d --name app --constraint node.hostname==node1 app',
      'wait 6',
      build('one'),
    );
    expect(has(reader, 'image-rebuilt')).toBe(false);
    await reader.play(build('two'));
    expect(reader.caption).toContain('app:latest was built on node1, but tasks of app still run the old image.');
    await reader.play('node1: docker service update -d --image app app', 'wait 3');
    expect(reader.caption).toContain('so nothing was replaced');
    await reader.play('node1: docker service update -d --force app');
    expect(has(reader, 'image-rebuilt')).toBe(false);
  });
});

describe('a stop', () => {
  it('is explained while it waits for the grace period', async () => {
    const reader = await play('node1: docker run -d --name box alpine sleep 1d', 'node1: docker stop box &', 'wait 4');
    expect(reader.caption).toContain('box on node1 has not exited on SIGTERM. Docker waits for up to 10 s');
    await reader.play('wait 8', 'node1: docker start box', 'wait 3');
    expect(has(reader, 'stop-waiting')).toBe(false);
  });

  it('is explained during an update, unless the program exits', async () => {
    const reader = await play(
      'node1: docker service create -d --name box --stop-grace-period 20s alpine sleep 1d',
      'node1: docker service update -d --force --update-parallelism 0 web',
      'wait 12',
    );
    expect(reader.transcript).not.toContain('grace period');
    await reader.play('node1: docker service update -d --force box', 'wait 8');
    expect(reader.caption).toMatch(/^box\.1 on node\d has not exited on SIGTERM.*20 s/);
  });
});

describe('an update of a service that starts slowly', () => {
  const update = (flags: string): Promise<CaptionReader> =>
    play(
      'clients 10',
      `node1: docker service update -d --container-label-add swarmscope.startup=5s ${flags} web`,
      'wait 20',
    );
  const CHECK = '--health-cmd "curl -fs localhost" --health-interval 1s --health-retries 20';

  it('drops requests for lack of a health check', async () => {
    const reader = await update('');
    expect(reader.caption).toContain('Without a health check, Swarm sends requests to a new task as soon as');
    await reader.play(`node1: docker service update -d ${CHECK} web`);
    expect(has(reader, 'update-drops-requests')).toBe(false);
  });

  it('gives way to a report that comes after the update', async () => {
    const reader = await update('');
    await reader.play('wait 10');
    const { now } = reader.player.world;
    const topicWith = (reportAt?: number) => chooseCaption({ now, ...reader.verdict, reportAt }).topic.is;
    expect([topicWith(), topicWith(0), topicWith(now)]).toEqual(['finding', 'finding', 'report']);
    expect(topicWith(now + 1), 'a moment before the test').toBe('finding');
  });

  it('is not blamed with a check, or if the requests fail for another reason', async () => {
    expect((await update(CHECK)).transcript).not.toContain('Without a health check');
    const reader = await play('node1: docker service update -d --force web', '!power-off node4', 'wait 20');
    expect(has(reader, 'update-drops-requests')).toBe(false);
  });
});

describe('a health check', () => {
  const create = (url: string): Promise<CaptionReader> =>
    play(
      'node1: docker network create -d overlay back',
      `node1: docker service create -d --name api --network back --health-cmd "curl -fs ${url}" --health-interval 2s nginx`,
      'wait 20',
    );

  it('that looks up its own service is explained', async () => {
    const reader = await create('http://api/');
    expect(reader.caption).toContain('looks up api, a name that resolves only once a task is healthy');
    await reader.play('node1: docker service update -d --health-cmd "curl -fs localhost" api', 'wait 15');
    expect(has(reader, 'check-needs-own-name')).toBe(false);
  });

  it('that looks up another name is only unhealthy', async () => {
    const reader = await create('http://nowhere/api');
    expect([has(reader, 'unhealthy'), has(reader, 'check-needs-own-name')]).toEqual([true, false]);
  });
});

describe('a task that moves', () => {
  const moveTo = (from: string, to: string): string =>
    `node1: docker service update -d --constraint-rm node.hostname==${from} --constraint-add node.hostname==${to} db`;

  it('leaves its volume behind, and finds it again when it returns', async () => {
    const reader = await play(
      'node1: docker service create -d --name db -e POSTGRES_PASSWORD=x --mount src=data,dst=/var/lib/postgresql/data --constraint node.hostname==node4 postgres',
      'wait 10',
      moveTo('node4', 'node5'),
      'wait 10',
    );
    expect(reader.caption).toContain('db.1 now runs on node5, but its data stayed on node4.');
    await reader.play(moveTo('node5', 'node4'), 'wait 10');
    expect(has(reader, 'volume-left-behind')).toBe(false);
  });

  it('leaves nothing behind in an NFS volume', async () => {
    const reader = await play(
      "node3: mkdir /srv/db && exportfs -o rw,no_root_squash '*:/srv/db'",
      'node1: docker service create -d --name db -e POSTGRES_PASSWORD=x --mount src=data,dst=/var/lib/postgresql/data,volume-opt=type=nfs,volume-opt=device=:/srv/db,volume-opt=o=addr=node3 --constraint node.hostname==node4 postgres',
      'wait 10',
      moveTo('node4', 'node5'),
      'wait 10',
      'node5: docker logs $(docker ps -qf name=db) 2>&1 | grep Skipping',
    );
    expect(has(reader, 'volume-left-behind')).toBe(false);
  });
});

describe('max_attempts', () => {
  it('is named once it is used up', async () => {
    const reader = await play(
      'node1: docker service create -d --name app --restart-max-attempts 2 alpine false',
      'wait 8',
    );
    expect(has(reader, 'not-restarted')).toBe(false);
    await reader.play('wait 10');
    expect(reader.caption).toContain('allows 2 attempts (max_attempts), which are used up');
    await reader.play('node1: docker service update -d --args "sleep 1d" app', 'wait 10');
    expect(has(reader, 'not-restarted')).toBe(false);
  });
});

describe('a command that hangs', () => {
  it('names the node whose logs are missing, until the command gives up', async () => {
    const reader = await play('!power-off node4', 'node1: docker service logs web > /dev/null &', 'wait 18');
    expect(reader.caption).toContain('docker service logs is waiting, and node4 does not answer.');
    await reader.play('wait 4');
    expect(has(reader, 'command-waiting')).toBe(false);
  });

  it('names the silent node that was given a task', async () => {
    const reader = await play('!power-off node4', 'node1: docker service scale web=12 > /dev/null &', 'wait 5');
    expect(reader.caption).toContain('docker service scale is waiting for a task of web on node4.');
    await reader.play('wait 15');
    expect(has(reader, 'command-waiting')).toBe(false);
  });

  it('does not call a manager cut off whose disk is full', async () => {
    const reader = await play('!disk-full node1', 'node1: docker service scale -d web=4 &', 'wait 40');
    expect(reader.transcript).not.toContain('cut off');
    expect(has(reader, 'manager-stopped') || has(reader, 'disk-full')).toBe(true);
  });

  it('names the lost quorum, and then the timeout', async () => {
    const reader = await play('!power-off node1', '!power-off node2', 'node3: docker node ls &', 'wait 18');
    expect(reader.caption).toMatch(/docker node ls on node3 is waiting for a majority.*Without a quorum/);
    await reader.play('wait 4');
    expect(reader.caption).toContain('node3 got no answer from a leader in time.');
    await reader.play('wait 10', 'node3: docker node ls');
    expect(reader.caption).toContain('node3 knew of no leader,');
  });

  it('is listed under the crash loop that it waits for', async () => {
    const reader = await play('node1: docker service create -q --name db postgres &', 'wait 12');
    expect(reader.caption).toMatch(/^db\.1 keeps exiting/);
    const [loop, wait] = reader.verdict.findings;
    expect(wait).toMatchObject({ code: 'command-waiting', cause: { finding: loop.id } });
  });

  it('is not one that follows logs or is merely slow', async () => {
    const reader = await play(
      'node1: docker service update -q --force web &',
      'wait 8',
      'node1: docker service logs -f web > /dev/null &',
      'wait 30',
      '!power-off node4',
      'wait 5',
    );
    expect(reader.transcript).not.toContain('is waiting');
  });
});

describe('a refused command', () => {
  const SECRET = 'node1: echo x | docker secret create key -';
  const NETWORK = 'node1: docker network create -d overlay back';
  const CONFIG = deploy('app: {image: nginx, configs: [page]}', 'configs: {page: {file: page}}');
  const DEMOTE = 'node1: docker node demote node2 node3';

  it.each<[string, ...string[]]>([
    ['node4 is a worker', 'node4: docker node ls'],
    ['node4 is a worker', `node1: ${stackFile('app: {image: nginx}')}; docker -H ssh://node4 stack deploy -c s.yml s`],
    ['node4 is not in a swarm', 'node4: docker swarm leave', 'node4: docker service ls'],
    ['one swarm at a time', 'node4: docker swarm init'],
    ['join tokens', 'node4: docker swarm leave', 'node4: docker swarm join --token SWMTKN-1-a-b 192.168.99.101:2377'],
    [
      'node2 is locked',
      'node1: docker swarm update --autolock',
      'wait 2',
      'node2: sudo systemctl restart docker',
      'wait 5',
      'node2: docker node ls',
    ],
    ['A service named web already exists', 'node1: docker service create --name web nginx'],
    ['The name box was taken', 'node1: docker create --name box alpine', 'node1: docker run --name box alpine'],
    ['web already publishes port 80', 'node1: docker service create -p 80:80 nginx'],
    ['web publishes port 80 on every node', 'node1: docker run -d -p 80:80 nginx'],
    ['cannot be bound to one address', 'node1: docker service create -p 127.0.0.1:81:80 nginx'],
    ['back is not attachable', NETWORK, 'node4: docker run --rm --network back alpine true'],
    ['s_default exists only on node1', deploy('app: {image: nginx}', 'networks: {default: {driver: bridge}}')],
    ['no network named back', 'node1: docker service create --network back nginx'],
    [
      'declares back as external',
      deploy('app: {image: nginx, networks: [back]}', 'networks: {back: {external: true}}'),
    ],
    [
      'A network cannot be removed',
      NETWORK,
      'node1: docker service create -d --network back nginx; docker network rm back',
    ],
    [
      's_default was still being removed',
      deploy('app: {image: alpine, command: sleep 1d, deploy: {mode: global}}'),
      'wait 5',
      `node1: docker stack rm s; ${DEPLOY}`,
    ],
    ['config or secret never changes', 'node1: echo 1 > page', CONFIG, 'node1: echo 2 > page', CONFIG],
    ['The name key is taken', SECRET, SECRET],
    ['key is used by web', SECRET, 'node1: docker service update -d --secret-add key web; docker secret rm key'],
    ['A volume cannot be removed', 'node1: docker create -v data:/data alpine; docker volume rm data'],
    ['only a node that is Down, and node4 was not', 'node1: docker node rm node4'],
    ['Only a worker can be removed', 'node1: docker node rm node2'],
    ['at least one manager', DEMOTE, 'wait 10', 'node1: docker node demote node1'],
    ['node1 is the only manager', DEMOTE, 'wait 10', 'node1: docker swarm leave'],
    ['too few of the remaining', '!power-off node3', 'wait 15', 'node1: docker node demote node2'],
    ['A manager that leaves still counts', 'node2: docker swarm leave'],
    ['keeps the mode', deploy('app: {image: nginx}'), deploy('app: {image: nginx, deploy: {mode: global}}')],
    ['A global service', 'node1: docker service create -d --name all --mode global nginx; docker service scale all=2'],
    ['wbe was not found: did you mean web?', 'node1: docker service scale wbe=3'],
    ['wbe was not found', 'node1: docker service ps wbe'],
    ['wbe was not found', 'node1: docker service logs wbe'],
    ['wbe was not found', 'node1: docker service inspect wbe'],
    ['wbe was not found', 'node1: docker service inspect --pretty wbe'],
    ['web.1 was not found: did you mean web?', 'node1: docker service rm web.1'],
    ['app was not found: did you mean s_app?', deploy('app: {image: nginx}'), 'node1: docker service rm app'],
    ['ngnix was not found: did you mean nginx?', 'node1: docker run -d ngnix:1.27'],
    ['did you mean redis:7-alpine?', 'node1: docker pull redis:7-alpnie'],
    ['Node4 was not found: did you mean node4?', 'node1: docker node promote Node4'],
    ['no secret named kye', SECRET, 'node1: docker service create --secret kye nginx'],
    ['no config named page', 'node1: docker config rm page'],
    ['web is a service and not a stack', 'node1: docker stack ps web'],
    ['bakc was not found: did you mean back?', NETWORK, 'node1: docker network rm bakc'],
    ['web.5 is a task', 'node1: docker exec web.5 ls'],
    ['node1 has no volume named data', 'node1: docker volume rm data'],
    ['A rollback restores', 'node1: docker service rollback web'],
    ['Conditions in depends_on', deploy('app: {image: nginx, depends_on: {db: {condition: service_healthy}}}')],
  ])('is explained: %s', async (words, ...moves) => {
    const reader = await play(...moves);
    expect(reader.caption, reader.player.log.join('\n')).toContain(words);
  });

  it('comes before a story, and ends with the next command or after a while', async () => {
    const reader = await play('!power-off node5', 'node4: docker node ls');
    expect(reader.caption).toMatch(/^docker node ls failed on node4\./);
    await reader.play('node1: docker node ls');
    expect(reader.caption).toMatch(/^node5 is powered off/);
    await reader.play('node4: docker node ls', 'wait 21');
    expect(has(reader, 'command-refused')).toBe(false);
  });

  it.each([
    ['the 404 before a pull', 'node4: docker run --rm alpine false'],
    ['the lookups of docker inspect on a worker', 'node4: docker inspect nothing'],
    [
      "a container's own output",
      'node4: docker run --rm alpine sh -c "echo swarm is not attachable: hostip is not supported >&2; false"',
    ],
  ])('is not %s', async (_, move) => {
    expect(has(await play(move), 'command-refused')).toBe(false);
  });
});

describe('the reports of commands', () => {
  async function record(...commands: [host: string, line: string][]): Promise<{ world: Cluster; saved: SessionText }> {
    const world = createCluster(start);
    const recording = new SessionRecording(start);
    const driver = new WorldDriver(world, {
      turn: () => new Promise((resolve) => void setImmediate(resolve)),
      onInput: (input) => recording.note(world, input),
    });
    const runner = new CommandRunner(driver, start.hosts);
    for (const [host, line] of commands) await runner.run(host, line, 120, 120);
    return { world, saved: JSON.parse(recording.text) };
  }

  function replay(saved: SessionText, until: number): Cluster {
    const world = createCluster(start);
    new Replayer(world, saved.inputs).playTo(until);
    return world;
  }

  const findingsOf = (world: Cluster): unknown => diagnose(world, world.snapshot()).findings;

  it('give the same findings in a replay and from a checkpoint, and change no event', async () => {
    const { world, saved } = await record(
      ['node1', `${stackFile('app: {image: nginx, depends_on: [db]}, db: {image: redis}')}; ${DEPLOY}`],
      ['node1', 'docker-machine kill node4; docker service logs web > /dev/null & sleep 15'],
      ['node5', 'docker node ls'],
    );
    const findings = findingsOf(world);
    for (const code of ['depends-on-ignored', 'command-waiting', 'command-refused'])
      expect(findings).toContainEqual(expect.objectContaining({ code }));
    expect(saved.inputs.filter((input) => !v.is(inputSchema, input))).toEqual([]);
    expect(findingsOf(replay(saved, world.now))).toEqual(findings);
    expect(findingsOf(restoreCluster(world.checkpoint()))).toEqual(findings);
    const inputs = saved.inputs.filter(({ kind }) => kind !== 'report');
    expect(replay({ ...saved, inputs }, world.now).eventHash).toBe(world.eventHash);

    // A session that is reopened has no clients any more.
    world.abandonClients();
    expect(findingsOf(world)).not.toContainEqual(expect.objectContaining({ code: 'command-waiting' }));
  });

  it.each([
    'hunter2',
    'docker login me hunter2',
    'docker secret create pw is hunter2',
    'docker service update web A=hunter2',
    'cat hunter2',
  ])('keep no private word of %s', async (line) => {
    const { saved } = await record(['node1', line]);
    expect(saved.inputs.filter(({ kind }) => kind === 'report')).toHaveLength(1);
    expect(JSON.stringify(saved.inputs)).not.toContain('hunter2');
  });

  it('do not fill the recording with a command that fails in a loop', async () => {
    const { saved } = await record(['node4', 'for i in $(seq 30); do docker node ls; sleep 2; done']);
    expect(saved.inputs.filter(({ kind }) => kind === 'report')).toHaveLength(3);
  });
});
