// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readArguments } from './arguments.ts';

const surroundings = { home: '/no/such/home', platform: 'linux' } as const;
const read = (line: string, env = {}) =>
  readArguments(line.split(' ').filter(Boolean), () => 'made-up', { ...surroundings, env });

describe('the arguments of watch', () => {
  it.each([
    [
      '',
      {
        managers: [{ endpoint: { kind: 'unix', path: '/var/run/docker.sock' } }],
        port: 8080,
        host: '127.0.0.1',
        token: null,
        allowWrite: false,
      },
    ],
    ['-H a --docker b,c', { managers: [{ address: 'a' }, { address: 'b' }, { address: 'c' }] }],
    ['--docker=tcp://[::1]:2375', { managers: [{ endpoint: { kind: 'tcp', host: '::1', port: 2375, tls: null } }] }],
    ['--host 0.0.0.0', { host: '0.0.0.0', token: 'made-up', isTokenGenerated: true }],
    ['--host 0.0.0.0 --token abc --allow-write', { token: 'abc', isTokenGenerated: false, allowWrite: true }],
    ['--origin HTTPS://Ops.example:443/', { origins: ['https://ops.example'], token: 'made-up' }],
    ['--origin http://localhost:81 --base-path swarm/', { basePath: '/swarm', token: null }],
    ['--base-path /', { basePath: '' }],
  ])('%j', (line, options) => {
    expect(read(line)).toMatchObject({ ok: true, options });
  });

  it('reads variables, which flags override', () => {
    const env = { SWARMSCOPE_ORIGIN: 'http://a, http://b', SWARMSCOPE_BASE_PATH: '/a', SWARMSCOPE_TOKEN: 'a' };
    expect(read('', env)).toMatchObject({ options: { origins: ['http://a', 'http://b'], basePath: '/a', token: 'a' } });
    expect(read('--origin http://c --base-path /c --token c', env)).toMatchObject({
      options: { origins: ['http://c'], basePath: '/c', token: 'c' },
    });
  });

  it('reads the token from a file, which must not be empty', () => {
    const folder = mkdtempSync(join(tmpdir(), 'token-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const env = { SWARMSCOPE_TOKEN_FILE: join(folder, 'token') };
    writeFileSync(env.SWARMSCOPE_TOKEN_FILE, 'secret\n');
    expect(read('--host 0.0.0.0', env)).toMatchObject({ options: { token: 'secret', isTokenGenerated: false } });
    writeFileSync(env.SWARMSCOPE_TOKEN_FILE, '\n');
    expect(read('', env)).toMatchObject({ ok: false, message: expect.stringContaining('is empty') });
  });

  it.each([
    ['--docker /var/run/docker.sock', 'not an address of a daemon: /var/run/docker.sock'],
    ['--docker tcp://host:99999', 'not an address of a daemon'],
    ['--docker tcp://user:word@host:2375', 'not an address of a daemon'],
    ['--docker tcp://host --tls /no/certs', 'ca.pem: no such file'],
    ['--docker tcp://host -c prod', 'give either --docker or --context, not both'],
    ['--host tcp://host', "give the daemon's address with --docker"],
    ['--port 0', '--port must be 1 to 65535'],
    ['--host example.org', '--host must be an IP address: example.org'],
    ['--token', '--token needs a value'],
    ['--tokn=secret', 'unknown argument: --tokn\n'],
    ['--token a --token-file b', 'not both'],
    ['--token-file /no/token', 'cannot read the token file /no/token: no such file'],
    ['--origin ops.example', 'as in https://ops.example.com'],
    ['--origin https://*.example', 'as in https://ops.example.com'],
    ['--origin https://ops.example/swarm', '--origin https://ops.example --base-path /swarm'],
    ['--base-path /a/../b', 'a base path is written like'],
    ['--base-path /docs', 'clashes'],
    ['--write', 'unknown argument: --write'],
  ])('refuses %j', (line, message) => {
    const result = read(line);
    expect(result.ok ? '' : result.message).toContain(message);
  });
});
