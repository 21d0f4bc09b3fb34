/**
 * A small Node.js program, and the steps that run it. The same steps drive the simulator and a real Node.js.
 *
 * A sample is one text file with sections that begin with `-- NAME --`. Each is a file of the program, which starts from
 * `app.js`, except for `packages`, and `steps`: a line for each call of `curl`, or a signal such as `SIGTERM`.
 *
 * A sample in `outages` has a server of its own at 127.0.0.1:$PORT: the database of its package, or else its `server.js`. It
 * says itself what happens to that server and when, through `outages/outage.cjs`.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Sample {
  name: string;
  /** With `package.json`. */
  files: Record<string, string>;
  /** Names and major versions. */
  packages: Record<string, string>;
  steps: string[];
  isOutage?: boolean;
}

export type ServerAction = 'stop' | 'kill' | 'start' | 'pause' | 'unpause';

export interface Ending {
  exitCode: number;
  stdout: string;
  stderr: string;
}

export interface Running {
  /** Waits until the program has printed `ready`. */
  ready(): Promise<void>;
  /** Runs a command line in which `$APP` is the program's address, and returns its output. */
  shell(command: string): Promise<string>;
  signal(name: string): Promise<void>;
  /** Waits until the program's output passes the test or it has ended, and returns that output. */
  output(isEnough: (stdout: string) => boolean): Promise<string>;
  /** Does this to the program's own server. */
  act(action: ServerAction): Promise<void>;
  ended(): Promise<Ending>;
}

/** What must be the same on both sides. */
export interface Observed {
  answers: string[];
  stdout: string;
  /** The first lines of the errors on stderr. Stack traces differ. */
  errors: string[];
  exitCode: number;
}

const FOLDER = join(import.meta.dirname, 'testdata');

/** The variables that a program gets besides `HOST`, `PORT`, `CLOSED_PORT` and the addresses of the databases. */
export const VARIABLES = { DB_PASSWORD: 'secret', GREETING: 'from the environment' };

function parse(name: string, text: string): Sample {
  const [, ...parts] = text.replaceAll('\r\n', '\n').split(/^-- (\S+) --\n/m);
  const sections = Object.fromEntries(parts.flatMap((part, index) => (index % 2 ? [] : [[part, parts[index + 1]!]])));
  const { packages: listed = '', steps = '', 'package.json': manifest = '{}', ...files } = sections;
  const words = listed.split(/\s+/).filter(Boolean);
  const packages = Object.fromEntries(words.map((word) => [word.split('@')[0]!, word.split('@')[1] ?? 'latest']));
  files['package.json'] = JSON.stringify({ name, ...JSON.parse(manifest), dependencies: packages });
  return { name, files, packages, steps: steps.split('\n').filter(Boolean) };
}

export function readSamples(folder = FOLDER): Sample[] {
  const files = readdirSync(folder).filter((file) => file.endsWith('.txt'));
  return files.map((file) => parse(file.replace('.txt', ''), readFileSync(join(folder, file), 'utf8')));
}

export function readOutages(): Sample[] {
  const folder = join(FOLDER, 'outages');
  const helper = { 'outage.cjs': readFileSync(join(folder, 'outage.cjs'), 'utf8') };
  return readSamples(folder).map((sample) => ({ ...sample, files: { ...sample.files, ...helper }, isOutage: true }));
}

const DATABASES = { redis: 'REDIS', ioredis: 'REDIS', pg: 'PG', mysql2: 'MYSQL' } as const;
export type DatabaseKind = (typeof DATABASES)[keyof typeof DATABASES];

export const databasesOf = ({ packages }: Sample): DatabaseKind[] => [
  ...new Set(Object.entries(DATABASES).flatMap(([name, kind]) => (name in packages ? kind : []))),
];

export const needsDatabase = (sample: Sample): boolean => databasesOf(sample).length > 0;

/** Leaves out what depends on the moment or the machine. */
function comparable(answer: string): string {
  return answer
    .replaceAll('\r', '')
    .replace(/^(Date|Last-Modified|ETag): .*$/gm, (line, name) => (/-[\w+/]{27}"$/.test(line) ? line : name))
    .replace(/<br> &nbsp; &nbsp;at .*<\/pre>/, '</pre>')
    .trimEnd();
}

/** Does to the server what the program asks for, until the program ends. */
async function playOutage(running: Running): Promise<void> {
  for (let count = 0; ; count++) {
    const nextIn = (stdout: string) => stdout.match(/(?<=^server: )\w+(?=\n)/gm)?.[count] as ServerAction | undefined;
    const action = nextIn(await running.output((stdout) => nextIn(stdout) !== undefined));
    if (!action) return;
    await running.act(action);
    await running.signal('SIGUSR2');
  }
}

export async function observe({ steps, isOutage }: Sample, running: Running): Promise<Observed> {
  if (isOutage) await playOutage(running);
  const answers: string[] = [];
  if (steps.length > 0) await running.ready();
  for (const step of steps)
    if (step.startsWith('SIG')) await running.signal(step);
    else answers.push(`${step}\n${comparable(await running.shell(step))}`);
  const { exitCode, stdout, stderr } = await running.ended();
  const errors = stderr.match(/^\w*[eE]rror\b[^:\n]*: .*/gm) ?? [];
  return { answers, stdout, errors: errors.map((line) => line.replace(/ \[\w+\]:/, ':')), exitCode };
}
