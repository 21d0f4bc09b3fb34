import { describe, expect, it } from 'vitest';
import { completeText } from './complete-text.ts';

/** The labels at `|`. */
function labels(text: string): string[] {
  const at = text.indexOf('|');
  return completeText(text.replace('|', ''), at)?.options.map(({ label }) => label) ?? [];
}

function option(text: string, label: string) {
  const at = text.indexOf('|');
  return completeText(text.replace('|', ''), at)?.options.find((one) => one.label === label);
}

const stack = `services:
  web:
    image: nginx
    |
  db:
    image: postgres
networks:
  front:
  back:
    driver: overlay
secrets:
  key:
    file: ./key
`;

const at = (line: string) => stack.replace('    |', `    ${line}`);

describe('keys', () => {
  it('offers the missing sections at the top level', () => {
    expect(labels('|')).toEqual(['configs', 'networks', 'secrets', 'services', 'version', 'volumes']);
    expect(labels('services:\n  web:\n    image: a\nnet|')).toEqual([
      'configs',
      'networks',
      'secrets',
      'version',
      'volumes',
    ]);
  });

  it('offers the keys that a service does not have yet', () => {
    const keys = labels(stack);
    expect(keys).toContain('deploy');
    expect(keys).toContain('healthcheck');
    expect(keys).not.toContain('image');
    expect(keys).not.toContain('services');
  });

  it('offers none where a name is expected', () => {
    expect(labels('services:\n  |')).toEqual([]);
  });

  it.each<[line: string, ...wanted: string[]]>([
    [
      'deploy:\n      |',
      'mode',
      'placement',
      'replicas',
      'resources',
      'restart_policy',
      'rollback_config',
      'update_config',
    ],
    ['deploy:\n      replicas: 2\n      resources:\n        limits:\n          |', 'cpus', 'memory', 'pids'],
    ['deploy:\n      update_config:\n        par|', 'delay', 'failure_action', 'monitor', 'order', 'parallelism'],
    ['healthcheck:\n      test: curl localhost\n      |', 'interval', 'retries', 'start_period', 'timeout'],
    ['ports:\n      - target: 80\n        |', 'mode', 'protocol', 'published'],
    ['ports:\n      - |', 'mode', 'protocol', 'published', 'target'],
    ['deploy:\n      placement:\n        preferences:\n          - sp|', 'spread'],
  ])('%s', (line, ...wanted) => {
    expect(labels(at(line))).toEqual(expect.arrayContaining(wanted));
  });

  it("offers only the keys of the file's version", () => {
    const text = (version: string) => `version: "${version}"\nservices:\n  a:\n    image: b\n    deploy:\n      |`;
    expect(labels(text('3.0'))).not.toContain('rollback_config');
    expect(labels(text('3.8'))).toContain('rollback_config');
  });

  it('describe their type and insert a colon and a new line', () => {
    expect(option(stack, 'deploy')).toEqual({ label: 'deploy', detail: 'mapping', insert: 'deploy:\n      ' });
    expect(option(stack, 'ports')).toEqual({ label: 'ports', detail: 'list', insert: 'ports:\n      - ' });
    expect(option(stack, 'user')).toEqual({ label: 'user', detail: 'string', insert: 'user: ' });
    expect(option(stack, 'stop_grace_period')?.detail).toBe('duration');
  });
});

describe('values', () => {
  it.each<[line: string, ...wanted: string[]]>([
    ['deploy:\n      mode: |', 'replicated', 'global', 'replicated-job', 'global-job'],
    ['deploy:\n      update_config:\n        order: st|', 'stop-first', 'start-first'],
    ['deploy:\n      restart_policy:\n        condition: |', 'any', 'on-failure', 'none'],
    ['networks:\n      - |', 'front', 'back'],
    ['secrets:\n      - k|', 'key'],
    ['secrets:\n      - source: |', 'key'],
    ['depends_on:\n      - |', 'db'],
    ['read_only: |', 'true', 'false'],
    ['ports:\n      - target: 80\n        mode: |', 'ingress', 'host'],
    ['image: |'],
  ])('%s', (line, ...wanted) => {
    const found = labels(at(line));
    expect(wanted.length === 0 ? found : found.slice(0, wanted.length)).toEqual(wanted);
  });

  it('replace the typed prefix', () => {
    const text = 'services:\n  a:\n    deploy:\n      mode: glo';
    expect(completeText(text, text.length)?.from).toBe(text.length - 3);
  });
});

it('offers the behaviour block and its settings', () => {
  expect(labels(at('x-|'))).toContain('x-swarmscope');
  expect(labels(at('x-swarmscope:\n      |'))).toEqual(expect.arrayContaining(['calls', 'crash_after', 'ports']));
});
