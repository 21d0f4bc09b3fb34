/** Reduces a project's folder to the files and variables that its stack uses, so that saved work holds nothing else. */
import { writeDotEnv } from '../../cli/compose/project/dot-env.ts';
import { ignoreRulesOf } from '../../docker/docker-ignore.ts';
import { isCredentialFile } from '../../lib/credential-names.ts';
import { tryParse } from '../../lib/go-template/parse-result.ts';
import { isWithin } from '../../protocol/host-files.ts';
import type { LeftOut } from '../../protocol/import.ts';
import type { StartHost } from '../../protocol/start.ts';
import { nameOf, resolvePath } from '../../shell/os/paths.ts';
import { HOME } from '../../shell/shell.ts';
import { type CodeVariables, variablesForCode } from './code-variables.ts';
import { type Build, prefixOf } from './deploy/builds.ts';
import { isInSource, isLockFile, requiredSources } from './deploy/copied-sources.ts';
import { gitIgnores } from './git-ignore.ts';
import { contentFor, readerOf, usesBySource } from './hosts/supply-binds.ts';
import type { LoadedStack } from './load-stack.ts';
import { type Reader, serverConfiguration } from './placeholder-content.ts';
import type { Project } from './project.ts';
import { type Files, folderOf, keyOf } from './project-files.ts';
import { EXAMPLE_SUFFIXES } from './supply-variables.ts';

const CODE = /\.[cm]?[jt]s$/;
const CONFIGURATION = /\.(conf|cfg|toml|ya?ml|template|sh)$/;

/**
 * Keeps the files that the stack names, bind-mounts or builds from, but no credentials and nothing in `.gitignore`
 * or `.dockerignore`. `keptFiles` come from an earlier import, and always stay.
 */
