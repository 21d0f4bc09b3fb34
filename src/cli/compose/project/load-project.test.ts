/** Tests how Docker Compose loads a directory: file lookup, names, variables and errors. */
import { describe, expect, it } from 'vitest';
import type { FileSystem } from '../../../shell/process.ts';
import { testProcess } from '../../../testing/fixtures/cli/reference-stacks.ts';
import type { ProjectOptions } from './find-files.ts';
import { loadProject } from './load-project.ts';
import { printProject } from './print-project.ts';
import { withoutUnused, withSelected } from './selection.ts';

const folder = '/home/dev/My Shop';

/** Loads these files as a project and returns the output of `docker compose config`, or the error. */
async function config(
  files: Readonly<Record<string, string>>,
  options: Partial<ProjectOptions> & { env?: Record<string, string>; cwd?: string; services?: string[] } = {},
): Promise<string> {
  const texts = new Map(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
  const host: FileSystem = {
    read: (path) => texts.get(path) ?? null,
    write: () => undefined,
    remove: () => false,
    isDirectory: (path) => [...texts.keys()].some((name) => name.startsWith(`${path}/`)),
    makeDirectory: () => undefined,
    list: () => null,
  };
  const { env = {}, cwd = folder, services = [], ...given } = options;
  const api = {
    request: () => Promise.reject(new Error('no daemon')),
    stream: () => {
      throw new Error('no daemon');
    },
  };
  const { process } = testProcess(host, { env: new Map(Object.entries(env)), cwd, api });
  const warnings: string[] = [];
  const wanted = { files: [], name: '', profiles: [], envFiles: [], directory: '', ...given };
  const project = await loadProject(process, wanted, (message) => warnings.push(`warning: ${message}\n`));
  const selected = project.ok ? withSelected(project.value, services) : project;
  return warnings.join('') + (selected.ok ? printProject(withoutUnused(selected.value)) : selected.message);
}

const web = 'services:\n  web:\n    image: nginx\n';

describe('a project', () => {
  it('is named after its directory and has a default network', async () => {
    expect(await config({ 'compose.yaml': web })).toBe(`name: myshop
services:
  web:
    image: nginx
    networks:
      default: null
networks:
  default:
    name: myshop_default
`);
  });

  it.each([
    ['-p', { name: 'a' }, 'a'],
    ['its variable', { env: { COMPOSE_PROJECT_NAME: 'b' } }, 'b'],
    ['the file', {}, 'c'],
  ])('is renamed by %s', async (_by, options, name) => {
    expect(await config({ 'compose.yaml': `name: c\n${web}` }, options)).toMatch(new RegExp(`^name: ${name}\n`));
  });

  it('is found from a subdirectory, with its override file', async () => {
    const files = {
      'docker-compose.yml': `${web}    ports: ["80:80"]\n    environment: {A: 1, B: 2}\n`,
      'compose.override.yaml':
        'services:\n  web:\n    ports: ["81:81"]\n    environment: [B=3]\n    command: sleep 1\n',
    };
    expect(await config(files, { cwd: `${folder}/deep/below` })).toBe(`name: myshop
services:
  web:
    command:
      - sleep
      - "1"
    environment:
      A: "1"
      B: "3"
    image: nginx
    networks:
      default: null
    ports:
      - mode: ingress
        target: 80
        published: "80"
        protocol: tcp
      - mode: ingress
        target: 81
        published: "81"
        protocol: tcp
networks:
  default:
    name: myshop_default
`);
  });

  it("reads .env, but prefers the shell's variables", async () => {
    const files = {
      'compose.yaml':
        'services:\n  web:\n    image: "nginx:${TAG:-${OTHER}}"\n    command: "$ONE ${TWO:+two} ${NONE} $$HOME"\n',
      '.env': '# versions\nexport OTHER="1.27" # newest\nONE=file\nTWO=\'x\'\n',
    };
    const text = await config(files, { env: { ONE: 'shell' } });
    expect(text).toMatch(/^warning: The "NONE" variable is not set\. Defaulting to a blank string\.\n/);
    expect(text).toContain('image: nginx:1.27\n');
    expect(text).toContain('      - shell\n      - two\n      - $$HOME\n');
  });

  it('omits services with a profile until it is enabled or they are named', async () => {
    const files = { 'compose.yaml': `${web}  tools:\n    image: alpine\n    profiles: [debug]\n` };
    expect(await config(files)).not.toContain('tools');
    expect(await config(files, { profiles: ['debug'] })).toContain('tools');
    expect(await config(files, { env: { COMPOSE_PROFILES: 'debug' } })).toContain('tools');
    expect(await config(files, { services: ['tools'] })).not.toContain('nginx');
  });

  it('is printed in the long syntax', async () => {
    const files = {
      'compose.yaml': `${web}    volumes: ["./site:/pages:ro", "data:/data"]\n    extra_hosts: {db: 10.0.0.9}\n    mem_limit: 64m\nvolumes: {data: }\n`,
    };
    expect(await config(files)).toContain(`    extra_hosts:
      - db=10.0.0.9
    image: nginx
    mem_limit: "67108864"
    networks:
      default: null
    volumes:
      - type: bind
        source: /home/dev/My Shop/site
        target: /pages
        read_only: true
        bind:
          create_host_path: true
      - type: volume
        source: data
        target: /data
        volume: {}
`);
  });

  it('can extend a service from another file', async () => {
    const files = {
      'compose.yaml': 'services:\n  web:\n    extends: {file: base.yml, service: web}\n    environment: [B=2]\n',
      'base.yml': `${web}    environment: [A=1]\n`,
    };
    expect(await config(files)).toContain('    environment:\n      A: "1"\n      B: "2"\n    image: nginx\n');
  });
});

describe('a project is rejected', () => {
  it.each([
    ['without a file', {}, 'no configuration file provided: not found'],
    [
      'with a key that there is not',
      { 'compose.yaml': 'services:\n  web:\n    imag: nginx\n' },
      `validating ${folder}/compose.yaml: services.web Additional property imag is not allowed`,
    ],
    [
      'without an image',
      { 'compose.yaml': 'services:\n  web:\n    command: ls\n' },
      'service "web" has neither an image nor a build context specified: invalid compose project',
    ],
    [
      'with a dependency that there is not',
      { 'compose.yaml': `${web}    depends_on: [db]\n` },
      'service "web" depends on undefined service "db": invalid compose project',
    ],
    [
      'with a volume that it does not declare',
      { 'compose.yaml': `${web}    volumes: ["data:/data"]\n` },
      'service "web" refers to undefined volume data: invalid compose project',
    ],
    [
      'with services that wait for each other',
      { 'compose.yaml': `${web}    depends_on: [db]\n  db:\n    image: redis\n    depends_on: [web]\n` },
      'dependency cycle detected: db -> web -> db',
    ],
    [
      'without a variable that it needs',
      { 'compose.yaml': 'services:\n  web:\n    image: ${IMAGE:?say which}\n' },
      'error while interpolating services.web.image: required variable IMAGE is missing a value: say which',
    ],
  ])('%s', async (_why, files, diagnostic) => {
    expect(await config(files)).toBe(diagnostic);
  });

  it('for an unknown service', async () => {
    expect(await config({ 'compose.yaml': web }, { services: ['shop'] })).toBe('no such service: shop');
  });
});

it('An obsolete version is ignored with a warning', async () => {
  expect(await config({ 'compose.yaml': `version: "3.8"\n${web}` })).toMatch(
    /^warning: \/home\/dev\/My Shop\/compose\.yaml: the attribute `version` is obsolete/,
  );
});
