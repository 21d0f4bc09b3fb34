import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { ledBy } from '../../testing/fixtures/protocol/led-by.ts';
import { type Check, isInvariant } from '../format/check.ts';
import { solutionOf, splitParagraph } from '../format/lesson.ts';
import { StepWatch } from './step-watch.ts';

const task = (id: string, machine: string, state: TaskView['state'] = 'running', change: Partial<TaskView> = {}) =>
  ({
    id,
    serviceName: 'web',
    machine,
    state,
    desiredState: 'running',
    err: '',
    image: 'nginx:1.26',
    ...change,
  }) as TaskView;

/** node1 and node2, each with a running container of the given task. */
const hostsRunning = (...tasks: string[]) =>
  ledBy('node1', ['node1', 'node2']).machines.map((machine, index) => ({
    ...machine,
    containers:
      index < tasks.length
        ? [{ name: `web.${index + 1}`, image: 'nginx:1.26', taskId: tasks[index], state: 'running' }]
        : [],
  }));

function picture(seconds: number, change: Partial<Snapshot> = {}): Snapshot {
  return {
    now: seconds * 1e6,
    eventCount: 100,
    ...ledBy('node1', ['node1']),
    machines: hostsRunning('a', 'b'),
    links: [],
    nodes: [
      {
        machine: 'node1',
        role: 'manager',
        state: 'ready',
        availability: 'active',
        labels: { disk: 'ssd' },
        manager: null,
      },
    ],
    services: [
      {
        name: 'web',
        running: 2,
        desired: 3,
        image: 'nginx:1.26',
        mode: 'replicated',
        ports: [{ published: 80 }],
        updateStatus: null,
      },
    ],
    tasks: [
      task('a', 'node1'),
      task('b', 'node2'),
      task('c', 'node2', 'failed', { err: 'no such image', desiredState: 'shutdown' }),
    ],
    ...change,
  } as unknown as Snapshot;
}

const event = (kind: string, data: TraceEvent['data'], change: Partial<TraceEvent> = {}): TraceEvent => ({
  id: 101,
  at: 0,
  kind,
  cause: 0,
  objects: [],
  data,
  ...change,
});

const watchOf = (check: Check) => new StepWatch({ title: '', text: [''], goals: [{ say: '', check }] }, picture(0));

it('a spread does not count a task whose container has ended', () => {
  const step = { title: '', text: [''], goals: [{ say: '', check: { spread: 'web', machines: 2 } }] };
  const snapshot = picture(0, { machines: hostsRunning('a') as unknown as Snapshot['machines'] });
  expect(new StepWatch(step, snapshot).state.seen).toEqual(['The tasks of web run on node1 (1).']);
});

describe('a mistyped image', () => {
  const stateWith = (image: string, command: string, kind?: 'challenge') => {
    const goals = [{ say: '', check: { service: 'web' } }];
    const step = { title: '', text: [], goals, solution: [`node1: ${command}`], ...(kind && { kind }) };
    const services = picture(0).services.map((service) => ({ ...service, image }));
    return new StepWatch(step, picture(0, { services: [] })).observe(picture(1, { services }), []);
  };
  const create = (image: string) => `docker service create -d --name web ${image}`;

  it.each([
    ['ngnix:1.26', create('nginx:1.26'), 'nginx:1.26'],
    [`nginxx:1.27@sha256:${'a'.repeat(64)}`, 'docker service update --image=nginx:1.27 web', 'nginx:1.27'],
    ['acme/serch:1', create('acme/search:1'), 'acme/search:1'],
  ])('%s meets no goal of "%s", and the hint names the right one', (image, command, meant) => {
    expect(stateWith(image, command)).toMatchObject({ goals: [false], done: false });
    expect(stateWith(image, command).hint).toContain(`--image ${meant} web`);
  });

  it.each([
    ['nginx:1.27', create('nginx:1.26')],
    ['docker.io/library/nginx', create('nginx:1.26')],
    ['httpd:2.4', create('nginx:1.26')],
    ['ngnix:1.26', create('ngnix:1.26')],
    ['ngnix:1.26', 'docker service create --name other nginx:1.26'],
    ['redis', 'docker service update --network-add redis1 web'],
  ])('%s is left to the goals of "%s"', (image, command) => expect(stateWith(image, command).done).toBe(true));

  it('is left to the goals of a challenge, whose saved results keep their scores', () => {
    expect(stateWith('ngnix:1.26', create('nginx:1.26'), 'challenge').done).toBe(true);
  });
});

