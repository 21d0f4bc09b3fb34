import { describe, expect, it } from 'vitest';
import { badStacks, goodStacks, reference } from '../../testing/fixtures/cli/reference-stacks.ts';
import { parsed, unparsable } from '../flags/flag.ts';
import { checkText } from './check-text.ts';
import type { LoadContext } from './load-context.ts';

const context: LoadContext = {
  workingDirectory: '/home/docker',
  lookup: (name) => (name === 'TAG' ? '1.26' : undefined),
  readFile: (path) =>
    path.endsWith('.vars') ? parsed('A=1\n') : unparsable(`open ${path}: no such file or directory`),
  warn: () => {},
};

const shown = (name: string, text: string) =>
  checkText(name, text, context).map(({ line, severity, message }) => `${line} ${severity}: ${message}`);

describe('reports each problem at its line', () => {
  it.each<[what: string, text: string, ...said: string[]]>([
    ['nothing of a good one', 'services:\n  web:\n    image: nginx:1.26\n'],
    ['nothing of an empty one', '\n'],
    [
      'a key that does not exist, at its line',
      'services:\n  web:\n    image: nginx\n    deploy:\n      replicas: 2\n      replica: 3\n',
      '6 error: services.web.deploy Additional property replica is not allowed',
    ],
    [
      'a misspelt behaviour setting',
      'services:\n  web:\n    image: a\n    x-swarmscope:\n      startup: 5s\n      port: 80\n',
      '6 error: services.web.x-swarmscope.port is not a setting; the settings are ports, response, status, startup, memory, cpu, calls, call_every, needs, crash_after, exit_code, unhealthy, unhealthy_after, stand_in, visits, data, exclusive, cluster, accept',
    ],
    [
      'an unquoted placeholder in a response',
      'services:\n  web:\n    image: a\n    x-swarmscope:\n      response: {hostname}\n',
      '5 error: services.web.x-swarmscope.response must be a text of up to 65536 characters, not a mapping (quote a text that contains "{" or ": ")',
    ],
    [
      'a behaviour block outside a service',
      'services:\n  web:\n    image: a\nx-swarmscope:\n  ports: [80]\n',
      '4 warning: "x-swarmscope" has no effect at the top level: put it inside a service, next to its image',
    ],
    ...['x-swarmScope', 'x-swarm-scope', 'x-swarm_scope', 'x-swarmscop', 'x-swramscope', 'x-SWARMSCOPES'].map(
      (key): [string, string, string] => [
        `the near miss ${key}`,
        `services:\n  web:\n    image: a\n    ${key}:\n      ports: [80]\n`,
        `4 warning: services.web.${key} is ignored: did you mean "x-swarmscope"?`,
      ],
    ),
    [
      'a near miss outside a service',
      'services:\n  web:\n    image: a\nx-swarmScope:\n  ports: [80]\n',
      '4 warning: "x-swarmScope" is ignored: did you mean "x-swarmscope" inside a service, next to its image?',
    ],
    [
      'nothing of other extensions, or of an anchor with a similar name',
      'x-swarmscope-a: &a\n  ports: [80]\nservices:\n  web:\n    image: a\n    x-swarm: 1\n    x-swarmscope: *a\n',
    ],
    [
      'a wrong type',
      'services:\n  web:\n    image: nginx\n    ports: 80\n',
      '4 error: services.web.ports must be a list',
    ],
    [
      'an item of a list',
      'services:\n  web:\n    image: nginx\n    dns:\n      - 1.1.1.1\n      - {a: b}\n',
      '6 error: services.web.dns.1 must be a string',
    ],
    [
      'at the top',
      'services:\n  web:\n    image: nginx\nservice:\n  x: 1\n',
      '4 error: (root) Additional property service is not allowed',
    ],
    [
      'a text that is no YAML, at the line that lacks its colon',
      'services:\n  web:\n    image nginx\n    ports:\n      - 80\n',
      '3 error: yaml: line 4: mapping values are not allowed in this context',
    ],
    [
      'a key that comes twice',
      'services:\n  web:\n    image: nginx\n    image: redis\n',
      '4 error: yaml: line 4: mapping key "image" already defined at line 3',
    ],
    [
      'a service without an image, and another with a network that is not there',
      'services:\n  a:\n    environment: [A=1]\n  b:\n    image: nginx\n    networks:\n      - back\n',
      '2 error: invalid image reference for service a: no image specified',
      '7 error: service b: undefined network "back"',
    ],
    [
      'a secret that is not defined',
      'services:\n  a:\n    image: nginx\n    secrets:\n      - key\n',
      '5 error: service a: undefined secret "key"',
    ],
    [
      'a variable in bad form',
      'services:\n  a:\n    image: nginx:$' + '{TAG\n',
      expect.stringMatching(/^3 error: invalid interpolation format for services\.a\.image/) as unknown as string,
    ],
    [
      'what stacks ignore, at each line of it',
      'services:\n  a:\n    image: nginx\n    restart: always\n  b:\n    image: nginx\n    restart: always\n    container_name: b\n',
      '4 warning: Ignoring unsupported options: restart',
      '7 warning: Ignoring unsupported options: restart',
      '8 warning: Ignoring deprecated options: container_name: Setting the container name is not supported.',
    ],
    [
      'a file that is not there',
      'services:\n  a:\n    image: nginx\n    env_file: a.env\n',
      '4 error: open /home/docker/a.env: no such file or directory',
    ],
    ['a version that does not exist', 'version: "4"\nservices: {}\n', '1 error: unsupported Compose file version: 4'],
  ])('%s', (_what, text, ...said) => {
    expect(shown('compose.yaml', text)).toEqual(said);
  });

  it('checks only the syntax of other YAML, and ignores other files', () => {
    expect(shown('values.yaml', 'a: 1\nb:\n  - c\n')).toEqual([]);
    expect(shown('values.yaml', 'a: "1\n')).toHaveLength(1);
    expect(shown('notes.txt', 'a: "1\n')).toEqual([]);
  });
});

