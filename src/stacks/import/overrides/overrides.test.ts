import { expect, it } from 'vitest';
import type { ImportRequest } from '../../../protocol/import.ts';
import { PASSWORD } from '../guess-by-name.ts';
import { loadStack } from '../load-stack.ts';
import { readProject } from '../project.ts';

function load(service: object, rest: object = {}, request: ImportRequest = {}) {
  const text = JSON.stringify({ version: '3.8', services: { a: { image: 'acme/app', ...service } }, ...rest });
  const whole = { ...request, files: { 's.yml': text, ...request.files }, stackFiles: ['s.yml'] };
  const { overrides, stack, specs } = loadStack(readProject(whole)!, () => undefined, whole);
  const values = Object.fromEntries(overrides.assumptions.map(({ name, value }) => [name, value]));
  return { values, stack, container: specs[0]!.TaskTemplate.ContainerSpec! };
}

it.each([
  [{ networks: ['edge'] }, { 'networks.edge.external': 'true' }],
  [{ volumes: ['data:/data', '/cache'] }, { 'volumes.data.external': 'true' }],
  [
    { secrets: ['key'], configs: ['site'] },
    { 'secrets.key.external': 'true', 'configs.site.external': 'true' },
  ],
  [
    { image: 'registry.example.com/<user>/{repo}:<tag>' },
    { 'services.a.image': 'registry.example.com/user/repo:latest' },
  ],
  [{ image: 'traefik', command: '--docker --docker.swarmMode' }, { 'services.a.image': 'traefik:1.7' }],
  [{ image: 'traefik:latest', command: '--providers.docker.swarmMode' }, { 'services.a.image': 'traefik:2.11' }],
  [
    { image: 'mysql:8', command: '--default-authentication-plugin=x' },
    { 'services.a.image': 'mysql:8.0', 'services.a.environment.MYSQL_ROOT_PASSWORD': PASSWORD },
  ],
  [{ image: 'postgres:9.6' }, { 'services.a.environment.POSTGRES_HOST_AUTH_METHOD': 'trust' }],
  [{ environment: { TOKEN: '{{ api_token }}' } }, { 'services.a.environment.TOKEN': PASSWORD }],
  [{ hostname: '{{NAME}}-{{.Task.Slot}}' }, { 'services.a.hostname': 'name-{{.Task.Slot}}' }],
  [{ deploy: { restart_policy: { condition: 'always' } } }, { 'services.a.deploy.restart_policy.condition': 'any' }],
])('overrides %j', (service, values) => {
  expect(load(service).values).toEqual(values);
});

it.each([
  { networks: ['default'] },
  { image: 'traefik:v3.1', command: '--docker' },
  { image: 'traefik', command: '--providers.swarm' },
  { image: 'mysql:8.4', command: '--default-authentication-plugin=x', environment: ['MYSQL_ROOT_PASSWORD=a'] },
  { image: 'postgres:16', command: 'pg_dump -h db' },
  { image: 'acme/postgres-exporter' },
  { environment: { A: '{{if eq .Task.Slot "1"}}a{{else}}b{{end}}', B: '{{Node.Hostname}}' } },
  // Docker would drop one of the ports in the merge.
  { image: 'traefik', command: '--docker', ports: ['53:53', '53:53/udp'] },
])('leaves %j as it is', (service) => {
  expect(load(service).values).toEqual({});
});

it('reads the version of Traefik from its configuration file', () => {
  const service = { image: 'traefik', volumes: ['./conf:/etc/traefik'] };
  expect(load(service, {}, { files: { 'conf/traefik.toml': '[docker]\n' } }).container.Image).toBe('traefik:1.7');
});

it('replaces a bridge network, and a secret whose file is empty', () => {
  const rest = { networks: { default: { driver: 'bridge', name: 'own' } }, secrets: { key: { file: 'key' } } };
  const { stack } = load({ secrets: ['key'] }, rest, { files: { key: '' } });
  expect(stack.networks.get('default')).toMatchObject({ driver: 'overlay', name: 'own' });
  expect(stack.secrets.get('key')?.external.external).toBe(true);
});

it('keeps the other variables, and the dollar signs of a value', () => {
  expect(load({ environment: ['A=$$1 {{word}}', 'B=2'] }).container.Env).toEqual(['A=$1 word', 'B=2']);
});

it("gives Docker's error for a typo, for an override that is cleared, and for files that count as written", () => {
  const service = { networks: ['edge'] };
  const error = /^s\.yml:1: service a: undefined network "edge"/;
  const id = 'override:networks.edge.external';
  expect(() => load(service, { networks: { egde: {} } })).toThrow(error);
  expect(() => load(service, {}, { choices: { [id]: '' } })).toThrow(error);
  expect(() => load(service, {}, { asWritten: true })).toThrow(error);
  expect(load(service, {}, { asWritten: true, choices: { [id]: 'true' } }).stack.networks.has('edge')).toBe(true);
});