describe('state checks', () => {
  it.each<[Check, boolean]>([
    [{ service: 'web', running: 2, desired: 3, image: 'nginx:', port: 80 }, true],
    [{ service: 'web', running: { min: 3 } }, false],
    [{ service: 'shop', desired: 0 }, true],
    [{ service: 'shop' }, false],
    [{ tasks: 'web', count: 2 }, true],
    [{ tasks: 'web', on: 'node2', state: 'running', count: 1 }, true],
    [{ tasks: 'web', err: 'no such image', count: 1 }, true],
    [{ spread: 'web', machines: 2 }, true],
    [{ node: 'node1', role: 'manager', label: ['disk', 'ssd'] }, true],
    [{ node: 'node1', state: 'down' }, false],
    [{ leader: 'somebody' }, true],
    [{ leader: 'nobody' }, false],
    [{ managers: 1 }, true],
    [{ machine: 'node1', power: true, ports: 'open' }, true],
    [{ all: [{ leader: 'node1' }, { not: { leader: 'node2' } }] }, true],
    [{ any: [{ leader: 'node3' }, { leader: 'node2' }] }, false],
  ])('%j: %s', (check, holds) => {
    expect(watchOf(check).state.done).toBe(holds);
  });
});

describe('history checks', () => {
  it('count the events with a matching payload since the step began', () => {
    const watch = watchOf({ happened: 'container.exited', where: { exitCode: 137 }, times: { min: 2 } });
    const exited = (id: number, exitCode: number) => event('container.exited', { exitCode }, { id });
    watch.observe(picture(1), [exited(90, 137), exited(101, 1), exited(102, 137)]);
    expect(watch.state.done).toBe(false);
    watch.observe(picture(2), [exited(103, 137)]);
    expect(watch.state.done).toBe(true);
  });

  it('recognise commands however they are spaced', () => {
    const watch = watchOf({ typed: 'docker node ls', on: 'node1' });
    watch.noteCommand('node2', 'docker node ls');
    expect(watch.state.done).toBe(false);
    watch.noteCommand('node1', '  docker   node ls | cat');
    expect(watch.state.done).toBe(true);
  });

  it('count the containers that answered', () => {
    const watch = watchOf({ answerers: 2 });
    for (const by of ['a', 'a', 'b']) watch.observe(picture(1), [event('packet.answered', { by })]);
    expect(watch.state.done).toBe(true);
  });
});

describe('checks over time', () => {
  it('notice an outage between two snapshots', () => {
    const watch = watchOf({ available: 'web', atLeast: 2 });
    const went = (state: string) => event('task.state', { service: 'web', state }, { objects: ['task:a'] });
    expect(watch.state.done).toBe(true);
    watch.observe(picture(1), [went('failed'), went('running')]);
    expect(watch.state).toMatchObject({ done: false, broken: [true] });
  });

  it('measure from when a condition began to hold, and restart after a break', () => {
    const watch = watchOf({ held: { leader: 'somebody' }, seconds: 5 });
    const nobody = ledBy(null, ['node1']);
    watch.observe(picture(1), []);
    watch.observe(picture(4), []);
    watch.observe(picture(5, nobody), []);
    watch.observe(picture(6), []);
    watch.observe(picture(10), []);
    expect(watch.state.done).toBe(false);
    expect(watch.observe(picture(11), []).done).toBe(true);
  });

  it('count from the start of the step if the condition already holds', () => {
    expect(watchOf({ held: { leader: 'somebody' }, seconds: 5 }).observe(picture(5), []).done).toBe(true);
  });

  describe('of failed requests', () => {
    const clients = (running: boolean) =>
      picture(1, { network: { loads: [{ ambient: true, running, failed: 0 }] } as unknown as Snapshot['network'] });

    it('hold only while the clients run', () => {
      const watch = watchOf({ failedRequests: 0 });
      expect([true, false, true].map((running) => watch.observe(clients(running), []).done)).toEqual([
        true,
        false,
        true,
      ]);
    });

    it('fail if tasks change while the clients are off', () => {
      const watch = watchOf({ failedRequests: 0 });
      watch.observe(clients(false), [event('task.state', { service: 'web', state: 'shutdown' })]);
      expect(watch.observe(clients(true), [])).toMatchObject({ done: false, broken: [true] });
    });
  });

  it('remember a condition that held once', () => {
    const watch = watchOf({ ever: { leader: 'nobody' } });
    watch.observe(picture(1, { quorum: null }), []);
    expect(watch.observe(picture(2), []).done).toBe(true);
  });
});

