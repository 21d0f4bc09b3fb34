import { describe, expect, it } from 'vitest';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { namesInLine, refInLine } from './names-in-line.ts';

const task = (id: string, slot: number, desiredState: string) => ({
  id: id.padEnd(25, 'a'),
  serviceName: 'web',
  slot,
  nodeId: 'n1'.padEnd(25, 'z'),
  desiredState,
});

const snapshot = {
  machines: [
    {
      name: 'node1',
      address: '192.168.99.101',
      containers: [
        { id: 'a1b2c3d4e5f6'.padEnd(64, '0'), name: '/lone', taskId: null },
        { id: 'b1b2c3d4e5f6'.padEnd(64, '0'), name: `/web.1.${'t2'.padEnd(25, 'a')}`, taskId: 't2'.padEnd(25, 'a') },
      ],
    },
    { name: 'node2', address: '192.168.99.102', containers: [] },
  ],
  nodes: [{ id: 'n1'.padEnd(25, 'z'), machine: 'node2' }],
  services: [
    { id: 's1'.padEnd(25, 'y'), name: 'web' },
    { id: 's2'.padEnd(25, 'y'), name: 'nginx' },
  ],
  tasks: [task('t1', 1, 'shutdown'), task('t2', 1, 'running')],
} as unknown as Snapshot;

const t1 = `task:${'t1'.padEnd(25, 'a')}`;
const t2 = `task:${'t2'.padEnd(25, 'a')}`;
const web = `service:${'s1'.padEnd(25, 'y')}`;

it.each<[line: string, ...names: [text: string, target: string][]]>([
  ['docker@node1:~$ docker node inspect node2', ['node2', 'machine:node2']],
  ['docker@node1:~/app$ docker service ps web', ['web', web]],
  [
    't1aaaaaaaaaa    \\_ web.1   nginx:1.26   node1   Shutdown',
    ['t1aaaaaaaaaa', t1],
    ['web.1', t2],
    ['node1', 'machine:node1'],
  ],
  ['n1zzzzzzzzzz *   node1   Ready', ['n1zzzzzzzzzz', 'machine:node2'], ['node1', 'machine:node1']],
  [`web.1.${'t2'.padEnd(25, 'a')}@node2    | hello`, [`web.1.${'t2'.padEnd(25, 'a')}`, t2], ['node2', 'machine:node2']],
  [
    'a1b2c3d4e5f6   redis   lone',
    ['a1b2c3d4e5f6', `container:${'a1b2c3d4e5f6'.padEnd(64, '0')}`],
    ['lone', `container:${'a1b2c3d4e5f6'.padEnd(64, '0')}`],
  ],
  ['tcp://192.168.99.102:2376', ['192.168.99.102', 'machine:node2']],
  ['nginx scaled to 3', ['nginx', `service:${'s2'.padEnd(25, 'y')}`]],
  ['nginx:1.26 and my-web and /web and web-db and webs'],
  ['verify: Service web converged', ['web', web]],
  ['curl http://node2:8080/a?b=1', ['http://node2:8080/a?b=1', 'http://node2:8080/a?b=1']],
  ['open http://localhost:8080', ['http://localhost:8080', 'http://node1:8080']],
  ['see https://docs.docker.com/go/guides/'],
  ['swarmscope: TZ is not simulated', ['swarmscope:', 'differences.html']],
  ['web | swarmscope: this is a stand-in for x', ['web', web], ['swarmscope:', 'images.html#stand-ins']],
  ['docker@node1:~$ echo swarmscope: x'],
  ['web.1.', ['web.1', t2]],
  [''],
])('%s', (line, ...names) => {
  const found = namesInLine(line, snapshot, 'node1').map(({ from, to, target }) => [
    line.slice(from, to),
    Object.values(target)[0],
  ]);
  expect(found).toEqual(names);
});

describe('the object that a line refers to', () => {
  const snapshot = {
    machines: [
      {
        name: 'node1',
        containers: [{ id: 'a1b2c3d4e5f6'.padEnd(64, '0'), name: '/web.1.t2', taskId: 't2aaaaaaaaaaaaaaaaaaaaaaa' }],
      },
      { name: 'node2', containers: [] },
    ],
    nodes: [{ id: 'n1zzzzzzzzzzzzzzzzzzzzzzz', machine: 'node2' }],
    services: [{ id: 's1yyyyyyyyyyyyyyyyyyyyyyy', name: 'web' }],
    tasks: [
      { id: 't1aaaaaaaaaaaaaaaaaaaaaaa', serviceName: 'web', slot: 1, desiredState: 'shutdown' },
      { id: 't2aaaaaaaaaaaaaaaaaaaaaaa', serviceName: 'web', slot: 1, desiredState: 'running' },
    ],
  } as unknown as Snapshot;

  it.each([
    ['t1aaaaaaaaaa    \\_ web.1   nginx:1.26   node1   Shutdown', 'task:t1aaaaaaaaaaaaaaaaaaaaaaa'],
    ['web.1 on node1', 'task:t2aaaaaaaaaaaaaaaaaaaaaaa'],
    ['a1b2c3d4e5f6   nginx:1.26   "/docker-entrypoint"', 'task:t2aaaaaaaaaaaaaaaaaaaaaaa'],
    ['n1zzzzzzzzzz *   x   Ready   Active', 'machine:node2'],
    ['docker node update --availability drain node2', 'machine:node2'],
    ['s1yyyyyyyyyy   web   replicated   6/6', 'service:s1yyyyyyyyyyyyyyyyyyyyyyy'],
    ['ID   HOSTNAME   STATUS', null],
    ['', null],
  ])('%s', (line, ref) => {
    expect(refInLine(line, snapshot)).toBe(ref);
  });
});

it('does not read every container and task again for each word of a screen', () => {
  let reads = 0;
  const counted = <Row extends object>(row: Row): Row =>
    new Proxy(row, {
      get: (target, field) => {
        reads++;
        return Reflect.get(target, field);
      },
    });
  const slots = [...Array(100).keys()];
  const large = {
    machines: [{ name: 'node1', containers: slots.map((slot) => counted({ id: `c${slot}`, name: `/db${slot}` })) }],
    nodes: [],
    services: [],
    tasks: slots.map((slot) => counted(task(`t${slot}-`, slot, 'running'))),
  } as unknown as Snapshot;
  const line = '10.0.0.2 - - "GET /index.html HTTP/1.1" 200 615 "-" "curl/8.5.0"';
  refInLine(line, large);
  reads = 0;
  expect(refInLine(line, large)).toBeNull();
  expect(reads).toBe(0);
});
