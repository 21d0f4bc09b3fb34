// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLessonFile } from '../format/lesson-formats.ts';
import { MAX_LESSON } from '../format/lesson-schema.ts';
import { BadLesson } from '../format/markdown/mistake.ts';
import { splitCommands } from './commands.ts';
import { filledText, fillIn } from './fill-in.ts';
import { isSheet } from './is-sheet.ts';
import { lessonDraft } from './lesson-draft.ts';
import { readSheet } from './read-sheet.ts';
import type { SheetDocument } from './sheet.ts';
import { setupProblem } from './sheet-scenario.ts';

const PROMPTS = readFileSync('src/testing/testdata/sheets/prompts.md', 'utf8');
const documentOf = (source: string, more: Partial<SheetDocument> = {}): SheetDocument => ({
  source,
  corrections: {},
  values: {},
  ...more,
});
const read = (source: string, more?: Partial<SheetDocument>) => readSheet(documentOf(source, more));
const block = (text: string, info = ''): string => `~~~${info}\n${text}\n~~~\n`;

test.each([
  ['# Lab', true],
  ['---\ntitle: Lab\n---\nText', true],
  ['---\nlayout: post\ndate: 1\nimages: []\n---\nText', true],
  ['---\ntitle: Lab\ncluster: 3\nminuts: 1\n---\nText', false],
  [block('node1: ls', 'do'), false],
  ['---\nswarmscopeTalk: 1\n', false],
  ['\uFEFF{ "broken', false],
])('isSheet(%j) is %s', (text, expected) => expect(isSheet(text)).toBe(expected));

test('no lesson of the course is a sheet', () => {
  const folder = 'src/content/lessons/course/en';
  expect(readdirSync(folder).filter((name) => isSheet(readFileSync(`${folder}/${name}`, 'utf8')))).toEqual([]);
});

test('an empty, binary or overlong text is refused', () => {
  for (const text of [' \n', 'a\0', 'a'.repeat(MAX_LESSON + 1)]) expect(() => read(text)).toThrow(BadLesson);
});

test('line ends, a byte order mark, indentation and front matter change nothing', () => {
  for (const text of [
    `\uFEFF${PROMPTS.replaceAll('\n', '\r\n')}`,
    PROMPTS.replace(/^/gm, '    '),
    `---\nx: [\n---\n${PROMPTS}`,
  ])
    expect(read(text)).toEqual(read(PROMPTS));
});

test.each([
  'a \\\n  b',
  'for a in b\ndo\n  echo done\ndone',
  "cat <<'EOF' >> a\nit's\n\n# b\nEOF",
  'echo "a\nb"',
  "ls # it's",
  'a |\n  b',
  "ping <the host's name>",
])('%j is one command', (command) => {
  expect(splitCommands(`# first\n${command}\n\nls`)).toEqual([command, 'ls']);
});