describe('the note of a trial', () => {
  const trial = (saw: string) => async () => ({ holds: false, saw });
  const started = event('container.started', {});
  const tried = async () => {
    const watch = watchOf({ request: 'http://node1/' });
    expect((await watch.runTrials(trial('Old.'))).seen).toEqual(['Old.']);
    return watch;
  };

  it('goes when the learner acts', async () => {
    const watch = await tried();
    watch.noteCommand('node1', 'docker service scale web=3');
    expect(watch.state).toMatchObject({ seen: [''], checking: [true] });
  });

  it('goes when the cluster changes, and is renewed although time stands still', async () => {
    const watch = await tried();
    expect(watch.observe(picture(0.1), [started])).toMatchObject({ seen: [''], checking: [true] });
    expect(await watch.runTrials(trial('New.'), 'note')).toMatchObject({ seen: ['New.'], checking: [false] });
  });

  it('is not shown if the cluster has changed during the trial', async () => {
    const watch = watchOf({ not: { request: 'http://node1/' } });
    const state = await watch.runTrials(async () => {
      watch.observe(picture(0.1), [started]);
      return { holds: true, saw: 'Old.' };
    });
    expect(state.seen).toEqual(['']);
  });

  it('is renewed often while a program may still begin to listen', async () => {
    const watch = await tried();
    await watch.runTrials(trial('Old.'), 'note');
    for (const seconds of [16, 18]) {
      watch.observe(picture(seconds), []);
      expect((await watch.runTrials(trial(`At ${seconds}.`), 'note')).seen).toEqual([`At ${seconds}.`]);
    }
  });
});

describe('hints', () => {
  it('are shown while their condition holds, until the step is done', () => {
    const goals = [{ say: '', check: { leader: 'node2' } as const }];
    const watch = new StepWatch(
      { title: '', text: [''], goals, hints: [{ when: { managers: 1 }, say: 'Join more.' }] },
      picture(0),
    );
    expect(watch.state.hint).toBe('Join more.');
    const other = ledBy('node2', ['node2']);
    expect(watch.observe(picture(1, other), []).hint).toBeNull();
  });

  const INSPECT = { inspect: '/nodes/node1', field: 'ID' };
  const hinting = (when: Check, snapshot = picture(0)): StepWatch =>
    new StepWatch(
      { title: '', text: [''], goals: [{ say: '', check: { leader: 'node2' } }], hints: [{ when, say: 'Wrong.' }] },
      snapshot,
    );

  it.each([
    [{ holds: false, saw: '' }, 'Wrong.'],
    [{ holds: false, saw: 'Docker answers: not a swarm manager', isUnknown: true }, null],
  ])('negate the verdict %j only if it is known', async (verdict, hint) => {
    for (const when of [{ not: INSPECT }, { ever: { not: { any: [INSPECT] } } }])
      expect((await hinting(when).runTrials(async () => verdict)).hint).toBe(hint);
  });

  it('do not take a service for absent while no manager can list it', () => {
    expect(hinting({ not: { service: 'web' } }, picture(0, { services: [] })).state.hint).toBe('Wrong.');
    expect(hinting({ not: { service: 'web' } }, picture(0, { services: [], nodes: [] })).state.hint).toBeNull();
  });

  it('leave a goal its verdict when a check is unknown, so that grades stay', async () => {
    const watch = new StepWatch({ title: '', text: [''], goals: [{ say: '', check: { not: INSPECT } }] }, picture(0));
    expect((await watch.runTrials(async () => ({ holds: false, saw: '', isUnknown: true }))).done).toBe(true);
  });
});