describe('stack files recorded with the real client', () => {
  it.each(badStacks.map(({ name }) => name))('%s is rejected with the same message', (name) => {
    const wanted = reference(`${name}.expected.txt`)!.trim();
    const problems = checkText('compose.yml', reference(`${name}.invalid.yml`)!, context);
    const errors = problems.filter(({ severity }) => severity === 'error').map(({ message }) => message);
    const line = Number(/line (\d+)/.exec(wanted)?.[1] ?? 0);
    expect(errors.length).toBeGreaterThan(0);
    expect(
      errors.some((error) => wanted.includes(error.replace(/^yaml: /, '').split('\n')[0]!)),
      wanted,
    ).toBe(true);
    if (line > 0) expect(problems[0]!.line).toBe(line);
  });

  it.each(goodStacks.flatMap(({ files }) => files))('%s is accepted', (file) => {
    const text = reference(file)!;
    const variables = (reference(file.replace(/(\.[ab])?\.yml$/, '.env')) ?? '').split('\n');
    const lookup = (name: string) =>
      variables.find((line) => line.startsWith(`${name}=`))?.slice(name.length + 1) ?? context.lookup(name);
    const errors = checkText(file, text, { ...context, lookup, readFile: () => parsed('A=1\n') }).filter(
      ({ severity, message }) => severity === 'error' && !/required|no image|undefined/.test(message),
    );
    expect(errors).toEqual([]);
  });
});

it.each([
  ['services:\n  web:\n\timage: nginx\n', { mismatch: { line: 3, repair: { is: 'tab' } } }],
  ['services:\n  web:\n    image: nginx\n    replicas: 2\n', { misfit: { form: 'services.NAME.deploy.replicas' } }],
])('says what is wrong with %j, as a deployment does', (text, cause) => {
  expect(checkText('stack.yml', text, context)).toMatchObject([cause]);
});
