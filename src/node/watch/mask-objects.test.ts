import { expect, test } from 'vitest';
import { mask, placeholderFor, showKeys, unmask } from './mask-objects.ts';
import { readService, readTask } from './swarm-rows.ts';

const hidden = (value: string): string => placeholderFor(value, value);
const marked = (json: unknown, replace: (value: string) => string): unknown =>
  JSON.parse(JSON.stringify(json).replace(/«(.*?)»/g, (_, value: string) => replace(value)));
const real = (json: unknown): unknown => marked(json, (value) => value);

const spec = {
  Name: 'db',
  Labels: { 'app.password': '«hunter2»', team: '«red»', 'com.docker.stack.image': 'a/b2c3d' },
  TaskTemplate: {
    ContainerSpec: {
      Image: 'postgres:15',
      Env: [
        'POSTGRES_PASSWORD=«mypass»',
        'HOST=db:5432',
        'URL=«postgres://me:Vq7url@db/x»',
        'AWS_SECRET_ACCESS_KEY=«a=b»',
        'EMPTY_TOKEN=',
      ],
      Args: ['«--api-key»', '«one two»', '«1»'],
      Healthcheck: { Test: ['CMD-SHELL', '«curl -f -u me:pw localhost»'] },
      Mounts: [{ Target: '/d', VolumeOptions: { DriverConfig: { Options: { o: '«username=me,password=cifs»' } } } }],
      Secrets: [{ SecretName: 'db_pw', SecretID: 'abc' }],
      Future: { Name: '«otter»' },
    },
    LogDriver: { Name: 'splunk', Options: { 'splunk-token': '«176fcebf»' } },
    Placement: { Constraints: ['node.labels.zone==eu-west-1a'] },
  },
};

test.each([
  { Spec: spec, PreviousSpec: { Env: ['TOKEN=«older»'] }, UpdateStatus: { Message: 'bad «hunter2»' } },
  { JoinTokens: { Worker: '«SWMTKN-1-x»', Manager: '«SWMTKN-1-y»' } },
  { Spec: { Role: 'worker', Availability: 'active', Labels: { zone: 'eu-west-1a' } }, n: 3, none: null },
  { Action: 'exec_start: «redis-cli -a abc ping»', Actor: { Attributes: { name: 'db.1.a1b2c3', note: '«Vq7label»' } } },
  { HttpProxy: '«http://me:abc@proxy:3128»' },
  { Spec: { ContainerSpec: { Image: '«panther77»:latest', Args: ['«mysql»'] } } },
])('masks object %#', (object) => {
  expect(mask(real(object))).toEqual(marked(object, hidden));
});

test('shows the keys that the operator names, without the private values in them', ({ onTestFinished }) => {
  showKeys(['URL', 'traefik.*']);
  onTestFinished(() => showKeys([]));
  const object = {
    Env: ['URL=postgres://me:«abc»@db/«otter»', 'URL2=«otter»'],
    Labels: { 'traefik.enable': 'true', traefik: '«yes»' },
  };
  expect(mask(real(object))).toEqual(marked(object, hidden));
});

test("masks a config's content", () => {
  const { Data } = mask({ Name: 'site', Data: btoa('hello') }) as { Data: string };
  expect(Buffer.from(Data, 'base64').toString()).toBe(hidden('hello'));
});

test('the rows of a snapshot repeat no value', () => {
  const task = {
    ID: 't',
    Spec: spec.TaskTemplate,
    Status: { State: 'failed', Err: 'mount: password=«cifs»: no «176fcebf»' },
  };
  const rows = JSON.stringify([readTask(real(task), 0), readService(real({ ID: 's', Spec: spec }))]);
  expect(rows).toContain('mount: password=');
  expect(rows).not.toMatch(/cifs|hunter2|176fcebf|Vq7/);
});

test('restores what is sent back', () => {
  expect(unmask(mask(real(spec)), real(spec))).toEqual({ value: real(spec) });
});

test('never puts one value in the place of another', () => {
  const mount = (Target: string, password: string) => ({ Target, Options: { o: `«password=${password}»` } });
  const before = {
    Args: ['«--password»', '«one»', '«--token»', '«two»'],
    Mounts: [mount('/a', 'first'), mount('/b', 'second')],
  };
  const after = { Args: ['«--token»', '«two»', '«--password»', '«one»'], Mounts: [mount('/b', 'second')] };
  expect(unmask(marked(after, hidden), real(before))).toEqual({ value: real(after) });
});

test.each([
  ['has no original', { Env: [] }],
  ['has been changed since it was read', { Env: ['PASSWORD=newer'] }],
  ['was moved to another variable', { Env: ['TOKEN=older'] }],
])('refuses a value that %s', (_, current) => {
  expect(unmask({ Env: [`PASSWORD=${hidden('older')}`] }, current)).toBeNull();
});
