import { expect, test } from 'vitest';
import { maskReport, Placeholders } from './masks.ts';
import { type Options, PrivateValues } from './private-values.ts';

const STACK = 'services:\n  auth: { image: acme/auth }\n  shop_db:\n    image: postgres\n    ';

function masked<Value>(value: Value, options?: Options, included: string[] = []): Value {
  const values = new PrivateValues(value, options);
  return values.mask(value, new Placeholders().for(values), new Set(included));
}

/** `«a»` is replaced, and `‹a›` goes. */
const written = (text: string): string => text.replace(/[«»‹›]/g, '');
const shown = (text: string): string => text.replace(/«.*?»/gs, '*').replace(/‹.*?›/gs, '');
const starred = (text: string): string => text.replace(/placeholder\d+/gi, '*');

test.each([
  [
    '.env',
    '‹# the old one\n›A=«Fuchs(12)»‹ # mine›\nexport B="«purple monkey»"\nC=«7»\nD=\nE=shop_db:5432\n‹hunter2\n›',
  ],
  ['.env', "‹\ufeff›A='«a b»'\r\nB=«c3po»\r\n"],
  ['.env', 'A=${B}\nC=«x${B}y»\nD=${B:-«otter»}'],
  ['s.yml', 'environment: [COLOR=«mauve», HOST=shop_db, «PASSED», "URL=«postgres://me:${PW}@db»", A=$B]‹ # otter›'],
  ['s.yml', 'environment:‹\n      # otter›\n      PIN: «1234»\n      B: "${B:-«otter»}"\n    ports: ["8080:80"]'],
  ['s.yml', 'command: «redis-server» «--requirepass» «sesam»'],
  ['s.yml', 'healthcheck: { test: [CMD, «mysqlping», «-potter»], interval: 7s }'],
  ['s.yml', 'healthcheck: { test: «mysqladmin ping -potter» }'],
  ['s.yml', 'deploy: { labels: [traefik.a.rule=«Host(`a.b`)»], placement: { constraints: [node.labels.a==otter] } }'],
  ['s.yml', 'logging: { driver: splunk, options: { token: «otter» } }\n    unknown: { name: «heron», pin: «42» }'],
  ['s.yml', '\nvolumes: { v: { driver: local, driver_opts: { o: "«username=me,password=otter»" } } }'],
  ['s.yml', 'ports: []\nx-mine: { user: «heron» }\n'],
  ['s.yml', 'ports: []\n‹---\nservices:\n  b:\n    environment: [A=otter]\n›'],
  ['init.sql', "«INSERT INTO users VALUES ('bob', 'rentier');»\n"],
  ['db.yml', '«password: purple monkey dishwasher»\n'],
  ['broken.yml', '«services:\n  a: [b»\n'],
])('%s: %s', (path, text) => {
  const { files } = masked({ files: { 's.yml': STACK, [path]: (path === 's.yml' ? STACK : '') + written(text) } });
  expect(starred(files[path]!.replace(STACK, ''))).toBe(shown(text));
});

test('a scalar under an extension has the place where it is used', () => {
  const text =
    'x-base: &base { image: nginx, restart: always, environment: { A: «otter» } }\nservices: { a: { <<: *base } }\n';
  expect(starred(masked({ files: { 's.yml': written(text) } }).files['s.yml'])).toBe(shown(text));
});

const typed = (command: string, exit: number): string => {
  const notes = [
    { is: 'typed', line: 1, host: 'node1', command },
    { is: 'ended', line: 1, exit },
  ];
  const { inputs } = masked({
    start: { files: { 'app.yml': '' } },
    inputs: notes.map((note) => ({ kind: 'note', note })),
  });
  return starred(inputs[0]!.note.command!);
};

