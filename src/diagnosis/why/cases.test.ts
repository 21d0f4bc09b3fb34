// @module-tag slow
/** Checks the inspector's Why answers against the events of real runs. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../engine/cluster.ts';
import { createCluster } from '../../images/clusters.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import { readFault } from '../../protocol/fault-syntax.ts';
import { Replayer } from '../../sandbox/simulation/recording.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { optionsOfSeed, PROFILES, simulate } from '../../testing/simulation/simulation.ts';
import { resolveSelection } from '../../ui/features/inspector/subject.ts';
import { nameLookupOf } from '../../ui/narration/event-subjects.ts';
import { sentenceText } from '../../ui/narration/sentences.ts';
import { isKeyEvent } from '../facts/key-events.ts';
import { findingTextOf } from '../findings/finding-words.ts';
import { findingsAbout, objectsOf } from './inspected.ts';
import { type Question, questionsOf, requestQuestion } from './questions/questions.ts';
import { mergeChains, walkCauses, withDecision, withoutMiddle, withoutSmallSteps } from './why-chain.ts';

const SECOND = 1_000_000;

function swarm(): Cluster {
  const world = createCluster(scenarioNamed('first-swarm')!);
  world.advance(world.now + 5 * SECOND);
  return world;
}

function diagnosed(world: Cluster) {
  const snapshot = world.snapshot();
  return { ...snapshot, findings: diagnose(world, snapshot).findings };
}

/** Returns the codes of the findings with which Why begins. */
function findingCodes(world: Cluster, ref: `${string}:${string}`): string[] {
  const snapshot = diagnosed(world);
  return findingsAbout(resolveSelection(snapshot, [...world.events()], ref), snapshot.findings).map(({ code }) => code);
}

/** Returns the first question that matches, then its chain of causes, its facts and its remedy. */
async function why(world: Cluster, ref: `${string}:${string}`, wanted = /./): Promise<string[]> {
  const snapshot = diagnosed(world);
  const events = [...world.events()];
  const thing = resolveSelection(snapshot, events, ref);
  const objects = objectsOf(thing);
  const own = events.filter((event) => event.objects.some((object) => objects.includes(object)));
  const question = questionsOf(thing, { snapshot, events, own }).find((one) => wanted.test(one.question));
  return question ? answer(world, question, thing.kind === 'task' ? own : []) : [];
}

async function answer(world: Cluster, question: Question, own: readonly TraceEvent[] = []): Promise<string[]> {
  const ends = [question.event, ...question.also];
  const walks = await Promise.all(
    ends.map((end) => walkCauses(end, async (id) => world.event(id) ?? null, [...world.events()])),
  );
  const chain = mergeChains(walks.map((walk, index) => (index === 0 ? withDecision(walk, own) : walk)));
  const told = withoutSmallSteps(chain, (event) => ends.includes(event) || isKeyEvent(event));
  const names = nameLookupOf(world.snapshot());
  const remedy = question.remedy ? [question.remedy] : [];
  return [question.question, ...told.map((event) => sentenceText(event, names)), ...question.facts, ...remedy];
}

/** Sends a request to node1 and runs for a second. */
function ask(
  world: Cluster,
  method: 'POST' | 'GET',
  path: string,
  body?: object,
  query?: Record<string, string>,
): void {
  world.request('node1', { method, path, ...(body && { body }), ...(query && { query }) });
  world.advance(world.now + SECOND);
}

const isRoot = ({ kind, cause }: TraceEvent): boolean => cause === 0 && kind.startsWith('input.');

