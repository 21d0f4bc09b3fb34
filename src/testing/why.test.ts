/**
 * The explanations of the page over the events of a real run: what the tab Why says when a worker dies, when the leader dies, and when
 * no node fits a task.
 */
import { describe, expect, test } from 'vitest';
import { Cluster } from '../engine/cluster.ts';
import type { TraceEvent } from '../protocol/events.ts';
import { startNamed } from '../scenarios/starts.ts';
import { type Question, questionsOf, requestQuestion } from '../ui/features/inspector/questions.ts';
import { inspect, objectsOf } from '../ui/features/inspector/subject.ts';
import { mergeChains, walkCauses, withDecision, withoutSmallSteps } from '../ui/features/inspector/why-chain.ts';
import { namesOf } from '../ui/narration/facts.ts';
import { isKeyEvent } from '../ui/narration/key-events.ts';
import { sentenceText } from '../ui/narration/sentences.ts';
import { Replayer } from '../worker/recording.ts';
import { optionsOfSeed, PROFILES, simulate } from './simulation.ts';

const SECOND = 1_000_000;

function swarm(): Cluster {
  const world = Cluster.create(startNamed('first-swarm')!);
  world.advance(world.now + 5 * SECOND);
  return world;
}

/** Question and answer as the page words them: the most pressing one, or the one that fits. */
async function why(world: Cluster, ref: `${string}:${string}`, wanted = /./): Promise<string[]> {
  const snapshot = world.snapshot();
  const events = [...world.events()];
  const thing = inspect(snapshot, events, ref);
  const objects = objectsOf(thing);
  const own = events.filter((event) => event.objects.some((object) => objects.includes(object)));
  const question = questionsOf(thing, { snapshot, events, own }).find((one) => wanted.test(one.question));
  return question ? answer(world, question, thing.kind === 'task' ? own : []) : [];
}

async function answer(world: Cluster, question: Question, own: readonly TraceEvent[] = []): Promise<string[]> {
  const ends = [question.event, ...question.also];
  const walks = await Promise.all(ends.map((end) => walkCauses(end, async (id) => world.event(id) ?? null)));
  const chain = mergeChains(walks.map((walk, index) => (index === 0 ? withDecision(walk, own) : walk)));
  const told = withoutSmallSteps(chain, (event) => ends.includes(event) || isKeyEvent(event));
  const names = namesOf(world.snapshot());
  return [question.question, ...told.map((event) => sentenceText(event, names)), ...question.facts];
}

