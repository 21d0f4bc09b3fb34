import { expect, test } from 'vitest';
import { maskReport, Placeholders } from './masks.ts';
import { type Options, PrivateValues } from './private-values.ts';

const STACK = 'services:\n  auth: { image: acme/auth }\n  shop_db:\n    image: postgres\n    ';

function masked<Value>(value: Value, options?: Options, included: string[] = []): Value {
  const values = new PrivateValues(value, options);
  return values.mask(value, new Placeholders().for(values), new Set(included));
}

/** `«a»` is replaced. */
const written = (text: string): string => text.replace(/[«»]/g, '');
const shown = (text: string): string => text.replace(/«.*?»/gs, '*');
const starred = (text: string): string => text.replace(/placeholder\d+/gi, '*');

test.each([
  ['.env', 'A=otter\n'],
  ['s.yml', `${STACK}ports: ["8080:80"]\n`],
  ['app.json', '{"services":{"mail":{"user":"otter"}}}'],
])('the file %s is absent unless it is included', (path, text) => {
  const work = { files: { [path]: text, 'empty.txt': '' }, entries: [{ path, text }] };
  expect(masked(work)).toEqual({ files: { 'empty.txt': '' }, entries: [] });
  expect(masked(work, {}, [text.trim()])).toEqual(work);
});

test.each([
  ['Hostname', 'web-{{.Task.Slot}}', 'grey heron'],
  ['User', 'me:staff', 'bob:Otter77'],
  ['StopSignal', 'SIGTERM', 'otter77'],
  ['CapabilityAdd', 'CAP_NET_ADMIN', 'CAP_OTTER'],
  ['Source', '/srv/Übung 1', 'pass word!'],
  ['Constraints', 'node.role == manager', 'otter'],
])('%s holds a name only if that fits its grammar', (field, name, other) => {
  expect(masked({ [field]: [name, other] })).toEqual({ [field]: [name, 'placeholder1'] });
});

test('a word before `=` is a name only if it looks like one and has a value', () => {
  const work = (one: string, two: string, three: string) => ({
    Env: [`${one}=`, `${two}=x`, 'PASSWORD='],
    Labels: { [three]: '' },
  });
  expect(masked(work('Zq71c2VjcmV0a2V5', 'PW:Zq70', 'Zq15pass'))).toEqual(
    work('placeholder1', 'placeholder2', 'placeholder3'),
  );
});

test("a config that is included leaves in the API's answer too", () => {
  const configs = [{ Spec: { Name: 'site', Data: btoa('listen 81;') } }];
  const values = new PrivateValues([{ files: { 'a.conf': 'listen 81;' } }, configs]);
  expect(values.rows).toMatchObject([{ kind: 'file', name: 'a.conf' }]);
});

test("an included config loses a withheld file's text, as the file that it was made from does", () => {
  const text = 'password Fuchs(12);';
  const work = (Data: string, files: object) => ({
    files,
    requests: [{ method: 'POST', path: '/configs/create', body: { Data } }],
  });
  const shown = 'password placeholder1;';
  expect(masked(work(btoa(text), { pw: 'Fuchs(12)', 'a.conf': text }), {}, [text])).toEqual(
    work(btoa(shown), { 'a.conf': shown }),
  );
});

test('a typed line leaves as typed if it is included, but never writes a placeholder for a file', () => {
  const typed = (included: string[], ...commands: string[]) =>
    masked(
      {
        Env: ['PW=Fuchs(12)'],
        files: { '.env': 'TOKEN=otter77\n' },
        inputs: commands.map((command, line) => ({ kind: 'note', note: { is: 'typed', line, command } })),
      },
      {},
      included,
    ).inputs.map(({ note }) => starred(note.command));
  const lines = ['grep heron x', "run -e 'PW=Fuchs(12)'", 'echo TOKEN=otter77 > .env'];
  expect(typed([], ...lines)).toEqual(['', '', '']);
  expect(typed(lines, ...lines)).toEqual([lines[0], "run -e 'PW=*'", '']);
  expect(typed([...lines, 'Fuchs(12)', 'TOKEN=otter77'], ...lines)).toEqual(lines);
});

