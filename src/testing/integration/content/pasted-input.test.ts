// @module-tag slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { decodeTextFile } from '../../../course/opening/text-file.ts';
import { createSwarm, type Swarm } from '../../../node/library/index.ts';

const bytesOf = (name) => readFileSync(join(import.meta.dirname, '../../testdata/pasted', name));

async function imported(text) {
  const swarm = await createSwarm({ start: 'blank' });
  const { notes } = await swarm.importSwarm(text);
  await swarm.time.advance(15);
  const { nodes, services, tasks } = await swarm.snapshot();
  return {
    swarm,
    notes: notes.join('\n'),
    nodes: nodes.map(({ machine }) => machine).sort(),
    services: services.map(({ name, running, desired }) => `${name} ${running}/${desired}`).sort(),
    hosts: [...new Set(tasks.map(({ machine }) => machine))],
  };
}

describe('importing pasted text', () => {
  it.each([
    ['paste-prompt-rhel.txt', { nodes: ['elm', 'oak'], notes: '' }],
    ['paste-table-indented.txt', { nodes: ['elm', 'oak'], notes: '' }],
    ['paste-json-lines.txt', { nodes: ['elm', 'oak'], notes: '' }],
    ['paste-network-unlisted.txt', { services: ['till 2/2'], notes: expect.stringContaining('network-nnnn') }],
    [
      'paste-fqdn.txt',
      { services: ['till 2/2'], hosts: ['elm'], notes: expect.stringContaining('elm.corp.test → elm') },
    ],
    ['paste-engine-label.txt', { services: ['till 2/2'], notes: '' }],
    ['paste-service-table.txt', { services: ['till 2/2'], notes: expect.stringContaining('default settings') }],
    ['paste-services-comment.yml', { services: ['pasted_kiosk 1/1'], notes: '' }],
  ])('reads %s', async (name, expected) => {
    expect(await imported(bytesOf(name).toString())).toMatchObject(expected);
  });

  it('names the images that are stand-ins', async () => {
    const { notes } = await imported('services:\n  shop: { image: "school/shop:staging" }\n  web: { image: nginx }\n');
    expect(notes).toMatch(/stand-in.*: school\/shop:staging\.$/);
  });

  it('keeps engine labels when the daemon restarts', async () => {
    const { swarm } = await imported(bytesOf('paste-engine-label.txt').toString());
    await swarm.run('elm', 'sudo systemctl restart docker');
    await swarm.time.advance(20);
    const { nodes } = await swarm.snapshot();
    expect(nodes.map(({ engineLabels }) => engineLabels)).toEqual([{ rack: 'left' }, { rack: 'left' }]);
  });

  const stack = 'version: "3.8"\nservices:\n  web:\n    image: nginx\n    deploy:\n      replicas: 2\n';
  it.each([
    ['a code fence in prose', `My stack:\n\n\`\`\`yaml\n${stack}\`\`\`\nAny ideas?`],
    ['prompts', `[ana@oak ~]$ cat stack.yml\n${stack}[ana@oak ~]$ `],
    ['a here-document', `PS C:\\Users\\ana> cat > stack.yml <<EOF\n${stack}EOF\n`],
    ['indentation and CRLF', stack.replace(/^/gm, '    ').replaceAll('\n', '\r\n')],
    ['a quotation', stack.replace(/^/gm, '> ')],
    ['UTF-16 read as UTF-8', Buffer.from(`\ufeff${stack}`, 'utf16le').toString()],
    ['JSON', '{"services": {"web": {"image": "nginx", "deploy": {"replicas": 2}}}}'],
  ])('finds a Compose file in %s', async (_, text) => {
    expect(await imported(text)).toMatchObject({ services: ['pasted_web 2/2'], notes: '' });
  });

  it('makes up the external objects and files of a stack, and says so', async () => {
    const { services, notes } = await imported(`services:
  web: { image: nginx, networks: [edge], secrets: [key, token], env_file: .env, restart: always }
networks:
  edge: { external: true }
secrets:
  key: { external: true }
  token: { file: ./secrets/token.txt }
`);
    expect(services).toEqual(['pasted_web 1/1']);
    for (const part of ['edge', 'key', 'secrets/token.txt', '.env', 'restart']) expect(notes).toContain(part);
  });

  it.each([
    ['hello', 'describes no node'],
    ['$ cat a.yml\nservices:\n  web:\n    image: nginx\n    user: "a\\q"\n', 'line 5: found unknown escape'],
    ['services:\n  web:\n    imag: nginx\n', 'imag is not allowed'],
    ['[\n {"ID": "a"', 'line 1 is incomplete'],
  ])('keeps the cluster when it rejects %j', async (text, cause) => {
    const swarm = await createSwarm({ start: '1+2' });
    await expect(swarm.importSwarm(text)).rejects.toThrow(cause);
    expect((await swarm.snapshot()).nodes).toHaveLength(3);
  });

  it('names a service that Docker rejects or cannot place', async () => {
    const service = (Name, Constraints) => ({
      Spec: { Name, TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Placement: { Constraints } } },
    });
    const { notes } = await imported(JSON.stringify([service('b@d', []), service('gpu', ['node.labels.gpu==yes'])]));
    expect(notes).toMatch(/No nodes were described.*b@d is left out.*gpu runs in the copy: no suitable node/s);
  });
});

describe("a swarm's own output", () => {
  let original: Swarm;
  const output = async (swarm, command) => (await swarm.run('node1', command)).screen;
  beforeAll(async () => {
    original = await createSwarm({ start: '1+2' });
    for (const command of [
      'docker node update --label-add zone=a node2',
      'docker network create -d overlay back',
      'echo x | docker secret create pw -',
      'docker service create -q --name web --replicas 3 -p 8080-8081:80-81 --network back --secret pw -e "A=b c" -l tier=front --update-delay 5s --limit-memory 512M --constraint node.labels.zone==a --mount source=data,target=/data nginx:1.25',
      'docker service create -q --name agent --mode global alpine sh -c "sleep 9999"',
    ])
      expect((await original.run('node1', command)).exit).toBe(0);
  });

  it.each([
    'docker node ls; docker service ls',
    'docker node ls --format json; docker service ls --format json',
    'docker node ls | tr -s " "; docker service ls | tr -s " "',
  ])('is read from %s', async (command) => {
    const { swarm, nodes, services } = await imported(await output(original, command));
    expect([nodes.length, services]).toEqual([3, ['agent 0/3', 'web 3/3']]);
    expect(await output(swarm, 'docker service ls')).toContain('*:8080-8081->80-81/tcp');
  });

  it('is read from --pretty, and prints the same again', async () => {
    const services = 'docker service inspect --pretty web agent';
    const text = await output(
      original,
      `docker node ls; docker node inspect --pretty $(docker node ls -q); ${services}`,
    );
    const copy = await imported(text);
    expect([copy.nodes.length, copy.services]).toEqual([3, ['agent 3/3', 'web 3/3']]);
    const comparable = (page) => page.replace(/^ID:.*|@sha256:\w+|^ Init:.*\n/gm, '').replace(/\s+/g, ' ');
    expect(comparable(await output(copy.swarm, services))).toBe(comparable(await output(original, services)));
  });
});

it.each(['drop-utf16le.yml', 'drop-utf16be.yml'])('decodes the dropped file %s', (name) => {
  expect(decodeTextFile(bytesOf(name))).toMatch(/^version.*services:/s);
});