describe('why', () => {
  test('a service whose tasks find no node says so first', async () => {
    const world = swarm();
    const TaskTemplate = {
      ContainerSpec: { Image: 'postgres:16' },
      Placement: { Constraints: ['node.labels.zone==b'] },
    };
    ask(world, 'POST', '/services/create', { Name: 'db', TaskTemplate, Mode: { Replicated: { Replicas: 2 } } });
    world.advance(world.now + 3 * SECOND);
    const { id } = world.snapshot().services.find(({ name }) => name === 'db')!;
    const [question, ...chain] = await why(world, `service:${id}`);
    expect(question).toBe('Why are 2 tasks of db still Pending?');
    expect(chain.join(' ')).toMatch(
      /A new service was requested.*No node is eligible for db\.\d.*not satisfied on 5 nodes/,
    );
  });

  test('a node, a service and the quorum each begin with their own findings', async () => {
    const world = swarm();
    const web = `service:${world.snapshot().services[0]!.id}` as const;
    expect(findingCodes(world, web)).toEqual([]);
    for (const machine of ['node1', 'node2']) world.fault({ kind: 'power-off', machine });
    world.advance(world.now + 30 * SECOND);
    expect(findingCodes(world, 'swarm:quorum')).toEqual(['quorum-lost']);
    expect(findingCodes(world, 'machine:node2')).toEqual(['node-silent']);
    expect(findingCodes(world, 'machine:node5')).toEqual([]);
    expect(findingCodes(world, web)).toEqual(['tasks-missing']);
    expect(await why(world, web)).toEqual([
      'Why does web lack tasks?',
      'You powered off node1.',
      'node1 lost power.',
      'You powered off node2.',
    ]);
  });

  test('the chain of a crash loop keeps its beginning and its end, however long it lasts', async () => {
    const world = swarm();
    ask(world, 'POST', '/services/create', { Name: 'db', TaskTemplate: { ContainerSpec: { Image: 'postgres:16' } } });
    world.advance(world.now + 60 * SECOND);
    const loop = diagnosed(world).findings.find(({ code }) => code === 'crash-loop')!;
    const chain = await walkCauses(world.event(loop.event)!, async (id) => world.event(id) ?? null);
    const shown = withoutMiddle(chain, new Set([chain[20]!.id]));
    expect(shown).toEqual([...chain.slice(0, 7), chain[20], ...chain.slice(-4)]);
  });

  test('a node is Down, its tasks do not run, and others run in their place', async () => {
    const world = swarm();
    const [lost] = world.snapshot().tasks.filter((task) => task.machine === 'node4');
    world.fault({ kind: 'power-off', machine: 'node4' });
    expect(await why(world, 'machine:node4')).toEqual([
      'Why is node4 powered off?',
      'You powered off node4.',
      'node4 lost power.',
    ]);
    world.advance(world.now + 30 * SECOND);
    const untilDown = [
      'You powered off node4.',
      'node4 lost power.',
      expect.stringMatching(
        /^No heartbeat from node4 for 1[3-6](\.\d)? s\. As leader, node1 waits 3 heartbeat periods of about 5\.0 s\.$/,
      ),
      'The leader marked node4 as Down. Status message: heartbeat failure.',
    ];
    expect(await why(world, 'machine:node4')).toEqual(['Why is node4 Down?', ...untilDown]);
    expect(await why(world, `task:${lost!.id}`)).toEqual([
      `Why was web.${lost!.slot} shut down?`,
      ...untilDown,
      `The desired state of web.${lost!.slot} is now Shutdown. node4 is Down.`,
    ]);
    const { successor } = world.snapshot().tasks.find((task) => task.id === lost!.id)!;
    const { machine } = world.snapshot().tasks.find((task) => task.id === successor)!;
    const name = `web.${lost!.slot}`;
    const answer = await why(world, `task:${successor}`);
    expect(answer.map((line) => line.replace(/(assigned \S+ to \S+\.) .*/, '$1 ...'))).toEqual([
      `Why is ${name} on ${machine}?`,
      ...untilDown,
      `The task ${name} was created. It replaces the previous task. node4 is Down.`,
      `The scheduler assigned ${name} to ${machine}. ...`,
      `The desired state of ${name} is now Running. It no longer has to wait for a restart delay or an older task.`,
      `The container ${name} started on ${machine}.`,
      `${name} is Running on ${machine}.`,
    ]);
  });

  test('a manager leads', async () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node1' });
    world.advance(world.now + 25 * SECOND);
    const { leader } = world.snapshot().quorum!;
    const other = leader === 'node2' ? 'node3' : 'node2';
    const answer = await why(world, `machine:${leader}`);
    expect(answer.map((line) => line.replace(/[\d.]+ s\b/, 'N s'))).toEqual([
      `Why is ${leader} the leader?`,
      'You powered off node1.',
      'node1 lost power.',
      `${leader} is a candidate in term 3. Its election timer ran out. It had last heard from another manager N s before. It needs 2 of 3 votes.`,
      `${other} voted for ${leader} in term 3.`,
      `${leader} won the election in term 3. It got 2 of 3 votes, from ${leader} and ${other}.`,
      `${leader} is the leader in term 3. It now runs the scheduler and the orchestrators.`,
    ]);
  });

  test('a task waits for a node', async () => {
    const world = swarm();
    const body = {
      Name: 'big',
      TaskTemplate: {
        ContainerSpec: { Image: 'nginx:1.26' },
        Placement: { Constraints: ['node.labels.zone==b'] },
      },
      Mode: { Replicated: { Replicas: 1 } },
    };
    world.request('node1', { method: 'POST', path: '/services/create', body });
    world.advance(world.now + 3 * SECOND);
    const waiting = world.snapshot().tasks.find((task) => task.serviceName === 'big')!;
    expect(await why(world, `task:${waiting.id}`)).toEqual([
      'Why is big.1 not assigned to a node?',
      'A new service was requested.',
      'The service big was created. Desired replicas: 1.',
      'The task big.1 was created. The service has fewer replicas than desired.',
      'No node is eligible for big.1. Error: no suitable node (scheduling constraints not satisfied on 5 nodes)',
    ]);
  });

  test('a task replaced an earlier one', async () => {
    const world = swarm();
    const machine = world.snapshot().machines[3]!;
    const { id, taskId } = machine.containers[0]!;
    const { slot } = world.snapshot().tasks.find((task) => task.id === taskId)!;
    world.fault({ kind: 'container-crash', machine: 'node4', container: id, exitCode: 3 });
    world.advance(world.now + 10 * SECOND);
    const { successor } = world.snapshot().tasks.find((task) => task.id === taskId)!;
    expect(await why(world, `task:${successor}`, /replace/)).toEqual([
      `Why did web.${slot} replace an earlier task?`,
      `You crashed the container of web.${slot}.`,
      `The container web.${slot} exited on node4. Exit code: 3.`,
      `web.${slot} is Failed on node4. Error: task: non-zero exit (3)`,
      `The task web.${slot} was created. It replaces the previous task. Error: task: non-zero exit (3)`,
      `The scheduler assigned web.${slot} to node4. 5 nodes were eligible.`,
      'Swarm never restarts or moves a task. It creates a new one in the same slot.',
    ]);
  });

  test.each([
    ['10.9.0.0/29', 'it needs an address itself', []],
    ['10.9.0.0/30', 'its service needs a virtual IP', ['first']],
  ])('a task stays New because %s is full and %s', async (Subnet, _, earlier) => {
    const world = swarm();
    ask(world, 'POST', '/networks/create', { Name: 'tiny', Driver: 'overlay', IPAM: { Config: [{ Subnet }] } });
    const TaskTemplate = { ContainerSpec: { Image: 'nginx:1.26' }, Networks: [{ Target: 'tiny' }] };
    for (const Name of [...earlier, 'api'])
      ask(world, 'POST', '/services/create', { Name, TaskTemplate, Mode: { Replicated: { Replicas: 8 } } });
    world.advance(world.now + 3 * SECOND);
    const task = world.snapshot().tasks.find(({ serviceName, state }) => serviceName === 'api' && state === 'new');
    const cause = `The subnet of tiny (${Subnet}) has no free IP address.`;
    const [question, ...chain] = await why(world, `task:${task.id}`);
    expect(question).toBe(`Why is api.${task.slot} still New?`);
    expect(chain.join(' ')).toContain(cause);
    expect(chain.at(-1)).toContain('larger subnet');
    const ofService = await why(world, `service:${task.serviceId}`);
    expect(ofService[0]).toMatch(/^Why are \d tasks of api still New\?$/);
    const { findings } = diagnosed(world);
    const finding = findings.find(({ subject }) => subject.id === task.serviceId)!;
    expect(findingTextOf(finding, findings).cause).toBe(cause);
  });

  test('a former leader is marked Down after the longer wait of its successor', async () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node1' });
    world.advance(world.now + 70 * SECOND);
    const told = (await why(world, 'machine:node1')).join(' ');
    expect(told).toMatch(
      /is the leader in term 3\..*node1 did not register with the new leader within [23]\d.* 6 heartbeat periods/,
    );
  });

  test('a partition explains a lost message until it is healed', async () => {
    const world = swarm();
    world.fault({ kind: 'partition', machines: ['node3', 'node5'] });
    world.advance(world.now + 30 * SECOND);
    expect(await why(world, 'machine:node3', /behind/)).toContain('You partitioned node3 and node5 from the rest.');
    world.fault({ kind: 'links-mend', machines: ['node3', 'node5'] });
    const healed = world.lastEventId;
    world.fault({ kind: 'power-off', machine: 'node3' });
    world.advance(world.now + 60 * SECOND);
    const lost = [...world.events()].findLast(({ id, kind }) => id > healed && kind === 'net.dropped');
    const told = await why(world, `event:${lost.id}`);
    expect(told).toContain('You powered off node3.');
    expect(told.join()).not.toContain('partitioned');
  });

  test('there is no leader', async () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node1' });
    world.advance(world.now + 2 * SECOND);
    world.fault({ kind: 'power-off', machine: 'node2' });
    world.advance(world.now + 20 * SECOND);
    const told = await why(world, 'swarm:quorum');
    expect(told[0]).toBe('Why is there no leader?');
    expect(told).toContain('You powered off node1.');
    expect(told).toContain('You powered off node2.');
    expect(told.find((line) => line.startsWith('node3 is a candidate'))).toMatch(
      /Its election timer ran out\. It had last heard from another manager [\d.]+ s before/,
    );
    expect(findingCodes(world, 'machine:node3')).toEqual(['quorum-lost']);
    expect(await why(world, 'machine:node3')).toEqual(told);
  });

  test('an update is paused', async () => {
    const world = swarm();
    const service = world.snapshot().services[0]!;
    const spec = {
      Name: 'web',
      TaskTemplate: { ContainerSpec: { Image: 'nosuch:1' } },
      Mode: { Replicated: { Replicas: 6 } },
      EndpointSpec: { Ports: [{ PublishedPort: 80, TargetPort: 80 }] },
    };
    ask(world, 'GET', `/services/${service.id}`);
    const reply = world.takeReplies().findLast((one) => one.type === 'response');
    const found = reply?.type === 'response' ? (reply.response.body as { Version: { Index: number } }) : null;
    ask(world, 'POST', `/services/${service.id}/update`, spec, { version: String(found!.Version.Index) });
    world.advance(world.now + 60 * SECOND);
    expect(world.snapshot().services[0]!.updateStatus!.state).toBe('paused');
    expect(findingCodes(world, `service:${service.id}`)).toEqual(['task-rejected', 'update-paused']);
    const told = await why(world, `service:${service.id}`, /paused/);
    expect(told[0]).toBe('Why is the update of web paused?');
    expect(told[1]).toBe('The swarm was asked to update the service web.');
    expect(told.some((line) => /is Rejected on node\d\. Error: No such image: nosuch:1/.test(line))).toBe(true);
    expect(told.at(-1)).toMatch(/^The update of web is paused\. .* failed or ended early/);
  });

  test('a node and a service have their addresses', async () => {
    const world = swarm();
    expect(await why(world, 'machine:node5', /address/)).toEqual([
      'Why does node5 have the address 10.0.0.6?',
      'node5 was asked to join the swarm.',
      'node5 is joining the swarm.',
      'node5 joined the swarm as a worker.',
      'node5 has the overlay IP address 10.0.0.6.',
      "The node's load balancer uses 10.0.0.6 to forward requests to tasks on an overlay network.",
    ]);
    const service = world.snapshot().services[0]!;
    expect(await why(world, `service:${service.id}`, /virtual IP/)).toEqual([
      'Why does web have the virtual IP 10.0.0.7?',
      'A new service was requested.',
      'The service web was created. Desired replicas: 6.',
      'The allocator set up the endpoint of web. Virtual IP: 10.0.0.7. Published: 80:80/tcp.',
      expect.stringContaining('A virtual IP stays the same'),
    ]);
  });

  test('a virtual address has no backends', async () => {
    const world = swarm();
    for (const machine of world.snapshot().machines)
      world.request('node1', {
        method: 'POST',
        path: `/nodes/${machine.nodeId}/update`,
        query: { version: '0' },
        body: {},
      });
    for (const { machine, containerId } of world.snapshot().tasks)
      world.fault({ kind: 'container-crash', machine: machine!, container: containerId!, exitCode: 1 });
    world.advance(world.now + 2 * SECOND);
    const service = world.snapshot().services[0]!;
    expect(service.running).toBe(0);
    const told = await why(world, `service:${service.id}`, /refuse/);
    expect(told[0]).toBe('Why does web refuse requests?');
    expect(told[1]).toMatch(/^You crashed the container of web\.\d\.$/);
    expect(told.at(-1)).toBe('No task is running, so its virtual IP 10.0.0.7 has no backend.');
  });

  test('a vote is refused, because the log is behind', async () => {
    const world = swarm();
    world.fault({ kind: 'cable-cut', machine: 'node3' });
    world.advance(world.now + 26 * SECOND);
    world.fault({ kind: 'cable-mend', machine: 'node3' });
    world.advance(world.now + 40 * SECOND);
    const refused = [...world.events()].find(({ kind, data }) => kind === 'raft.vote' && data?.granted === false)!;
    const told = await why(world, `event:${refused.id}`);
    expect(told[0]).toMatch(/^Why did node[12] refuse to vote for node3\?$/);
    expect(told).toContain('You disconnected node3 from the network.');
    expect(told.some((line) => /^Raft committed log entry \d+/.test(line))).toBe(true);
    expect(told.at(-1)).toMatch(
      /^node[12] refused to vote for node3 in term \d+\. The candidate's log is behind: it ends at index \d+ \(term 2\)/,
    );
  });

  test('a manager is behind', async () => {
    const world = swarm();
    world.fault({ kind: 'cable-cut', machine: 'node3' });
    world.advance(world.now + 30 * SECOND);
    const told = await why(world, 'machine:node3', /behind/);
    expect(told[0]).toBe('Why is the Raft log of node3 behind?');
    expect(told).toContain('You disconnected node3 from the network.');
    expect(told.some((line) => line.startsWith('A message from node1 to node3 was lost'))).toBe(true);
    expect(told.at(-2)).toMatch(/^The commit index of node3 is \d+, and the leader's is \d+\.$/);
    expect(told.at(-1)).toMatch(/^It will catch up when/);
  });

  test('a rejected change is an event, and a read is not', async () => {
    const world = swarm();
    ask(world, 'POST', '/services/create', { Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
    ask(world, 'GET', '/services/nobody');
    const refused = [...world.events()].filter(({ kind }) => kind === 'request.refused');
    expect(refused).toHaveLength(1);
    expect(await why(world, `event:${refused[0]!.id}`)).toEqual([
      'Why did this happen?',
      'A new service was requested.',
      'node1 rejected the request. Error: name conflicts with an existing object: service web already exists',
    ]);
  });

  test.each([
    ['port-close', 'You blocked port 4789/udp on node4.'],
    ['power-off', 'You powered off node4.'],
  ] as const)('a request failed: %s', async (kind, cause) => {
    const world = swarm();
    world.fault(
      kind === 'port-close' ? { kind, machine: 'node4', port: 4789, protocol: 'udp' } : { kind, machine: 'node4' },
    );
    for (let turn = 0; turn < 8; turn++)
      world.openConnection('outside', {
        kind: 'connect',
        target: { host: 'node2', port: 80, protocol: 'tcp' },
        request: { protocol: 'http', method: 'GET', path: '/', host: 'node2', headers: {}, body: '' },
        timeoutMs: 2000,
      });
    world.advance(world.now + 5 * SECOND);
    const failed = world.snapshot().network!.flows.find(({ state }) => state === 'failed')!;
    const question = requestQuestion(failed, { snapshot: world.snapshot(), events: [...world.events()] })!;
    const told = await answer(world, question);
    expect(told[0]).toBe('Why did this request fail?');
    expect(told.some((line) => line.startsWith(cause))).toBe(true);
    expect(told).toContain('You sent GET node2:80 from outside the cluster.');
    expect(told.at(-1)).toMatch(/^The request failed /);
  });

  test.each(PROFILES)(
    'in a random run of the profile %s, every event has a cause that ends in an input or in the start',
    (profile) => {
      const options = { ...optionsOfSeed(1, profile), minutes: profile === 'elections' ? 1 : 3 };
      const { start, inputs, end } = simulate(options);
      const world = createCluster(start);
      const born = world.lastEventId;
      const replayer = new Replayer(world, inputs);
      /** Records for each event whether its chain ends in an input or in the start. */
      const isGrounded = new Map<number, boolean>([[0, true]]);
      const faults = new Set<string>();
      const check = () => {
        for (const event of world.takeEvents()) {
          const grounded =
            event.cause === 0 ? isRoot(event) || event.id <= born : (isGrounded.get(event.cause) ?? false);
          if (!grounded) throw new Error(`without a cause: ${JSON.stringify(event)}`);
          expect(event.cause).toBeLessThan(event.id);
          // A missing payload field would show up in the event's sentence.
          const sentence = sentenceText(event, nameLookupOf(null));
          if (/undefined|null|NaN|[{}]|^ | {2}| [.,] /.test(sentence.replace(/Error: .*/, '')))
            throw new Error(`${event.kind}: ${sentence}`);
          isGrounded.set(event.id, grounded);
          if (event.kind === 'input.fault') faults.add(String(event.data?.kind));
        }
      };
      check();
      while (world.now < end.at) {
        replayer.playTo(Math.min(end.at, world.now + 10 * SECOND));
        check();
      }
      expect(isGrounded.size).toBeGreaterThan(100);
      expect(faults.size).toBeGreaterThan(profile === 'calm' ? -1 : 1);
    },
    60_000,
  );

  test('every chain ends in an input or in the start', async () => {
    const world = swarm();
    world.fault({ kind: 'cable-cut', machine: 'node2' });
    world.advance(world.now + 20 * SECOND);
    world.fault({ kind: 'power-off', machine: 'node5' });
    world.advance(world.now + 30 * SECOND);
    const events = [...world.events()];
    for (const event of events) {
      if (event.cause > 0) expect(event.cause).toBeLessThan(event.id);
      const [root] = await walkCauses(event, async (id) => world.event(id) ?? null, events);
      expect(root!.cause, root!.kind).toBe(0);
    }
  });
});

describe('Raft by hand', () => {
  function played(...moves: string[]): Cluster {
    const world = swarm();
    for (const move of moves) {
      expect(world.fault(readFault(move))).toEqual({ ok: true });
      world.advance(world.now + SECOND);
    }
    return world;
  }

  test('a forced election goes back to the move, and not to a silence', async () => {
    const world = played('raft-hold', ...Array(10).fill('raft-tick 1'), 'raft-timeout node2');
    const told = (await why(world, 'machine:node2', /candidate/)).join(' ');
    expect(told).toContain('You let the election timer of node2 run out.');
    expect(told).not.toContain('last heard');
  });

  test('a vote that is dropped in flight goes back to the move', async () => {
    const world = played('raft-hold', 'power-off node1', 'raft-tick 10', 'raft-timeout node2');
    world.fault({ kind: 'raft-release' });
    const drop = readFault('raft-drop node3 node2');
    for (let steps = 0; steps < 200 && !world.fault(drop).ok; steps++) world.advance(world.now + 100);
    const event = world.event(world.lastEventId);
    expect(await answer(world, { question: '', event, also: [], facts: [] })).toContain(
      'You dropped a message from node3 to node2.',
    );
  });

  test('a missing leader goes back to the hold', async () => {
    expect(await why(played('raft-hold', 'raft-tick 20'), 'machine:node2', /no leader/)).toContain(
      'You began to hold the Raft messages.',
    );
  });

  test('a timer that runs out after a forced pre-vote has failed is not forced', () => {
    const world = createCluster({ ...scenarioNamed('first-swarm')!, preVote: true });
    for (const move of ['raft-timeout node2', 'raft-timeout node3', 'power-off node1']) {
      world.advance(world.now + 3 * SECOND);
      world.fault(readFault(move));
    }
    world.takeEvents();
    world.advance(world.now + 40 * SECOND);
    expect(world.takeEvents().find(({ kind }) => kind === 'raft.election.started').data).not.toHaveProperty('isForced');
  });
});