test.each([
  [block('# docker ps\nCONTAINER ID'), ['node1: docker ps', 'output']],
  [block('[me@db ~]$ docker ps'), ['db: docker ps']],
  [block('docker run \\  # why\n  nginx'), ['node1: docker run \\\n  nginx']],
  [block('docker service ls [OPTIONS]'), ['output']],
  [block('whoami scaled to 5'), ['output']],
  [block('docker ps (on any host)'), ['node1: docker ps # (on any host)']],
  [block('vi /etc/hosts') + block('10.0.0.1 a'), ['node1: vi /etc/hosts', 'output']],
  ['`#` **`docker ps`**\n\n    docker info', ['node1: docker ps', 'node1: docker info']],
  [block('\x1b[32mls\x1b[0m '), ['node1: ls']],
  ['Run `uptime`{{exec}} now.', ['node1: uptime']],
  ['```\nuptime\n```{{exec}}', ['node1: uptime']],
  ['<pre><code>ls &amp;&amp; pwd\x1b</code></pre>', ['node1: ls && pwd']],
  [block('ls', 'sh save-as=a/b.sh'), ['~/a/b.sh']],
  [
    block('services:\n  a:\n    image: b') + block('docker stack deploy -c c.yml d'),
    ['c.yml', 'node1: docker stack deploy -c c.yml d'],
  ],
  [`Add this to c.yml:\n${block('deploy:\n  replicas: 2', 'yaml')}`, ['']],
  [block('ssh me@worker1\ndocker ps\ndocker node ls'), ['output', 'worker1: docker ps', 'manager1: docker node ls']],
  [block('$ docker exec -it a sh\n/ # ls\n/ # exit'), ['output', 'node1: docker exec a ls', 'output']],
  [
    `---\nterms: 2\n---\n${block('docker swarm init', '.term1')}`,
    ['node1: docker swarm init', expect.stringMatching(/^node2: # Added.*\ndocker swarm join/)],
  ],
])('the parts of %j', (source, expected) => {
  expect(
    read(source).parts.map(
      ({ kind, host, text, path }) => ({ command: `${host}: ${text}`, file: path, output: kind })[kind],
    ),
  ).toEqual(expected);
});

test('HTML and links carry no script', () => {
  expect(read('<script>\nalert(1)\n</script>\n\n<a href="javascript:b">a</a><img src=c.png onerror=d>').blocks).toEqual(
    [
      { kind: 'paragraph', text: [{ kind: 'text', text: 'a' }] },
      { kind: 'image', alt: '', address: 'c.png' },
    ],
  );
});

test.each(['[a](/b){:data-term=".term2"}{:data-port="81"}', '[a]({{TRAFFIC_HOST2_81}}/b)'])(
  '%s leads into the cluster',
  (link) => {
    expect(read(link).blocks).toMatchObject([{ text: [{ kind: 'page', url: 'http://<node2-ip>:81/b' }] }]);
  },
);

const setup = { start: 'hosts', hosts: ['a', 'b', 'c'] } as const;

test('hosts are renamed by position, and corrections win', () => {
  const { parts } = read(PROMPTS, { setup, corrections: { '4.1': { host: 'c' } } });
  expect(parts.filter(({ kind }) => kind === 'command').map(({ host }) => host)).toEqual(['a', 'b', 'c', 'c']);
  expect(setupProblem(setup)).toBeNull();
  for (const hosts of [[], ['a', 'a'], ['a b']]) expect(setupProblem({ ...setup, hosts })).not.toBeNull();
});

test.each([
  ['docker swarm join --token SWMTKN-1-abc 172.31.4.10:2377', 'docker swarm join --token W 10.9.0.0:2377'],
  [
    'docker swarm join --advertise-addr <ip> --token <manager token> <ip>:<port>',
    'docker swarm join --advertise-addr 10.9.0.1 --token M 10.9.0.0:2377',
  ],
  ['docker swarm init --advertise-addr <ip|interface>', 'docker swarm init --advertise-addr 10.9.0.1'],
  ['docker swarm join ...', 'docker swarm join --token W 10.9.0.0:2377'],
  ['docker swarm init --advertise-addr your_ip_here', 'docker swarm init --advertise-addr 10.9.0.1'],
  ['docker swarm init --advertise-addr $ip', 'docker swarm init --advertise-addr 10.9.0.1'],
  ['docker node promote worker2.lab.example', 'docker node promote c'],
  ['docker service rm name_of_your_service', null],
  ['http://<worker2-ip>:81/', 'http://10.9.0.2:81/'],
  ['docker node promote Worker2', 'docker node promote c'],
  ['docker pull <user>/a', 'docker pull me/a'],
  ['docker pull <other>/a', null],
  ['docker kill 0123456789ab', null],
  ['docker diff e4f', null],
  ['docker pull $$account$$/a', null],
  ['export http_proxy=http://<proxy ip>:3128', null],
  ['docker stop e4f', null],
  ['docker service scale your_service=2', null],
  ['docker node promote worker2-0123abcd-7', 'docker node promote c'],
  ['ip addr show enp0s3', 'ip addr show eth0'],
  ['curl docker:81', 'curl 10.9.0.0:81'],
  ...[
    'docker service rm db1',
    'docker pull docker:28',
    'echo "<h1>a</h1>" <in >out',
    'docker network create --subnet 10.1.0.0/24 --gateway 10.1.0.1 a',
    'ping 8.8.8.8 # <why>',
    'docker ps --format {{.ID}}',
  ].map((text) => [text, text]),
])('%s is filled in as %s', (text, expected) => {
  const machines = setup.hosts.map((name, index) => ({
    name,
    address: `10.9.0.${index}`,
    power: true,
    role: 'manager' as const,
    containers: [],
  }));
  const snapshot = {
    machines,
    nodes: [],
    services: [],
    tasks: [],
    cluster: { joinTokens: { worker: 'W', manager: 'M' } },
  };
  const pieces = fillIn(text!, {
    sheet: read(PROMPTS, { setup }),
    host: 'b',
    snapshot,
    values: { '<user>': 'me' },
  });
  expect(filledText(pieces)).toBe(expected);
  expect(pieces.map((piece) => (typeof piece === 'string' ? piece : piece.written)).join('')).toBe(text);
});

test.each(['*a ', '[a](', '> ', '- ', '`', '<!--', '# a\nb\n', PROMPTS])(
  'hostile or long text %# makes a valid draft',
  (unit) => {
    const document = documentOf(`x\n\n${unit.repeat(100_000 / unit.length)}`);
    expect(readLessonFile(lessonDraft(readSheet(document), document), '').steps).not.toHaveLength(0);
  },
);

test("a lesson with only a title stays a lesson, unless it has commands and no lesson's name", () => {
  const lesson = '---\ntitle: Notes\n---\n\n## Read\n\nSome text.\n';
  const withCommand = `${lesson}\n    docker node ls\n`;
  expect([isSheet(lesson), isSheet(withCommand), isSheet(withCommand, 'a.lesson.md')]).toEqual([false, true, false]);
});

test('a changed line does not replace its file, and pinned requirements are no command', () => {
  const block = (lead, language, text) => `${lead}:\n\n~~~${language}\n${text}\n~~~\n\n`;
  const app = (version) => block('`app.py`', 'python', `import os\nA = ${version}\nB = 1\nprint(A)`);
  const { parts } = read(
    app(1) + block('In `app.py`', 'python', 'A = 2') + app(3) + block('`requirements.txt`', '', 'flask==3.0.0'),
  );
  expect(parts.map(({ path }) => path)).toEqual(['app.py', '', 'app.py', 'requirements.txt']);
});

test('all hosts that are told to join exist and join, also beside a prompt', () => {
  const { parts } = read(
    '    root@node1:~# docker swarm init\n\nOn node2 and node3:\n\n    docker swarm join --token <t> <ip>:2377\n\nThen:\n\n    docker node promote node2\n',
  );
  expect(parts.filter(({ text }) => text.includes('swarm join')).map(({ host }) => host)).toEqual(['node2', 'node3']);
});

test('a misspelled docker is still a command', () => {
  expect(read('~~~\ndokcer service ls\n~~~').parts).toMatchObject([{ kind: 'command' }]);
});
