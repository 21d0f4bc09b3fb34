// @module-tag slow
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readArguments } from './arguments.ts';
import { type ClientOptions, connectDaemon, type DaemonClient, type Manager } from './daemon-client.ts';
import { type Identity, issue } from './testdata/certificates.ts';

type Env = Record<string, string>;

const authority = issue('authority');
const client = issue('client', authority);
const pems = { 'ca.pem': authority.cert, 'cert.pem': client.cert, 'key.pem': client.key };
let home: string;
let cleanups: (() => void)[];

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'watch-'));
  cleanups = [];
});

afterEach(() => {
  for (const cleanup of cleanups) cleanup();
  rmSync(home, { recursive: true });
});

function write(folder: string, files: Record<string, string | undefined>): void {
  for (const [name, text] of Object.entries(files)) {
    const path = join(home, folder, name);
    mkdirSync(dirname(path), { recursive: true });
    if (text !== undefined) writeFileSync(path, text);
  }
}

function writeContext(name: string, docker: object, files = {}, config = '.docker'): void {
  const id = createHash('sha256').update(name).digest('hex');
  write(`${config}/contexts/meta/${id}`, { 'meta.json': JSON.stringify({ Name: name, Endpoints: { docker } }) });
  write(`${config}/contexts/tls/${id}/docker`, files);
}

/** Resolves without connecting. `~` stands for the test's home folder, in the arguments and in an error. */
function resolve(line: string, env: Env = {}, platform: NodeJS.Platform = 'linux'): readonly Manager[] | string {
  const expand = (text: string): string => text.replace(/^~/, home);
  const expanded = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, expand(value)]));
  const read = readArguments(line.split(' ').filter(Boolean).map(expand), () => '', { env: expanded, home, platform });
  return read.ok ? read.options.managers : read.message.replaceAll(home, '~').replaceAll(sep, '/');
}

function connect(line: string, env: Env = {}, options: ClientOptions = {}): DaemonClient {
  const managers = resolve(line, env);
  if (typeof managers === 'string') throw new Error(managers);
  const daemon = connectDaemon(managers[0]!.endpoint, options);
  cleanups.push(daemon.close);
  return daemon;
}