test.each([
  'for i in 2 3; do echo "«joining node»$i"; ssh node$i docker swarm join --token $TOKEN node1:2377; sleep 2; done',
  'TOKEN=$(docker swarm join-token -q worker)',
  "docker service ps web --format '{{.Node}}' | grep -c «running-now»",
  'echo "«the root password is otter»" && docker service ls',
  'echo «open the otter»; docker service ls | grep -iv «heron» | grep Running | head -20; «badger»',
  'for p in «otter» «heron»; do echo "«student pw» $p: $(docker service ls -q)"; done',
  'for n in otter heron; do ssh node2 "docker service create --name my-$n nginx; echo «badger»"; done',
  'for v in 1.25.4 1.26.1; do docker service update --image nginx:$v web; sleep 0.25; done',
  'for i in {1..20} $(seq 1000) «{otter,heron}»; do [ $i != «badger» ] && docker ps | wc -l; done',
  'cd /opt/mine && docker stack deploy -c app.yml mine',
  "docker service create --replicas 7 -e PIN=«7» '--env=A=«b c»' --constraint node.labels.a==otter alpine «nap» «7»",
  'docker run -dit --name mine --health-cmd "«true otter»" -p 81:80 nginx; docker exec -u me mine «unlock»',
  'docker node update --label-add rack=otter node1; docker login -u «me» -p «ab»',
  'docker run -e PASSWORD= «panther77» «mariadb»',
  'echo -n «grey heron» | base64 | docker secret create pw -; docker secret create b - <<< «otter»',
  'ssh node2 "docker run -e \'A=«b c»\' nginx"',
  'export PW=«otter» PIN=«42»',
  'for i in 1 2; do docker run -d -e "A=«otter$i»" -e B=$i nginx; done',
  "cat > a.conf <<'END'\n«password otter»\nEND",
  "cat > s.yml <<'END'\nservices:\n  a: { image: nginx, environment: [A=«otter»] }‹ # heron›\nEND",
  'echo A=«otter» >> .env; echo «password: otter» | sudo tee app.yml',
  "curl -s -m 2 -u «me»:«ab» -H 'X-Key: «otter»' -d «a=heron» localhost:8080/«a?b=c»",
  "docker ps -f 'name=a #b' # «my password is otter»\ndocker node ls #«heron»",
  "curl -H 'Host: «otter.example»' «heron.example»:81",
  'cat app.yml; cd ..; sleep 15',
  'cd /opt/mine; cat ~/examples/blog/Dockerfile',
  '‹htpasswd -bc users bob otter›',
  '‹htpasswd -nb bob otter | docker secret create users -›',
  '‹export PW=purple monkey dishwasher›',
  '‹echo otter›',
])('the line %s', (line) => expect(typed(written(line), 0)).toBe(shown(line)));

test.each([
  '«otter»',
  '«docker service create --replicas otter nginx»',
  '«docker secrte create otter»',
  'docker node ls',
])('the failed line %s', (line) => expect(typed(written(line), 1)).toBe(shown(line)));

test('keys are a value together, and a silent prompt takes a secret', () => {
  const inputs = [...'otter\r'].map((text) => ({ kind: 'input', id: 1, text }));
  expect(masked({ inputs }).inputs.map(({ text }) => text)).toEqual(['', '', '', '', '', 'placeholder1\r']);
  expect(masked({ Name: 'shop', stdin: 'shop\nshop\n', silentLines: [1] }).stdin).toBe('shop\nplaceholder1\n');
});

const TOKEN = 'Zq8abcdefghijklmnopqrstuvwxyz0123456789';
const LONG = '.'.repeat(295);

test.each([
  [TOKEN.toLowerCase(), '${TOKEN}'],
  [`${TOKEN.slice(9)} is wrong`, '${TOKEN} is wrong'],
  [`${TOKEN.slice(0, 6)}…`, '${TOKEN}…'],
  [`“${LONG}${TOKEN.slice(0, 5)}”`, `“${LONG}\${TOKEN}”`],
  ['auth has an opensesam for sesam', 'auth has an opensesam for ${DB_PASSWORD}'],
  ['3000 tasks have PIN=3000', '3000 tasks have PIN=${PIN}'],
])('a report masks case %#', (text, expected) => {
  const files = { 's.yml': STACK, '.env': `TOKEN=${TOKEN}\nDB_PASSWORD=sesam\nOWNER=auth\nPIN=3000` };
  expect(maskReport(text, { files })).toBe(expected);
});

test.each(['k7$Zq64abc1', '*Zq64abc1'])('a report masks the password %s, which Docker takes for a name', (value) => {
  const files = { 's.yml': `${STACK}environment:\n      DB_PASSWORD: ${value}\n` };
  expect(maskReport("no 'Zq64abc1'", { files })).toBe("no '***'");
});

