/**
 * Compares short stack files, valid and invalid, with the output of `docker stack config` 28.2.2. They cover YAML
 * errors, every property, objects, variables, env files and merging. Files with nondeterministic output are left out.
 */
import { describe, expect, it } from 'vitest';
import type { FileSystem } from '../../shell/process.ts';
import { testProcess, withoutTimes } from '../../testing/fixtures/cli/reference-stacks.ts';
import { runGroup } from '../docker/root.ts';
import { stackGroup } from '../docker/stack/stack-group.ts';
import files from './testdata/files.cases.json';
import values from './testdata/values.cases.json';
import yaml from './testdata/yaml.cases.json';

interface Case {
  args: string[];
  files?: Record<string, string>;
  env?: Record<string, string>;
  stdin?: string;
  exit: number;
  stdout: string;
  stderr: string;
}

const noDaemon = {
  request: () => Promise.reject(new Error('no daemon is asked')),
  stream: () => {
    throw new Error('no daemon is asked');
  },
};

async function config({ args, files: texts = {}, env = {}, stdin }: Case) {
  const { process, output } = testProcess(filesIn('/w', texts), {
    env: new Map(Object.entries({ HOME: '/home/dev', ...env })),
    cwd: '/w',
    api: noDaemon,
    stdin,
  });
  const exit = await runGroup(process, { command: stackGroup, path: 'docker stack' }, ['config', ...args]);
  return { exit, stdout: output.stdout, stderr: withoutTimes(output.stderr) };
}

function filesIn(folder: string, texts: Readonly<Record<string, string>>): FileSystem {
  const paths = new Map(Object.entries(texts).map(([name, text]) => [`${folder}/${name}`, text]));
  return {
    read: (path) => paths.get(path) ?? null,
    write: () => undefined,
    remove: () => false,
    isDirectory: (path) => [...paths.keys()].some((file) => file.startsWith(`${path}/`)),
    makeDirectory: () => undefined,
    list: () => null,
  };
}

// The type of a JSON module is inferred from its literals, which do not share optional fields.
const groups = { yaml, values, files } as unknown as Record<string, Case[]>;

describe.each(Object.entries(groups))('%s', (_name, cases) => {
  it.each(cases.map((one) => [name(one), one] as const))('%s', async (_text, one) => {
    expect(await config(one)).toEqual({ exit: one.exit, stdout: one.stdout, stderr: one.stderr });
  });
});

function name({ files: texts, stdin, args }: Case): string {
  return JSON.stringify([...Object.values(texts ?? {}), ...(stdin === undefined ? [] : [stdin]), ...args.slice(2)]);
}
