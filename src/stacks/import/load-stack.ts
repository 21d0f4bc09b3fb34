/**
 * Loads a project's stack as `docker stack deploy` will. Makes up the variables and files that it lacks, and overrides
 * the settings with which it would not start.
 */

import { t } from '@lingui/core/macro';
import { convertService } from '../../cli/compose/convert-service.ts';
import { loadStackFiles } from '../../cli/compose/load.ts';
import type { LoadContext, SourceFile } from '../../cli/compose/load-context.ts';
import { forbiddenProperties } from '../../cli/compose/property-notes.ts';
import { readYaml, secondDocumentAt } from '../../cli/compose/read-yaml.ts';
import type { StackFile } from '../../cli/compose/stack-file.ts';
import type { Lookup } from '../../cli/compose/substitute.ts';
import { isMapping } from '../../cli/compose/value.ts';
import { parsed } from '../../cli/flags/flag.ts';
import type { ServiceSpec } from '../../docker/engine-api.ts';
import { validateImage } from '../../docker/image-reference.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Assumption, ImportRequest } from '../../protocol/import.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import { checkedEnvFile } from './limits.ts';
import { findOverrides } from './overrides/find-overrides.ts';
import { type SuppliedOverrides, supplyOverrides } from './overrides/override-file.ts';
import type { Project } from './project.ts';
import { type Files, folderOf, keyOf } from './project-files.ts';
import { refusal, refusalAt } from './refusal.ts';
import { stackName } from './stack-name.ts';
import { supplyFiles } from './supply-files.ts';
import { type SuppliedVariables, supplyVariables, type VariableSources } from './supply-variables.ts';

export interface LoadedStack {
  name: string;
  stack: StackFile;
  /** The stack as its files have it, without the overrides. */
  written: StackFile;
  /** The services' specs, without their secrets and configs, which have no ids yet. */
  specs: ServiceSpec[];
  variables: SuppliedVariables;
  suppliedFiles: Assumption[];
  overrides: SuppliedOverrides;
}

/** Throws a `CallError` that names the file and line if Docker's client refuses the stack. */
export function loadStack(project: Project, shell: Lookup, request: ImportRequest): LoadedStack {
  const { choices = {} } = request;
  const sources = project.stackFiles.map((file) => parseStackFile(project, file));
  try {
    return loadWith(project, sources, request, { shell, choices, usesExample: true });
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    // Retries without `.env.example` and its like, which may hold instructions such as `PORT=<your port>`.
    return loadWith(project, sources, request, { shell, choices, usesExample: false });
  }
}

function parseStackFile(project: Project, name: string): SourceFile {
  const text = project.files.get(name)!;
  const yaml = readYaml(text);
  if (!yaml.ok) throw refusal(project, name, yaml.message);
  const second = secondDocumentAt(text);
  if (second !== null) {
    const message = t`A second YAML document begins here, and docker stack deploy would ignore it. Merge the two, or save each as a file of its own.`;
    throw refusal(project, name, message, () => text.slice(0, second).split('\n').length);
  }
  if (!isMapping(yaml.value)) throw refusal(project, name, 'top-level object must be a mapping');
  for (const [key, note] of forbiddenProperties([yaml.value])) {
    const message = `Compose file contains unsupported options: ${key}: ${note}`;
    throw refusal(
      project,
      name,
      message,
      (positions) => positions.ofServiceKey(key)[0] ?? positions.ofWords(`"${key}:"`, []),
    );
  }
  return { name, config: yaml.value };
}

function loadWith(
  project: Project,
  sources: readonly SourceFile[],
  request: ImportRequest,
  given: VariableSources,
): LoadedStack {
  const configs = sources.map(({ config }) => config);
  const variables = supplyVariables(project, configs, given);
  const folder = folderOf(project.stackFiles[0]!);
  const load = (files: Files, more: readonly SourceFile[] = []): StackFile =>
    loadOrThrow(project, [...sources, ...more], {
      workingDirectory: folder,
      lookup: (name) => given.shell(name) ?? variables.values.get(name),
      readFile: (path) => parsed(checkedEnvFile(keyOf(path), files.get(keyOf(path)) ?? '')),
      // The trial deployment prints the warnings.
      warn: () => {},
    });
  // Loads up to three times: to find the missing files, then with their placeholders, then with the overrides.
  const suppliedFiles = supplyFiles(load(project.files), project.files, folder, given.choices);
  const files = new Map([...project.files, ...suppliedFiles.map(({ name, value }) => [name, value] as const)]);
  const written = load(files);
  const found = findOverrides(written, (path) => project.files.get(keyOf(resolvePath(folder, path))));
  const overrides = supplyOverrides(found, written, given.choices, request.asWritten ?? false);
  const stack = overrides.text === null ? written : load(files, [overrideSource(project, overrides.text)]);
  if (stack.services.size === 0) throw refusal(project, project.stackFiles[0]!, t`The file defines no service.`);
  const keys = [stack.services, stack.networks, stack.secrets, stack.configs].flatMap((objects) => [...objects.keys()]);
  const longestKey = keys.reduce((longest, key) => Math.max(longest, key.length), 0);
  const name = request.stackName ?? stackName(project.source, longestKey);
  return { name, stack, written, specs: specsOf(project, name, stack), variables, suppliedFiles, overrides };
}

/** Parses the overrides under the name of the first stack file, which is blamed if a chosen value is refused. */
function overrideSource(project: Project, text: string): SourceFile {
  const name = project.stackFiles[0]!;
  return parseStackFile({ ...project, files: new Map([[name, text]]) }, name);
}

/** Loads the files, or throws an error that blames the first one that cannot be added to those before it. */
function loadOrThrow(project: Project, sources: readonly SourceFile[], context: LoadContext): StackFile {
  const stack = loadStackFiles(sources, context);
  if (stack.ok) return stack.value;
  const { name } = sources.find((_, at) => !loadStackFiles(sources.slice(0, at + 1), context).ok)!;
  throw refusal(project, name, stack.message);
}

function specsOf(project: Project, stackName: string, stack: StackFile): ServiceSpec[] {
  return [...stack.services].map(([name, service]) => {
    const error = service.image === '' ? 'no image specified' : validateImage(service.image);
    if (error !== null)
      throw refusalAt(project, ['services', name, 'image'], `invalid image reference for service ${name}: ${error}`);
    const plain = { ...service, credential_spec: { ...service.credential_spec, config: '' } };
    const spec = convertService(stackName, name, plain, stack, { secrets: [], configs: [] });
    if (!spec.ok) throw refusalAt(project, ['services', name], `service ${name}: ${spec.message}`);
    return spec.value;
  });
}