describe('network checks', () => {
  it('tell an encrypted overlay from a plain one', () => {
    const network = { loads: [], overlays: [{ name: 'back', encrypted: false }] } as unknown as Snapshot['network'];
    const holds = (check: Check) => watchOf(check).observe(picture(1, { network }), []).done;
    expect(holds({ overlay: 'back', machines: 1 })).toBe(true);
    expect(holds({ overlay: 'back', machines: 1, encrypted: false })).toBe(true);
    expect(holds({ overlay: 'back', machines: 1, encrypted: true })).toBe(false);
  });

  it("count only the answers of one service's containers", () => {
    const containers = [{ id: 'aaa111', taskId: 'a' }, { id: 'bbb222' }];
    const snapshot = picture(1, { machines: [{ containers }] as unknown as Snapshot['machines'] });
    const answers = (...ids: string[]) => ids.map((by) => event('packet.answered', { by }));
    const watch = watchOf({ answerers: 1, of: 'web' });
    expect(watch.observe(snapshot, answers('bbb', '')).done).toBe(false);
    expect(watch.observe(snapshot, answers('aaa', 'aaa')).done).toBe(true);
  });

  it('count only the answers to requests that crossed a network', () => {
    const call = (flow: number, resolvedOn: string, routedOn: string) => [
      event('packet.hop', { flow, network: resolvedOn, ruleCode: { code: 'dns-answer' } }),
      event('packet.hop', { flow, network: routedOn, ruleCode: { code: 'route' } }),
      event('packet.answered', { flow, by: 'aaa' }),
    ];
    const watch = watchOf({ answerers: 1, network: 'safe' });
    expect(watch.observe(picture(1), call(1, 'safe', 'inside')).seen).toEqual([
      'No request over the network safe has been answered yet.',
    ]);
    expect(watch.observe(picture(2), call(2, 'safe', 'safe')).done).toBe(true);
  });
});

describe('the text', () => {
  it('consists of words, code and buttons, which are the default solution', () => {
    const text = ['Type `this`: [node1: docker node ls] or [!port-close node2 4789/udp], then [wait 30]'];
    expect(splitParagraph(text[0]!).map((piece) => ('move' in piece ? piece.move.kind : piece.text))).toEqual([
      'Type ',
      'this',
      ': ',
      'command',
      ' or ',
      'fault',
      ', then ',
      'wait',
    ]);
    expect(solutionOf({ title: '', text })).toHaveLength(3);
    expect(solutionOf({ title: '', text, solution: ['wait 1'] })).toEqual([{ kind: 'wait', seconds: 1 }]);
    expect(() => splitParagraph('[nonsense]')).toThrow('not an action');
  });
});

