/**
 * Runs the real docker client in a real terminal against a simulated cluster's Engine API. While the client waits for a
 * response, virtual time advances as far as that needs. While it sleeps, virtual time runs faster than wall time, so
 * that simulated containers finish quickly.
 */
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { createAccessControl } from '../../../node/serve/access-control.ts';
import { createEngineServer } from '../../../node/serve/engine-server.ts';
import type { ApiClient, ApiRequest } from '../../../protocol/api.ts';
import type { World } from '../../../sandbox/simulation/world.ts';
import { WorldDriver } from '../../../sandbox/simulation/world-driver.ts';
import { Screen } from '../../../shell/text/screen.ts';

/** A command's screen output and the requests that it sent. */
export interface CommandResult {
  exit: number;
  screen: string[];
  requests: { host: string; request: ApiRequest }[];
  /** The command's wall time. */
  tookMs: number;
}

/** Virtual seconds per wall second while the client has no request pending. */
const RATE = 10;

/** The client is killed after this long. */
const TIMEOUT_MS = 60_000;

/** The screen has the same size as the replayer's. */
export const COLUMNS = 120;
const ROWS = 50;

/** Returns why the real client cannot be used here, or null if it can. */
export function missingForClient(): string | null {
  const docker = spawnSync('docker', ['--version'], { encoding: 'utf8' });
  if (docker.error) return 'no docker client is installed here';
  if (!docker.stdout.startsWith(`Docker version ${CLIENT_VERSION},`))
    return `the docker client is not version ${CLIENT_VERSION}: ${docker.stdout.trim()}`;
  const script = spawnSync('script', ['--version'], { encoding: 'utf8' });
  return script.error || !script.stdout.includes('util-linux')
    ? 'no `script` of util-linux gives the client a terminal here'
    : null;
}

/** The client version that our command line is compared with. */
const CLIENT_VERSION = '28.2.2';

/** Yields one turn of Node's event loop, so that promises settle and sockets are polled. */
const turn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

/** Yields long enough for the client's processes to run too. */
const pause = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve, 1));

export class RealClient {
  readonly #servers = new Map<string, Server>();
  /** The shell's working directory, which also holds the client's settings. */
  readonly home: string;
  #driver: WorldDriver | null = null;
  /** The number of pending requests. */
  #open = 0;
  #requests: CommandResult['requests'] = [];

  private constructor(files: Readonly<Record<string, string>>) {
    this.home = mkdtempSync(join(tmpdir(), 'both-ways-'));
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.home, path)), { recursive: true });
      writeFileSync(join(this.home, path), text);
    }
  }

  /** Opens an Engine API server for each host. Each command passes the cluster to serve. */
  static async open(hosts: readonly string[], files: Readonly<Record<string, string>>): Promise<RealClient> {
    const client = new RealClient(files);
    for (const host of hosts) {
      const server = createEngineServer({
        client: { stream: (request, onChunk) => client.#stream(host, request, onChunk) },
        access: createAccessControl(null),
      });
      client.#servers.set(host, server);
      await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
    }
    return client;
  }

  close(): void {
    for (const server of this.#servers.values()) {
      server.close();
      server.closeAllConnections();
    }
    rmSync(this.home, { recursive: true });
  }

  /** Runs a command line in a shell on one of the cluster's hosts. */
  async run(world: World, host: string, command: string): Promise<CommandResult> {
    const driver = new WorldDriver(world, { turn });
    this.#driver = driver;
    this.#open = 0;
    this.#requests = [];
    const screen = new Screen(COLUMNS, ROWS);
    const ended = this.#spawn(host, command, (text) => screen.write(text));
    let exit: number | null = null;
    void ended.then((code) => {
      exit = code;
    });
    const startedAt = performance.now();
    let wall = startedAt;
    while (exit === null) {
      const now = performance.now();
      const passed = Math.round((now - wall) * 1000 * RATE);
      wall = now;
      if (this.#open > 0) await driver.advance(world.now + 100_000_000, () => this.#open === 0);
      // A client that is still starting lets no time pass.
      else await driver.advance(world.now + (this.#requests.length > 0 ? passed : 0), undefined, 100_000);
      await pause();
    }
    this.#driver = null;
    return { exit, screen: screen.lines(), requests: this.#requests, tookMs: wall - startedAt };
  }

  #stream(
    host: string,
    request: ApiRequest,
    onChunk: Parameters<ApiClient['stream']>[1],
  ): ReturnType<ApiClient['stream']> {
    if (!this.#driver) throw new Error(`nobody asks now: ${request.method} ${request.path}`);
    this.#requests.push({ host, request });
    this.#open++;
    const stream = this.#driver.client(host).stream(request, onChunk);
    let isOpen = true;
    const answered = (): void => {
      if (isOpen) this.#open--;
      isOpen = false;
    };
    stream.response.then(answered, answered);
    return {
      ...stream,
      cancel: () => {
        answered();
        stream.cancel();
      },
    };
  }

  #spawn(host: string, command: string, onOutput: (text: string) => void): Promise<number> {
    const { port } = this.#servers.get(host)!.address() as AddressInfo;
    const line = `stty cols ${COLUMNS} rows ${ROWS}; exec </dev/null; ${command}`;
    const child = spawn('script', ['--quiet', '--return', '--flush', '--command', line, '/dev/null'], {
      cwd: this.home,
      env: {
        PATH: process.env.PATH,
        SHELL: '/bin/bash',
        TERM: 'xterm-256color',
        HOME: this.home,
        DOCKER_HOST: `tcp://127.0.0.1:${port}`,
        DOCKER_CLI_HINTS: 'false',
      },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const decoder = new TextDecoder();
    child.stdout.on('data', (bytes: Buffer) => onOutput(decoder.decode(bytes, { stream: true })));
    const killTimer = setTimeout(() => child.kill('SIGKILL'), TIMEOUT_MS);
    return new Promise((resolve, reject) => {
      child.on('error', reject);
      child.on('close', (code) => {
        clearTimeout(killTimer);
        resolve(code ?? 137);
      });
    });
  }
}