export function usedFiles(
  project: Project,
  loaded: LoadedStack,
  hosts: readonly StartHost[],
  builds: readonly Build[],
): { files: Files; leftOut: LeftOut } {
  const { keptFiles = new Map<string, string>() } = project;
  const mounts = [...usesBySource(loaded.specs, { hosts })]
    // A monitoring agent mounts `/` for the host's files, and not for the project's.
    .filter(([source]) => source !== '/' && !HOME.startsWith(`${source}/`));
  const { whole, envFiles } = namedFiles(
    project,
    loaded,
    mounts.map(([source]) => source),
  );
  const isIgnored = gitIgnores(project.files);
  const contexts = builds.map((build) => contextOf(build, project.files, isIgnored));
  const files = new Map<string, string>();
  const leftOutTexts = new Map<string, string>();
  const withheld = new Map<string, Reader[]>();
  const names: Omit<LeftOut, 'texts'> = { unused: [], ignored: [], credentials: [], placeholders: [], variables: [] };
  const stackTexts = [
    ...loaded.specs.flatMap(({ TaskTemplate }) => {
      const { Env = [], Command = [], Args = [] } = TaskTemplate.ContainerSpec ?? {};
      return [...Env, ...Command, ...Args];
    }),
    ...[...project.files].flatMap(([key, text]) => (whole.has(key) ? text : [])),
  ];
  const stackValues = new Set(
    stackTexts.flatMap((text) => [text.trim(), text.replace(/^.*?=/, ''), ...text.split(/[\s"'=;]+/)]),
  );
  /** Takes any file, but finds variables only in a `.env` that a build copies along with code that names them. */
  const codeVariables = (key: string, text: string): CodeVariables['values'] => {
    const copying = nameOf(key) === '.env' ? contexts.filter((roleOf) => (roleOf(key) ?? 'ignored') !== 'ignored') : [];
    if (copying.length === 0 || keptFiles.has(key)) return new Map();
    const sources = [...project.files].flatMap(([other, source]) =>
      CODE.test(other) && copying.some((roleOf) => roleOf(other) !== null) ? source : [],
    );
    const { values, replaced } = variablesForCode(text, sources, stackValues);
    names.placeholders.push(
      ...replaced.filter((name) => !loaded.variables.used.has(name)).map((name) => `${key} (${name})`),
    );
    return values;
  };
  for (const [key, text] of project.files) {
    const path = resolvePath(HOME, key);
    const readers = mounts
      .filter(([source]) => isWithin(path, source))
      .flatMap(([source, uses]) =>
        uses.map(readerOf).map(({ service, target }) => ({ service, target: target + path.slice(source.length) })),
      );
    const variables = loaded.variables.files.get(key);
    const forCode = whole.has(key) || envFiles.has(key) ? new Map<string, string>() : codeVariables(key, text);
    if (whole.has(key)) files.set(key, text);
    // Strips the comments from an `env_file`, because they often hold a previous password.
    else if (envFiles.has(key))
      files.set(key, keptFiles.has(key) ? text : text.replace(/^[ \t\ufeff]*#.*\r?\n?/gm, ''));
    else if (variables) {
      // A file of variables, such as `.env`, keeps the user's earlier text, and gains only the variables in use.
      const keptText = keptFiles.get(key) ?? '';
      const keptNames = new Set(keptText.match(/(?<=^[ \t]*(export +)?)[\w.-]+(?= *[=:])/gm));
      const otherVariables = [...variables].filter(([name]) => !keptNames.has(name));
      const unused = otherVariables.filter(([name]) => !loaded.variables.used.has(name));
      const inUse = otherVariables.filter(([name]) => loaded.variables.used.has(name));
      files.set(key, writeDotEnv(new Map([...forCode, ...inUse])) + keptText);
      if (nameOf(key) !== '.env') continue;
      leftOutTexts.set(key, writeDotEnv(unused));
      names.variables.push(...unused.flatMap(([name]) => (forCode.has(name) ? [] : name)));
    } else if (forCode.size > 0) files.set(key, writeDotEnv(forCode));
    else {
      const roles = contexts.flatMap((roleOf) => roleOf(key) ?? []);
      const isUnused = readers.length === 0 && roles.length === 0;
      const isSkipped = isIgnored(key) || (readers.length === 0 && !roles.includes('source'));
      const reason = isUnused
        ? 'unused'
        : isCredentialFile(key, text)
          ? 'credentials'
          : isSkipped && !roles.includes('instructions') && 'ignored';
      if (!reason || keptFiles.has(key)) files.set(key, text);
      else {
        names[reason].push(key);
        leftOutTexts.set(key, text);
        if (readers.length > 0) withheld.set(key, readers);
      }
    }
  }
  // A withheld file gets a placeholder if a server may need it to start.
  const settings = [
    JSON.stringify(loaded.specs),
    ...[...files].flatMap(([key, text]) => (CONFIGURATION.test(key) ? text : [])),
  ];
  const mentionedWords = new Set(settings.flatMap((text) => text.match(/[\w.@+-]+/g) ?? []));
  for (const [key, readers] of withheld) {
    const text = placeholderFor(key, leftOutTexts.get(key)!, readers, mentionedWords);
    if (text === null) continue;
    files.set(key, text);
    names.placeholders.push(key);
  }
  return { files, leftOut: { ...names, texts: Object.fromEntries(leftOutTexts) } };
}

/** Returns a function that says what a file is to a build. It gives null for a file outside the context. */
function contextOf(
  build: Build,
  files: Files,
  isGitIgnored: (key: string) => boolean,
): (key: string) => 'instructions' | 'source' | 'ignored' | null {
  const prefix = prefixOf(build);
  const { ignores, buildFiles } = ignoreRulesOf(build.dockerfile.slice(prefix.length), (path) =>
    files.get(prefix + path),
  );
  // The build would fail without these, although they are not for the repository.
  const needed = requiredSources(build, files).filter((source) =>
    [...files.keys()].every((key) => !isInSource(key, source) || isGitIgnored(key)),
  );
  return (key) => {
    if (key === build.dockerfile) return 'instructions';
    if (!key.startsWith(prefix)) return null;
    const path = key.slice(prefix.length);
    if (buildFiles.includes(path)) return 'instructions';
    // The build reports an invalid pattern. Until it is fixed, any file may be meant.
    const isIgnored = tryParse(() => ignores(path));
    if (!isIgnored.ok || isIgnored.value) return 'ignored';
    return isLockFile(key) || needed.some((source) => isInSource(key, source)) ? 'instructions' : 'source';
  };
}

/** Returns the files that the stack names: `whole` ones are kept as they are, and `envFiles` without comments. */
function namedFiles(
  { stackFiles }: Project,
  { written, suppliedFiles }: LoadedStack,
  sources: readonly string[],
): Record<'whole' | 'envFiles', Set<string>> {
  const keysOf = (paths: readonly string[]): string[] =>
    paths.map((path) => keyOf(resolvePath(folderOf(stackFiles[0]!), path)));
  const objects = [...written.secrets.values(), ...written.configs.values()].map(({ file }) => file);
  const examples = suppliedFiles.flatMap(({ name }) => EXAMPLE_SUFFIXES.map((suffix) => name + suffix));
  return {
    whole: new Set([...stackFiles, ...keysOf([...objects, ...sources]), ...examples]),
    envFiles: new Set(keysOf([...written.services.values()].flatMap((service) => service.env_file ?? []))),
  };
}

/** Returns null unless a server may need the file to start. */
function placeholderFor(
  key: string,
  text: string,
  readers: readonly Reader[],
  mentionedWords: ReadonlySet<string>,
): string | null {
  const pemLabels = text.match(/(?<=^-----BEGIN )[A-Z ]+(?=-----)/gm);
  const isNeeded =
    mentionedWords.has(nameOf(key)) ||
    // HAProxy loads a whole folder of certificates.
    (pemLabels !== null && /\.(pem|crt|key)$/.test(key)) ||
    readers.some((reader) => serverConfiguration(reader) !== null);
  if (!isNeeded) return null;
  return (
    pemLabels?.map((label) => `-----BEGIN ${label}-----\nplaceholder\n-----END ${label}-----\n`).join('') ??
    contentFor(readers)
  );
}