/** Answers with the path. The event stream stays open after one event, and `/silent` never answers. */
async function listen(server: http.Server): Promise<number> {
  server.on('request', ({ url }, response) => {
    response.setHeader('Content-Type', 'application/json');
    if (url === '/events') response.write('{"Type":"node"}\n');
    else if (url !== '/silent') response.end(JSON.stringify({ url }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cleanups.push(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

const listenWithTls = ({ cert, key }: Identity = issue('daemon', authority)): Promise<number> =>
  listen(https.createServer({ cert, key, ca: authority.cert, requestCert: true }));

const firstEvent = (daemon: DaemonClient): Promise<unknown> => new Promise((done) => daemon.events({}, done));

describe('addresses', () => {
  it.each([
    ['tcp://m1', { kind: 'tcp', host: 'm1', port: 2375, tls: null }],
    ['m1:4000', { kind: 'tcp', host: 'm1', port: 4000, tls: null }],
    ['tcp://:4000/api/', { host: 'localhost', port: 4000, basePath: '/api' }],
    ['https://m1', { port: 2376, tls: { verify: true } }],
    ['unix:///run/a,b.sock', { kind: 'unix', path: '/run/a,b.sock' }],
    ['npipe:////./pipe/docker_engine', { path: '\\\\.\\pipe\\docker_engine' }],
    ['ssh://m1', { kind: 'ssh', host: 'm1', user: null, port: null, socket: null }],
    ['ssh://me@[::1]:22/run/d.sock', { host: '::1', user: 'me', port: 22, socket: '/run/d.sock' }],
  ])('%s', (address, endpoint) => {
    expect(resolve(`-H ${address}`)).toMatchObject([{ address, endpoint }]);
  });

  it.each([
    ['ssh://-v', 'cannot begin with a dash'],
    ['ssh://-v@m1', 'cannot begin with a dash'],
    ['ssh://me:word@m1', 'ssh://me:...@m1 (ssh takes a key or an agent, not a password)'],
    ['ssh://m1/a;b', 'not an address of a daemon'],
    ['ssh://', 'the host is missing'],
    ['npipe://docker', 'npipe:////./pipe/NAME'],
    ['fd://3', 'not an address of a daemon'],
    ['tcp://m1,', 'an address is empty'],
  ])('%s is refused', (address, message) => {
    expect(resolve(`-H ${address}`)).toContain(message);
  });
});

describe('the order of settings', () => {
  it.each<[string, Env, string[]]>([
    ['', {}, ['tcp://current']],
    ['', { DOCKER_HOST: '', DOCKER_CONTEXT: 'other' }, ['ssh://other']],
    ['', { DOCKER_HOST: 'tcp://env', DOCKER_CONTEXT: 'other' }, ['tcp://env']],
    ['', { DOCKER_CONTEXT: 'default' }, ['unix:///var/run/docker.sock']],
    ['', { DOCKER_CONFIG: '~/empty' }, ['unix:///var/run/docker.sock']],
    ['', { DOCKER_TLS_VERIFY: '1' }, ['tcp://current']],
    ['--config ~/.docker', { DOCKER_CONFIG: '~/empty' }, ['tcp://current']],
    ['--docker tcp://flag', { DOCKER_HOST: 'tcp://env' }, ['tcp://flag']],
    ['--context other -c current', { DOCKER_HOST: 'tcp://env' }, ['ssh://other', 'tcp://current']],
    ['--context default', { DOCKER_HOST: 'tcp://env' }, ['tcp://env']],
    ['-H unix:///a,ssh://b -H ssh://b', {}, ['unix:///a', 'ssh://b']],
  ])('%j with %j', (line, env, addresses) => {
    write('.docker', { 'config.json': '{"currentContext":"current"}' });
    writeContext('current', { Host: 'tcp://current' });
    writeContext('other', { Host: 'ssh://other' });
    expect(resolve(line, env)).toMatchObject(addresses.map((address) => ({ address })));
  });

  it('the default on Windows is the named pipe', () => {
    expect(resolve('', {}, 'win32')).toMatchObject([{ address: 'npipe:////./pipe/docker_engine' }]);
  });

  it('DOCKER_CERT_PATH alone does not turn TLS on', () => {
    expect(resolve('-H m1', { DOCKER_CERT_PATH: '~/certs' })).toMatchObject([{ endpoint: { tls: null } }]);
  });

  it('TLS does not change the default port, as with the docker client', () => {
    write('.docker', pems);
    expect(resolve('-H tcp://m1 --tlsverify')).toMatchObject([{ endpoint: { port: 2375, tls: { verify: true } } }]);
  });

  it('an error names where the setting came from', () => {
    write('.docker', { 'config.json': '{' });
    expect(resolve('')).toBe('~/.docker/config.json is not a JSON object');
    expect(resolve('-c gone')).toBe('context "gone": not found in ~/.docker (see docker context ls)');
    expect(resolve('', { DOCKER_HOST: 'ftp://m1' })).toMatch(/^DOCKER_HOST: not an address/);
  });
});

describe('TLS', () => {
  it.each<[string, Env]>([
    ['--docker tcp://HOST --tls ~/certs', {}],
    ['-H HOST --tlsverify --tlscacert ~/certs/ca.pem --tlscert ~/certs/cert.pem --tlskey ~/certs/key.pem', {}],
    ['-H tcp://HOST', { DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: '~/certs' }],
    ['-H tcp://HOST', { DOCKER_TLS_VERIFY: '1', DOCKER_CONFIG: '~/certs' }],
    ['-H https://HOST', { DOCKER_CERT_PATH: '~/certs' }],
    ['--context secure', {}],
  ])('shakes hands with %j and %j', async (line, env) => {
    const host = `127.0.0.1:${await listenWithTls()}`;
    write('certs', pems);
    writeContext('secure', { Host: `tcp://${host}` }, pems);
    const daemon = connect(line.replace('HOST', host), env);
    expect([await daemon.get('/info'), await firstEvent(daemon)]).toEqual([{ url: '/info' }, { Type: 'node' }]);
  });

  it.each([
    [{ 'ca.pem': undefined }, 'cannot read the CA certificate ~/certs/ca.pem: no such file'],
    [{ 'cert.pem': undefined }, 'cannot read the client certificate ~/certs/cert.pem: no such file'],
    [{ 'key.pem': undefined }, 'cannot read the client key ~/certs/key.pem: no such file'],
    [{ 'ca.pem': '' }, '~/certs/ca.pem is not a PEM certificate'],
    [{ 'cert.pem': client.key }, '~/certs/cert.pem is not a PEM certificate'],
    [{ 'key.pem': 'text' }, '~/certs/key.pem is not a PEM private key'],
    [{ 'key.pem': authority.key }, '~/certs/key.pem is not the key of ~/certs/cert.pem'],
  ])('a bad file is one line (%#)', (files, message) => {
    write('certs', { ...pems, ...files });
    expect(resolve('-H m1', { DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: '~/certs' })).toBe(message);
  });

  it.each([
    ["the daemon's certificate is not signed by a trusted CA", () => listenWithTls(issue('daemon', issue('other')))],
    ["the daemon's certificate has expired", () => listenWithTls(issue('daemon', authority, { isExpired: true }))],
    ["the daemon's certificate is for another host", () => listenWithTls(issue('d', authority, { ip: '127.0.0.2' }))],
    ['the daemon does not use TLS on this port', () => listen(http.createServer())],
  ])('a failed handshake says: %s', async (message, start) => {
    write('certs', pems);
    await expect(connect(`-H 127.0.0.1:${await start()} --tls ~/certs`).get('/info')).rejects.toThrow(message);
  });

  it('says when the daemon asks for a client certificate', async () => {
    write('.docker', { 'ca.pem': authority.cert });
    const daemon = connect(`-H 127.0.0.1:${await listenWithTls()} --tlsverify`);
    await expect(daemon.get('/info')).rejects.toThrow('the daemon asks for a client certificate');
  });

  it('a context may skip verification', async () => {
    const Host = `tcp://127.0.0.1:${await listenWithTls(issue('daemon', issue('other')))}`;
    writeContext('lax', { Host, SkipTLSVerify: true }, pems);
    expect(await connect('-c lax').get('/info')).toEqual({ url: '/info' });
  });
});

describe('SSH', () => {
  const standIn = fileURLToPath(new URL('./testdata/stand-in-ssh.mjs', import.meta.url));
  const through = (address: string, options: ClientOptions = {}): DaemonClient =>
    connect(`-H ${address}`, {}, { ssh: [process.execPath, standIn, join(home, 'calls')], ...options });

  it('runs dial-stdio once for consecutive requests and a stream, and times that login', async () => {
    const port = await listen(http.createServer());
    const daemon = through(`ssh://me@manager1:${port}/run/d.sock`);
    expect([await daemon.get('/info'), await daemon.get('/nodes')]).toEqual([{ url: '/info' }, { url: '/nodes' }]);
    expect(await firstEvent(daemon)).toEqual({ Type: 'node' });
    const call = `-T -l me -p ${port} -- manager1 docker --host unix:///run/d.sock system dial-stdio`;
    expect(readFileSync(join(home, 'calls'), 'utf8').match(/-T .*/g)).toEqual([call]);
    expect(daemon.loginMs?.()).toBeGreaterThan(0);
  });

  it('closing the client ends ssh', async () => {
    const server = http.createServer();
    const daemon = through(`ssh://manager1:${await listen(server)}`);
    const [[socket]] = await Promise.all([once(server, 'connection'), firstEvent(daemon)]);
    daemon.close();
    await new Promise((done) => socket.on('close', done));
    expect(socket.destroyed).toBe(true);
  });

  it('reports why ssh failed', async () => {
    await expect(through('ssh://stranger@manager1').get('/info')).rejects.toThrow(
      /^ssh: stranger@manager1: Permission denied \(publickey\)$/,
    );
  });

  it('reports a missing ssh', async () => {
    const daemon = through('ssh://manager1', { ssh: [join(home, 'ssh')] });
    await expect(daemon.get('/info')).rejects.toThrow('ssh is not installed');
  });

  it('gives up on a daemon that does not answer', async () => {
    const daemon = through(`ssh://manager1:${await listen(http.createServer())}`, { answerMs: 1 });
    await expect(daemon.get('/silent')).rejects.toThrow('no answer for');
  });
});
