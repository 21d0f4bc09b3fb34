/** Works out which stack a host's folder holds: its files, its name and its builds. */
import { loadStackFiles } from '../../../cli/compose/load.ts';
import type { SourceFile } from '../../../cli/compose/load-context.ts';
import { parseDotEnv } from '../../../cli/compose/project/dot-env.ts';
import { readYaml } from '../../../cli/compose/read-yaml.ts';
import type { StackFile } from '../../../cli/compose/stack-file.ts';
import type { Lookup } from '../../../cli/compose/substitute.ts';
import { isMapping } from '../../../cli/compose/value.ts';
import { parsed } from '../../../cli/flags/flag.ts';
import { isOverrideName } from '../../../protocol/import.ts';
import { parentOf, resolvePath } from '../../../shell/os/paths.ts';
import { quoted } from '../../recreate/swarm-commands.ts';
import { findStacks } from '../find-stacks.ts';
import { type Files, keyOf } from '../project-files.ts';
import { stackName } from '../stack-name.ts';
import { type Build, buildsOf } from './builds.ts';

/** How a stack is deployed. Files are named as in its folder. */
export interface StackSource {
  name: string;
  /** In the order of `-c`. */
  stackFiles: readonly string[];
  /** A script that exports its variables. */
  variablesFile?: string | undefined;
}

export interface Folder {
  /** Absolute. */
  path: string;
  files: Files;
  /** The file that the user is looking at. It chooses among several stacks. */
  shown: string | null;
  /** The shell's variables. */
  lookup: Lookup;
  /** The stacks that have come from this folder, by an import or a deployment. The first wins. */
  known: readonly StackSource[];
}

export interface FolderStack extends StackSource {
  /** Null if Docker refuses the files. `docker stack deploy` then says why. */
  stack: StackFile | null;
  builds: Build[];
}

/** Names a stack after its file or folder, as an import does. */
export const nameFor = ({ path }: Folder, file: string): string => stackName(keyOf(resolvePath(path, file)), 0);

/** Returns null if the folder has no stack file. */
export function stackIn(folder: Folder): FolderStack | null {
  const source = sourceIn(folder);
  if (!source) return null;
  const base = parentOf(resolvePath(folder.path, source.stackFiles[0]!));
  const stack = load(folder, source, base);
  return { ...source, stack, builds: stack ? buildsOf(stack, folder.path, base) : [] };
}

function sourceIn(folder: Folder): StackSource | undefined {
  const { files, shown } = folder;
  // Like `docker stack deploy`, this merges no override file unasked.
  const found = findStacks(files).map(([first = '', ...more]) => ({
    name: nameFor(folder, first),
    stackFiles: [first, ...more.filter((file) => file === shown || !isOverrideName(file))],
  }));
  const all = [...folder.known.filter(({ stackFiles }) => stackFiles.every((file) => files.has(file))), ...found];
  return all.find(({ stackFiles }) => stackFiles.includes(shown ?? '')) ?? all[0];
}

function load({ path, files, lookup }: Folder, source: StackSource, workingDirectory: string): StackFile | null {
  const sources: SourceFile[] = [];
  for (const name of source.stackFiles) {
    const yaml = readYaml(files.get(name)!);
    if (!yaml.ok || !isMapping(yaml.value)) return null;
    sources.push({ name, config: yaml.value });
  }
  const exported = parseDotEnv(files.get(source.variablesFile ?? '') ?? '', lookup, () => {});
  const texts = new Map([...files].map(([name, text]) => [resolvePath(path, name), text]));
  const stack = loadStackFiles(sources, {
    workingDirectory,
    lookup: (name) => (exported.ok ? exported.value.get(name) : undefined) ?? lookup(name),
    // The deployment itself reports a missing file, and prints the warnings.
    readFile: (file) => parsed(texts.get(file) ?? ''),
    warn: () => {},
  });
  return stack.ok ? stack.value : null;
}

/** The command runs in the folder. `here` is how it names that folder. */
export function stackDeployCommand(
  { name, stackFiles, variablesFile }: StackSource,
  sendsLogin: boolean,
  here = '.',
): string {
  const flags = [...(sendsLogin ? ['--with-registry-auth'] : []), ...stackFiles.flatMap((file) => ['-c', file])];
  const deploy = `docker stack deploy ${[...flags, name].map(quoted).join(' ')}`;
  return variablesFile ? `source ${here}/${variablesFile} && ${deploy}` : deploy;
}
