/** Runs a sample on the Node.js that runs the tests, with the project's copies of the real packages. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import type { RealServer } from './real-server.ts';
import { type Observed, observe, type Sample, VARIABLES } from './sample-program.ts';

const HANGS_AFTER_MS = 100_000;

/** `variables` has `PORT`. The steps begin once the output matches `ready`. */
export async function onRealNode(
  sample: Sample,
  variables: Record<string, string>,
  ready = /^ready$/m,
  server?: RealServer,
): Promise<Observed> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'swarmscope-node-')));
  for (const [name, text] of Object.entries(sample.files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  mkdirSync(join(folder, 'node_modules'));
  for (const [name, major] of Object.entries(sample.packages)) {
    // An older version is installed under a name such as `express4`.
    const installed = existsSync(resolve('node_modules', name + major)) ? name + major : name;
    symlinkSync(resolve('node_modules', installed), join(folder, 'node_modules', name));
  }
  const env = { ...VARIABLES, ...variables, HOST: '127.0.0.1', TZ: 'UTC', LANG: 'en_US' };
  const child = spawn(process.execPath, ['app.js'], {
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: HANGS_AFTER_MS,
    killSignal: 'SIGKILL',
  });
  const closed = once(child, 'close');
  const output = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const)
    child[stream].setEncoding('utf8').on('data', (text) => {
      output[stream] += text.replaceAll(folder, '/app');
    });
  async function printed(isEnough: (stdout: string) => boolean): Promise<string> {
    while (!isEnough(output.stdout) && child.stdout.readable) await Promise.race([once(child.stdout, 'data'), closed]);
    return output.stdout;
  }
  try {
    return await observe(sample, {
      ready: async () => void (await printed((stdout) => ready.test(stdout))),
      output: printed,
      act: (action) => server!.act(action),
      async shell(command) {
        const env = { PATH: process.env.PATH, APP: `127.0.0.1:${variables.PORT}` };
        return (await promisify(execFile)('sh', ['-c', `${command}; true`], { env })).stdout;
      },
      signal: async (name) => void child.kill(name as NodeJS.Signals),
      async ended() {
        const [code, signal] = await closed;
        return { ...output, exitCode: code ?? 128 + constants.signals[signal as NodeJS.Signals] };
      },
    });
  } finally {
    child.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  }
}