test('keys are a value together, and a silent prompt takes a secret', () => {
  const inputs = [...'otter\r'].map((text) => ({ kind: 'input', id: 1, text }));
  expect(masked({ inputs }).inputs.map(({ text }) => text)).toEqual(['', '', '', '', '', 'placeholder1\r']);
  expect(masked({ stdin: 'mart\nheron\n', silentLines: [1] }).stdin).toBe('placeholder1\nplaceholder2\n');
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

test.each(['k7$Zq64abc1', '*Zq64abc1', '!Zq64abc1'])(
  'a report masks the password %s, which Docker takes for a name',
  (value) => {
    const files = { 's.yml': `${STACK}environment:\n      DB_PASSWORD: ${value}\n` };
    expect(maskReport("no 'Zq64abc1'", { files })).toBe("no '***'");
  },
);

test("a report's sentences and diffs keep a word that is also a value", () => {
  const files = { 's.yml': `${STACK}environment: [ORDER=start-first]\n    command: sh -c "sleep forever"\n` };
  const diff = '@@ -3,1 +3,2 @@\n   shop_db:\n+    deploy: { update_config: { order: start-first } }';
  const report = { text: 'It waits forever, after “forever”.', diff };
  expect(maskReport(report, { files })).toEqual({ text: 'It waits forever, after “***”.', diff });
  const changed =
    '@@ -5,1 +5,1 @@\n-    environment: [ORDER=«start-first»]\n+    environment: [ORDER=«start-first», A=b]';
  expect(maskReport({ diff: written(changed) }, { files }).diff).toBe(changed.replace(/«.*?»/g, '***'));
});

test('a diff loses the comments on the lines that it changes', () => {
  const files = { 's.yml': `${STACK}restart: always # was otter\n` };
  const diff = '@@ -5,1 +5,1 @@\n-    restart: always # was otter\n+    deploy: {} # was otter';
  expect(maskReport({ diff }, { files }).diff).toBe(diff.replaceAll('was otter', '***'));
});

test('equal values get equal placeholders', () => {
  const work = (password: string, other: string) => ({
    Env: [`DB_PASSWORD=${password}`, `B_TOKEN=${other}`],
    Args: [password],
    requests: [{ method: 'POST', path: '/secrets/create', body: { Data: btoa(`${password}\n`) } }],
    marks: [{ at: 1, name: `after ${password}` }],
  });
  expect(masked(work('a/b c+d', 'y'))).toEqual(work('placeholder1', 'placeholder2'));
});

test("withheld text and its URL's password are replaced inside what is included, and a short value is not", () => {
  const file = 'listen 3000; key «purple monkey»; password «Dachs(31)»;';
  const Env = ['URL=postgres://app:Dachs(31)@db/app', 'KEY=purple monkey', 'PORT=3100'];
  const result = masked({ Env, files: { 'a.conf': written(file) } }, {}, [written(file)]);
  expect([...result.Env, result.files['a.conf']].map(starred)).toEqual(['URL=*', 'KEY=*', 'PORT=*', shown(file)]);
});

test('a value leaves for equalling a name only where a real swarm is watched, and a secret never does', () => {
  const work = (host: string, password: string) => ({ Name: 'mart', Env: [`HOST=${host}`], password });
  expect(masked(work('tasks.mart:5432', 'mart'))).toEqual(work('placeholder1', 'placeholder2'));
  expect(masked(work('tasks.mart:5432', 'mart'), { isReal: true })).toEqual(work('tasks.mart:5432', 'placeholder1'));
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
  const corrections = {
    a: { text: 'docker run -e A=otter nginx' },
    b: { kind: 'file', text: 'heron' },
    c: { host: 'node2' },
  };
  expect(masked({ corrections })).toEqual({ corrections: { c: corrections.c } });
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

test('a password of a withheld env file is replaced inside what is included', () => {
  const file = 'redis-server --requirepass «Dachs-31»; login «Otter 77»; title Party';
  const files = {
    '.env': 'TITLE=Party\nURL=redis://:Dachs-31@cache\nADMIN_PASSWORD="Otter 77"\n',
    'a.sh': written(file),
  };
  expect(starred(masked({ files }, {}, [written(file)]).files['a.sh'])).toBe(shown(file));
});
