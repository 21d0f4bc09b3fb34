/** Works out which stack an import request means: its files, its name, and the text that describes its swarm. */
import { t } from '@lingui/core/macro';
import { isYaml } from '../../cli/compose/check-text.ts';
import { CallError } from '../../protocol/call-error.ts';
import { type ImportRequest, isOverrideName } from '../../protocol/import.ts';
import { composeText } from '../docker-output/compose-text.ts';
import { readDockerOutput } from '../docker-output/read-docker-output.ts';
import { findStacks } from './find-stacks.ts';
import { commonFolder, type Files, keyOfGiven, readGivenFiles } from './project-files.ts';
import { stackName } from './stack-name.ts';

export const MAX_STACK_FILE = 500_000;

export interface Project {
  files: Files;
  /** Keys of `files`, in the order of `-c`. */
  stackFiles: readonly string[];
  /** The path or address after which the stack is named. */
  source: string;
  /** Docker's output about the swarm, or empty. */
  swarm: string;
  /** Present if the stack file was cut out of pasted text: the number of lines before it. */
  offset?: number;
  /** All stacks that were found among the files, the likeliest first, each as its files in the order of `-c`. */
  candidates: string[][];
  /** The files that were left out because they could not be decoded. */
  undecoded?: readonly string[];
  /** The keys of the files that were not read. */
  unread?: readonly string[];
  /** Present if an import is repeated: the files that it has kept, with the user's edits. */
  keptFiles?: Files;
}

/** Returns null if the request is only text without a Compose file. */
export function readProject(request: ImportRequest): Project | null {
  const { text = '', name } = request;
  const given = readGivenFiles(request.files ?? {});
  const pasted = composeText(text);
  if (!pasted && given.size === 0) return null;
  if (!pasted) return validateProject({ ...fromFiles(given, request), swarm: text.trim() === '' ? '' : text });
  const source = name ?? 'pasted';
  const file = `${stackName(source, 0)}.yml`;
  return validateProject({
    files: new Map([...given, [file, pasted.file]]),
    stackFiles: [file, ...(request.stackFiles ?? []).map(keyOfGiven).filter((key) => key !== file)],
    source,
    swarm: readDockerOutput(pasted.rest).ok ? pasted.rest : '',
    offset: pasted.offset,
    candidates: [],
  });
}

/** Returns the override files that `docker compose` would merge into the stack, but that are not deployed. */
export function unreadOverrides({ candidates, stackFiles }: Project): string[] {
  return candidates
    .flatMap(([base, ...more]) => (base === stackFiles[0] ? more : []))
    .filter((file) => isOverrideName(file) && !stackFiles.includes(file));
}

/** Says why these files are left out, in a note or below a refusal. */
export function notesOnUnread(project: Project): string[] {
  const undecoded = project.undecoded?.join(', ');
  return [
    ...unreadOverrides(project).map(
      (file) => t`${file} is left out, because docker stack deploy reads it only if it is named with -c.`,
    ),
    ...(undecoded
      ? [
          t`These files are left out, because they are not text, or their encoding is not UTF-8 or UTF-16: ${undecoded}.`,
        ]
      : []),
  ];
}

/** Chooses the stack files: those that the request names, else the likeliest stack, else the only YAML file. */
function fromFiles(given: Files, request: ImportRequest): Omit<Project, 'swarm'> {
  const { stackFiles: chosen = [], name, spareFiles, mergesOverride, undecoded } = request;
  const commonPrefix = spareFiles ? '' : commonFolder(given);
  const files = new Map([...given].map(([key, text]) => [key.slice(commonPrefix.length), text]));
  const candidates = findStacks(files);
  // A path may be as the request has it, or as `candidates` has it.
  const keys = chosen.map(keyOfGiven).map((key) => (given.has(key) ? key.slice(commonPrefix.length) : key));
  // A single file is the stack file whatever it holds, so that Docker says what is wrong with it.
  const yaml = [...files.keys()].filter((key) => isYaml(key) || files.size === 1);
  const likeliest = candidates[0]?.filter((key, index) => index === 0 || mergesOverride || !isOverrideName(key));
  const onlyYaml = yaml.length === 1 ? yaml : [];
  const stackFiles = keys.length > 0 ? keys : (likeliest ?? onlyYaml);
  if (stackFiles.length === 0)
    throw new CallError(t`None of the files is a stack file: a YAML file with "services:" at its top level.`);
  // The folder's name does not tell its stacks apart.
  const isOneOfMany = name !== undefined && !isYaml(name) && new Set(candidates.map(([base]) => base)).size > 1;
  const source = isOneOfMany ? `${name}/${stackFiles[0]}` : (name ?? `${commonPrefix}${stackFiles[0]}`);
  return {
    files,
    stackFiles,
    source,
    candidates,
    ...(undecoded && { undecoded }),
    unread: (request.unread ?? [])
      .map(keyOfGiven)
      .flatMap((key) => (key.startsWith(commonPrefix) ? key.slice(commonPrefix.length) : [])),
    ...(spareFiles && { files: withSpares(files, spareFiles), keptFiles: files }),
  };
}

/** Adds the files that an earlier import left out. The unused variables of `.env` come first, so that an edit wins. */
function withSpares(files: Files, spares: Readonly<Record<string, string>>): Files {
  const all = new Map(readGivenFiles(spares));
  for (const [key, text] of files) all.set(key, /(^|\/)\.env$/.test(key) ? (all.get(key) ?? '') + text : text);
  return all;
}

function validateProject(project: Project): Project {
  for (const file of project.stackFiles) {
    const text = project.files.get(file);
    if (text === undefined) throw new CallError(t`The stack file ${file} is not among the files.`);
    if (text.length <= MAX_STACK_FILE) continue;
    throw new CallError(t`The stack file ${file} is longer than ${MAX_STACK_FILE} characters.`);
  }
  return project;
}