test("a report's sentences and diffs keep a word that is also a value", () => {
  const files = { 's.yml': `${STACK}environment: [ORDER=start-first]\n    command: sh -c "sleep forever"\n` };
  const diff = '@@ -3,1 +3,2 @@\n   shop_db:\n+    deploy: { update_config: { order: start-first } }';
  const report = { text: 'It waits forever, after “forever”.', diff };
  expect(maskReport(report, { files })).toEqual({ text: 'It waits forever, after “***”.', diff });
  const changed =
    '@@ -5,1 +5,1 @@\n-    environment: [ORDER=«start-first»]\n+    environment: [ORDER=«start-first», A=b]';
  expect(maskReport({ diff: written(changed) }, { files }).diff).toBe(changed.replace(/«.*?»/g, '***'));
});

test('equal values get equal placeholders', () => {
  const work = (password: string, other: string) => ({
    Env: [`DB_PASSWORD=${password}`, `B_TOKEN=${other}`],
    Args: [password],
    files: { 'pw.txt': `${password}\n` },
    requests: [{ method: 'POST', path: '/secrets/create', body: { Data: btoa(`${password}\n`) } }],
    marks: [{ at: 1, name: `after ${password}` }],
  });
  expect(masked(work('a/b c+d', 'y'))).toEqual(work('placeholder1', 'placeholder2'));
});

test("a private value and a URL's password are replaced inside what is included, and a short value is not", () => {
  const [url, file] = [
    'postgres://app:«Dachs(31)»@db/app',
    'listen 3000; key «purple monkey»; to http://me:«a%2Fb»@db/;',
  ];
  const work = { Env: [`URL=${written(url)}`, 'KEY=purple monkey', 'PORT=3000'], files: { 'a.conf': written(file) } };
  const { Env, files } = masked(work, {}, [url, file].map(written));
  expect([...Env, files['a.conf']].map(starred)).toEqual([`URL=${shown(url)}`, 'KEY=*', 'PORT=*', shown(file)]);
});

test('a secret does not leave for equalling a name', () => {
  const work = (password: string) => ({ Name: 'db', Env: ['HOST=db', 'AT=tasks.db:5432'], password });
  expect(masked(work('db'))).toEqual(work('placeholder1'));
});

test('an image that cannot have been pulled is a value, also in the requests that ask for it', () => {
  const work = (word: string, tag: string, digest = '') => [
    { method: 'GET', path: `/distribution/${word}:latest/json` },
    { method: 'POST', path: '/images/create', query: { fromImage: 'redis', tag } },
    { Image: `${word}:latest${digest}`, Args: ['sh'] },
    ['acme/shop:7', 'mine', 'nginx:1.27'].map((Image) => ({ Image })),
  ];
  expect(masked(work('panther77', 'nope', `@sha256:${'a'.repeat(64)}`))).toEqual(work('placeholder1', 'placeholder2'));
});

test("a value of someone else's lesson leaves only as a whole", () => {
  const published = { steps: ['Set the password `Kurs-2031x`.', '```sh\n$ docker run -e "A=two words" nginx\n```'] };
  const Env = ['A=Kurs-2031x', 'B=two words', 'C=Kurs-20', 'D=words'];
  expect(masked({ Env }, { published }).Env).toEqual([...Env.slice(0, 2), 'C=placeholder1', 'D=placeholder2']);
});

test("a sheet's correction is a line or a file", () => {
  const work = (word: string, text: string) => ({
    corrections: { a: { text: `docker run -e A=${word} nginx` }, b: { kind: 'file', text } },
  });
  expect(masked(work('otter', 'password heron'))).toEqual(work('placeholder1', 'placeholder2'));
});

test('work that was shared before gets new placeholders for new values', () => {
  expect(masked({ Env: ['A=otter', 'B=placeholder1'] }).Env).toEqual(['A=placeholder2', 'B=placeholder1']);
});

test('a number in a request is a value, unless the Engine API has a number there', () => {
  const body = (pin: unknown, other: unknown) => ({
    Name: 'web',
    Pin: pin,
    Mine: { codes: [other] },
    Labels: { a: pin },
    Unused: 0,
    Mode: { Replicated: { Replicas: 3 } },
    EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 4711 }] },
  });
  const request = { method: 'POST', path: '/services/create' };
  const { inputs } = masked({
    inputs: [{ kind: 'request', at: 5, request: { ...request, body: body(4711, 83920174) } }],
  });
  expect(inputs).toEqual([
    { kind: 'request', at: 5, request: { ...request, body: body('placeholder1', 'placeholder2') } },
  ]);
});