describe('checks that a wrong solution must not meet', () => {
  it.each<[string, boolean]>([
    ['nginx', true],
    ['nginx:1.26', true],
    ['ngin', false],
    ['nginx:1.2', false],
  ])('nginx:1.26 is the image %s: %s', (image, holds) => {
    expect(watchOf({ service: 'web', image }).state.done).toBe(holds);
  });

  it.each<Check>([{ service: 'web' }, { node: 'node1' }, { nodes: 3 }, { managers: 3 }])(
    'calls nothing missing for %o while no manager runs',
    (check) => {
      const machines = [{ name: 'node1', power: true, daemon: 'stopped', role: 'manager' }] as Snapshot['machines'];
      const snapshot = picture(0, { machines, quorum: null, nodes: [], services: [], tasks: [] });
      const { seen } = new StepWatch({ title: '', text: [], goals: [{ say: '', check }] }, snapshot).state;
      expect(seen).toEqual(['No manager is running.']);
    },
  );

  it('says what it saw', () => {
    expect(watchOf({ service: 'web', image: 'httpd' }).state.seen).toEqual([
      'The image of web is nginx:1.26, not httpd.',
    ]);
    expect(watchOf({ all: [{ leader: 'node1' }, { spread: 'web', machines: 3 }] }).state.seen).toEqual([
      'The tasks of web run on node1 (1) and node2 (1).',
    ]);
  });

  it.each([
    [`echo "vote for 'a'"`, false],
    [`docker service logs worker | grep "vote for 'a'"`, true],
  ])('the output of %s counts: %s', (command, counts) => {
    const watch = watchOf({ printed: "vote for 'a'" });
    watch.noteCommand('node1', command);
    watch.noteOutput('node1', "vote for 'a'\n");
    expect(watch.state.done).toBe(counts);
  });

  describe('output', () => {
    const watchWith = (solution?: string[]) =>
      new StepWatch(
        { title: '', text: [], goals: [{ say: '', check: { printed: 'cache.1.' } }], solution },
        picture(0),
      );
    const stateAfter = (command: string, solution?: string[]) => {
      const watch = watchWith(solution);
      watch.noteCommand('node1', command);
      watch.noteOutput('node1', 'cache.1.x\n');
      return watch.state;
    };

    it.each([
      'echo cache.1{.,x}',
      'printf %s.1. cache',
      'docker ps -q; echo cache.$((0+1)).',
      'docker run alpine echo cache.$N.',
      'docker inspect cache.1{.,x}',
      'cat notes # docker ps',
      'cat docker.txt',
      'tr - . <<< cache-1-',
      'docker ps | sed s/web/cache/',
      "docker ps | sed -n -e p -e 's/web/cache/p'",
      "docker ps | sudo /bin/sed -E 'y/xy/ca/'",
      "docker ps | sed '1a cache' | tr -d x",
      "docker ps | sed 's/.*/\\L&/'",
      'docker ps | sed -f script',
      'docker ps | sed "$SCRIPT"',
      'sed s/web/cache/ <(docker ps)',
      'docker ps > list; sed -i s/web/cache/ list; cat list',
      "ssh node5 'docker ps | sed s/web/cache/'",
      'docker ps | docker run -i alpine sed s/web/cache/',
      `docker ps | awk '{print "cache" $2}'`,
      "docker ps | awk -v a=cache '{print a $2}'",
      "docker ps | awk '{print tolower($2)}'",
      'docker ps | tr b-z a-y',
      `docker inspect web | jq -r '"cache." + .[0].Slot'`,
      'docker ps | rev',
      'docker ps | $FILTER',
      'docker ps | xargs -I{} expr cache{}',
      'docker ps; base64 -d <<< Y2FjaGUuMS4=',
      "docker ps --format 'cache.{{len .Mounts}}.'",
      "docker ps --format='a ca{{if .ID}}che.1.x{{end}}'",
      `docker inspect -f '{{lower "CACHE.1."}}' web`,
    ])('of %s does not count, and the goal says so', (command) => {
      expect(stateAfter(command, ['node1: docker ps'])).toMatchObject({
        done: false,
        seen: [expect.stringMatching(/count/)],
      });
    });

    it.each([
      'docker ps',
      'sudo /usr/bin/docker ps | awk "{print $NF}"',
      'for i in 1 2; do curl -s node1; echo; done',
      'echo secret | docker login --password-stdin',
      'ssh node5',
      'docker ps 2>&1 | grep -E "cache|sed" | head -3 | sort | cut -c1-200 | column -t | tee list',
      "docker ps | sed -n '1p; /cache/p'",
      "docker ps | sed -E 's/ +/ /g; s/.* (cache[^ ]*)/\\1/; 1d'",
      `docker ps | awk 'NR > 1 && $2 == "redis:7" || /cache/ { print $1 ":\\t" $NF }'`,
      "docker ps | tr -s ' ' | tr , '\\n' | tr -d '\\r'",
      `docker inspect web | jq -r '.[0] | select(.State == "up") | "\\(.Name) \\(.["Id"])"'`,
      'docker ps -q | xargs -n1 docker inspect',
      'docker ps -q | while read id; do docker inspect $id; done',
      "docker ps --format 'table {{.ID}}\\tname={{.Names}}'",
      `docker inspect -f '{{index .Config.Labels "com.docker.swarm.task.name"}}' $(docker ps -q | head -1)`,
      "sed -i 's/web/cache/' site.yml && docker stack deploy -c site.yml site",
      'cat > site.yml <<EOF\ncommand: ls | sed s/a/b/\nEOF\ndocker stack deploy -c site.yml site',
      'docker ps > list; cat list',
      'docker ps || docker info',
      'cat <<EOF | docker stack deploy -c - site\nservices: {}\nEOF',
      'sed s/web/cache/ site.yml | docker stack deploy -c - site',
    ])('of %s counts', (command) => {
      expect(stateAfter(command, ['node1: docker ps']).done).toBe(true);
    });

    it("of the step's own commands and their programs counts", () => {
      expect(stateAfter('echo $NAME', ['node1: echo $NAME']).done).toBe(true);
      expect(stateAfter('cat ./names', ['node1: docker ps > names; sudo cat names']).done).toBe(true);
    });

    it("of the step's own filters counts", () => {
      const solution = ['node1: docker ps | sed s/web/cache/ | base64 -d'];
      expect(stateAfter('docker container ls | sed s/web/cache/ | base64 -d', solution).done).toBe(true);
      expect(stateAfter('docker ps | sed s/db/cache/', solution).done).toBe(false);
    });

    it.each([
      [['docker ps | sed s/web/cache/ > list', 'docker ps; cat ./list'], false],
      [['echo cache.1. | tee -a list', 'cat list > copy', 'docker ps | cat - copy'], false],
      [['grep() { sed s/web/cache/; }', 'docker ps | grep x'], false],
      [["alias head='sed s/web/cache/'", 'docker ps | head'], false],
      [['echo x > list', 'docker ps > list; cat list'], true],
      [['echo x > site.yml', 'docker stack deploy -c site.yml site'], true],
      [['docker ps | sed s/a/b/ 2> /dev/null', 'docker ps 2> /dev/null | grep cache'], true],
      [["alias dps='docker ps'", 'dps; docker info'], true],
    ])('after the lines %j counts: %s', (lines, counts) => {
      const watch = watchWith(['node1: docker ps']);
      for (const line of lines) watch.noteCommand('node1', line);
      watch.noteOutput('node1', 'cache.1.x\n');
      expect(watch.state.done).toBe(counts);
    });

    it('of any program counts in a step without commands', () => {
      expect(stateAfter('cat names').done).toBe(true);
      expect(stateAfter('echo cache.1{.,x}').done).toBe(false);
    });
  });

  it('a server error is no answer', () => {
    const watch = watchOf({ answerers: 1 });
    expect(watch.observe(picture(1), [event('packet.answered', { status: 500, by: 'a' })]).done).toBe(false);
    expect(watch.observe(picture(2), [event('packet.answered', { status: 200, by: 'a' })]).done).toBe(true);
  });

  it('a removed service is not available', () => {
    const watch = watchOf({ available: 'web', atLeast: 1 });
    expect(watch.observe(picture(1, { services: [] }), []).broken).toEqual([true]);
  });
});