/** A request to a daemon, and a little time for it. */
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
    expect(question).toBe('Why do 2 tasks of db wait?');
    expect(chain.join(' ')).toMatch(/You create a service.*No node fits db\.\d.*not satisfied on 5 nodes/);
  });

  test('a node is Down, its tasks do not run, and others run in their place', async () => {
    const world = swarm();
    const [lost] = world.snapshot().tasks.filter((task) => task.machine === 'node4');
    world.fault({ kind: 'power-off', machine: 'node4' });
    expect(await why(world, 'machine:node4')).toEqual([
      'Why is node4 without power?',
      'You cut the power of node4.',
      'node4 has no power.',
    ]);
    world.advance(world.now + 30 * SECOND);
    const untilDown = [
      'You cut the power of node4.',
      'node4 has no power.',
      'node4 has been silent for three beats.',
      'node4 is Down. Heartbeat failure.',
    ];
    expect(await why(world, 'machine:node4')).toEqual(['Why is node4 Down?', ...untilDown]);
    expect(await why(world, `task:${lost!.id}`)).toEqual([
      `Why does web.${lost!.slot} not run?`,
      ...untilDown,
      `web.${lost!.slot} is wanted Shutdown. Node node4 is down.`,
    ]);
    const { successor } = world.snapshot().tasks.find((task) => task.id === lost!.id)!;
    const { machine } = world.snapshot().tasks.find((task) => task.id === successor)!;
    const name = `web.${lost!.slot}`;
    const answer = await why(world, `task:${successor}`);
    expect(answer.map((line) => line.replace(/(goes to \S+\.) .*/, '$1 ...'))).toEqual([
      `Why is ${name} on ${machine}?`,
      ...untilDown,
      `${name} is created. It replaces the one before: node node4 is down.`,
      `${name} goes to ${machine}. ...`,
      `${name} is wanted Running. Its delay is over and the task before it has stopped.`,
      `${name} starts on ${machine}.`,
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
    expect(answer.map((line) => line.replace(/\d+\.\d s/, 'N s'))).toEqual([
      `Why does ${leader} lead?`,
      'You cut the power of node1.',
      'node1 has no power.',
      `${leader} wants to lead, term 3. It has heard no leader for N s and asks for votes.`,
      `${other} says yes to ${leader}, term 3.`,
      `${leader} wins the election, term 3. 2 of 3 votes: ${leader}, ${other}.`,
      `${leader} leads now, term 3. Its scheduler and orchestrators start.`,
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
      'Why is big.1 on no node yet?',
      'You create a service.',
      'big is created. 1 task is wanted.',
      'big.1 is created. A replica is missing.',
      'No node fits big.1. No suitable node (scheduling constraints not satisfied on 5 nodes).',
    ]);
  });

  test('a task was started anew', async () => {
    const world = swarm();
    const machine = world.snapshot().machines[3]!;
    const { id, taskId } = machine.containers[0]!;
    const { slot } = world.snapshot().tasks.find((task) => task.id === taskId)!;
    world.fault({ kind: 'container-crash', machine: 'node4', container: id, exitCode: 3 });
    world.advance(world.now + 10 * SECOND);
    const { successor } = world.snapshot().tasks.find((task) => task.id === taskId)!;
    expect(await why(world, `task:${successor}`, /anew/)).toEqual([
      `Why was web.${slot} started anew?`,
      `You crash a container on node4.`,
      `web.${slot} ends on node4. Exit code 3.`,
      `web.${slot} is Failed on node4. Task: non-zero exit (3).`,
      `web.${slot} is created. It replaces the one before: task: non-zero exit (3).`,
      `web.${slot} goes to node4. 5 nodes were fit for it.`,
      'It is number 2 in its slot, as far as swarm still keeps them.',
    ]);
  });

  test('there is no leader', async () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node1' });
    world.advance(world.now + 2 * SECOND);
    world.fault({ kind: 'power-off', machine: 'node2' });
    world.advance(world.now + 20 * SECOND);
    const told = await why(world, 'swarm:quorum');
    expect(told[0]).toBe('Why is there no leader?');
    expect(told).toContain('You cut the power of node1.');
    expect(told).toContain('You cut the power of node2.');
    expect(told.find((line) => line.startsWith('node3 wants to lead'))).toMatch(/It has heard no leader for \d+\.\d s/);
    expect(told).toContain('1 of 3 managers can be reached, 2 are needed: nobody can win.');
    expect(told.at(-1)).toMatch(/^Nobody has led since 0:\d+\.\d\. Containers keep running\.$/);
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
    const told = await why(world, `service:${service.id}`);
    expect(told[0]).toBe('Why is the update of web paused?');
    expect(told[1]).toBe('You change web.');
    expect(told.some((line) => /is Rejected on node\d\. No such image: nosuch:1\./.test(line))).toBe(true);
    expect(told.at(-1)).toMatch(/^Update paused due to failure or early termination of task/);
  });

  test('a node and a service have their addresses', async () => {
    const world = swarm();
    expect(await why(world, 'machine:node5', /address/)).toEqual([
      'Why does node5 have the address 10.0.0.6?',
      'You let node5 join the swarm.',
      'node5 asks to join the swarm.',
      'node5 joins as a worker.',
      'node5 gets an address. 10.0.0.6/24',
      '10.0.0.6 is its own endpoint in the network ingress: requests from a published port go on from there.',
    ]);
    const service = world.snapshot().services[0]!;
    expect(await why(world, `service:${service.id}`, /address/)).toEqual([
      'Why does web have the address 10.0.0.7?',
      'You create a service.',
      'web is created. 6 tasks are wanted.',
      'web gets its ports and addresses.',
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
    const told = await why(world, `service:${service.id}`, /VIP/);
    expect(told[0]).toBe('Why does the VIP of web have no backends?');
    expect(told[1]).toMatch(/^You crash a container on node\d\.$/);
    expect(told.at(-1)).toBe('10.0.0.7 has no backend on any machine: 0 of 6 tasks run. Requests to it are refused.');
  });

  test('a vote is refused, because the log is behind', async () => {
    const world = swarm();
    world.fault({ kind: 'cable-cut', machine: 'node3' });
    world.advance(world.now + 26 * SECOND);
    world.fault({ kind: 'cable-mend', machine: 'node3' });
    world.advance(world.now + 40 * SECOND);
    const refused = [...world.events()].find(({ kind, data }) => kind === 'raft.vote' && data?.granted === false)!;
    const told = await why(world, `event:${refused.id}`);
    expect(told[0]).toMatch(/^Why did node[12] refuse its vote to node3\?$/);
    expect(told).toContain('You cut the cable of node3.');
    expect(told.some((line) => /^Entry \d+ is committed:/.test(line))).toBe(true);
    expect(told.at(-1)).toMatch(/^node[12] says no to node3, term \d+\. Log behind: \(2,\d+\) < \(2,\d+\)\.$/);
  });

  test('a manager is behind', async () => {
    const world = swarm();
    world.fault({ kind: 'cable-cut', machine: 'node3' });
    world.advance(world.now + 30 * SECOND);
    const told = await why(world, 'machine:node3', /behind/);
    expect(told[0]).toBe('Why is node3 behind?');
    expect(told).toContain('You cut the cable of node3.');
    expect(told.some((line) => line.startsWith('Lost from node1 to node3:'))).toBe(true);
    expect(told.at(-2)).toMatch(/^node3 knows entries up to \d+ as committed, node1 up to \d+: \d+ are missing\.$/);
    expect(told.at(-1)).toMatch(/^What is committed is on 2 of 3 managers/);
  });

  test('a change is refused, and looking is no event', async () => {
    const world = swarm();
    ask(world, 'POST', '/services/create', { Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
    ask(world, 'GET', '/services/nobody');
    const refused = [...world.events()].filter(({ kind }) => kind === 'request.refused');
    expect(refused).toHaveLength(1);
    expect(await why(world, `event:${refused[0]!.id}`)).toEqual([
      'Why did this happen?',
      'You create a service.',
      'node1 refuses: name conflicts with an existing object: service web already exists.',
    ]);
  });

  test.each([
    ['port-close', 'You close port 4789/udp of node4.'],
    ['power-off', 'You cut the power of node4.'],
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
    expect(told).toContain('You ask node2:80 from outside.');
    expect(told.at(-1)).toMatch(/^The request fails: /);
  });

  test.each(PROFILES.flatMap((profile) => [1, 2].map((seed) => [profile, seed] as const)))(
    'in a random run (%s, seed %d) every event has a cause that ends in an input or in the start',
    (profile, seed) => {
      const options = { ...optionsOfSeed(seed, profile), minutes: profile === 'elections' ? 1 : 3 };
      const { start, inputs, end } = simulate(options);
      const world = Cluster.create(start);
      const born = world.lastEventId;
      const replayer = new Replayer(world, inputs);
      /** Of each event: does its chain end well? */
      const isGrounded = new Map<number, boolean>([[0, true]]);
      const faults = new Set<string>();
      const check = () => {
        for (const event of world.takeEvents()) {
          const grounded =
            event.cause === 0 ? isRoot(event) || event.id <= born : (isGrounded.get(event.cause) ?? false);
          if (!grounded) throw new Error(`without a cause: ${JSON.stringify(event)}`);
          expect(event.cause).toBeLessThan(event.id);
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

  test('every chain ends in an input or in the beginning of the world', async () => {
    const world = swarm();
    world.fault({ kind: 'cable-cut', machine: 'node2' });
    world.advance(world.now + 20 * SECOND);
    world.fault({ kind: 'power-off', machine: 'node5' });
    world.advance(world.now + 30 * SECOND);
    for (const event of world.events()) {
      if (event.cause > 0) expect(event.cause).toBeLessThan(event.id);
      const [root] = await walkCauses(event, async (id) => world.event(id) ?? null);
      expect(root!.cause).toBe(0);
    }
  });
});
