import { describe, expect, it } from 'vitest';
import { readArguments } from './arguments.ts';

const surroundings = { env: {}, home: '/no/such/home', platform: 'linux' } as const;
const read = (line: string) => readArguments(line.split(' ').filter(Boolean), () => 'made-up', surroundings);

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
    ['--host 0.0.0.0', { host: '0.0.0.0', token: 'made-up' }],
    ['--host 0.0.0.0 --token abc --allow-write', { token: 'abc', allowWrite: true }],
  ])('%j', (line, options) => {
    expect(read(line)).toMatchObject({ ok: true, options });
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
    ['--write', 'unknown argument: --write'],
  ])('refuses %j', (line, message) => {
    const result = read(line);
    expect(result.ok ? '' : result.message).toContain(message);
  });
});