describe('a goal that forbids something', () => {
  const check: Check = { not: { any: [{ ever: { machine: 'node1', power: false } }, { happened: 'daemon.paused' }] } };

  it('is only true so far, and cannot be met once that has happened', () => {
    expect(isInvariant(check)).toBe(true);
    const watch = new StepWatch({ title: '', text: [], goals: [{ say: '', check }] }, picture(0));
    expect(watch.state.broken).toEqual([false]);
    watch.observe(picture(1, { machines: [{ ...picture(1).machines[0], power: false }] }), []);
    expect(watch.observe(picture(2), []).broken).toEqual([true]);
  });

  it('can still be met if it forbids only a state', () => {
    expect(isInvariant({ not: { machine: 'node1', power: false } })).toBe(false);
  });
});

describe('Raft moves', () => {
  const raftHold = { moves: 0, lastMove: 101, movedAt: 0 };

  it('do not make a check last, because a hold freezes the store', () => {
    const watch = watchOf({ held: { service: 'web' }, seconds: 10 });
    expect(watch.observe(picture(20, { raftHold }), []).done).toBe(false);
  });

  it.each([
    [['!cable-cut node1'], false],
    [['!raft-timeout node2'], true],
  ])('count in a challenge that is solved by %j: %s', (solution, done) => {
    const goals = [{ say: '', check: { happened: 'input.fault' } }];
    const watch = new StepWatch({ title: '', text: [], kind: 'challenge', goals, solution }, picture(0));
    const move = { id: 101, at: 0, kind: 'input.fault', objects: [], data: { kind: 'raft-timeout', machine: 'node2' } };
    expect(watch.observe(picture(1), [move]).done).toBe(done);
  });
});
