/**
 * A small Node.js program, and the steps that run it. The same steps drive the simulator and a real Node.js.
 *
 * A sample is one text file with sections that begin with `-- NAME --`. Each is a file of the program, which starts from
 * `app.js`, except for `packages`, and `steps`: a line for each call of `curl`, or a signal such as `SIGTERM`.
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
}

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

export function readSamples(): Sample[] {
  return readdirSync(FOLDER).map((file) => parse(file.replace('.txt', ''), readFileSync(join(FOLDER, file), 'utf8')));
}

export const needsDatabase = ({ packages }: Sample): boolean =>
  ['pg', 'mysql2', 'redis', 'ioredis'].some((name) => name in packages);

/** Leaves out what depends on the moment or the machine. */
function comparable(answer: string): string {
  return answer
    .replaceAll('\r', '')
    .replace(/^(Date|Last-Modified|ETag): .*$/gm, (line, name) => (/-[\w+/]{27}"$/.test(line) ? line : name))
    .replace(/<br> &nbsp; &nbsp;at .*<\/pre>/, '</pre>')
    .trimEnd();
}

export async function observe({ steps }: Sample, running: Running): Promise<Observed> {
  const answers: string[] = [];
  if (steps.length > 0) await running.ready();
  for (const step of steps)
    if (step.startsWith('SIG')) await running.signal(step);
    else answers.push(`${step}\n${comparable(await running.shell(step))}`);
  const { exitCode, stdout, stderr } = await running.ended();
  const errors = stderr.match(/^\w*[eE]rror\b[^:\n]*: .*/gm) ?? [];
  return { answers, stdout, errors: errors.map((line) => line.replace(/ \[\w+\]:/, ':')), exitCode };
}
