/** Reads how a project builds its images: from `docker build` lines, its other Compose files and its GitHub workflows. */
import { isYaml } from '../../../cli/compose/check-text.ts';
import { outlineOf } from '../../../cli/compose/stack-references.ts';
import { isMapping, mappingAt, type Value, valueAt } from '../../../cli/compose/value.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import { HOME } from '../../../shell/shell.ts';
import { type Files, folderOf, keyOf } from '../project-files.ts';

export interface BuildHint {
  /** The names that the image gets, as they are written. */
  images: string[];
  /** The service that another Compose file builds in this way. */
  service?: string;
  dockerfile: string;
  /** Absolute. */
  context: string;
  target?: string;
  /** The build's arguments, as `NAME=value`. */
  args: string[];
}

const SCRIPT =
  /(\.(md|markdown|txt|rst|adoc|sh|bash|ps1|bat|cmd|ya?ml)|(^|\/)([^./]+|package\.json|dockerfile[^/]*))$/i;
const COMMAND = /(?:\bcd +|\bdocker(?:\.exe)? +(?:buildx +|image +)?(?:build|tag) )[^\n&;|`#]*/g;
const WORD = /(?:\$\{\{.*?\}\}|[^\s])+/g;
const WITHOUT_VALUE = /^(-q|--(quiet|no-cache|pull|push|load|rm|force-rm|compress|squash))$/;

export function buildHintsIn(files: Files): BuildHint[] {
  return [...files]
    .flatMap(([key, text]) => [
      ...(isYaml(key) && /\bbuild\b/.test(text) ? [...fromServices(key, text), ...fromWorkflow(text)] : []),
      ...(SCRIPT.test(key) ? fromCommands(key, text, files) : []),
    ])
    .filter(({ dockerfile }) => files.has(dockerfile));
}

const textOf = (value: Value | undefined): string | undefined => (typeof value === 'string' ? value : undefined);

function fromServices(key: string, text: string): BuildHint[] {
  const services = outlineOf(text).get('services');
  return [...(isMapping(services) ? services : [])].flatMap(([service, definition]) => {
    const build = valueAt(definition, 'build');
    if (!build) return [];
    const context = resolvePath(folderOf(key), textOf(build) ?? textOf(valueAt(build, 'context')) ?? '.');
    const dockerfile = keyOf(resolvePath(context, textOf(valueAt(build, 'dockerfile')) ?? 'Dockerfile'));
    const [image, target] = [textOf(valueAt(definition, 'image')), textOf(valueAt(build, 'target'))];
    // The stage for development is seldom the one that is deployed.
    const isDeployed = target !== undefined && !/dev|test|debug/i.test(target);
    const args = pairsOf(valueAt(build, 'args'));
    return { images: image ? [image] : [], service, dockerfile, context, args, ...(isDeployed && { target }) };
  });
}

function pairsOf(value: Value | undefined): string[] {
  if (isMapping(value)) return [...value].map(([name, given]) => `${name}=${given ?? ''}`);
  return Array.isArray(value) ? value.flatMap((pair) => textOf(pair) ?? []) : [];
}

/** Reads the steps with `docker/build-push-action`. */
function fromWorkflow(text: string): BuildHint[] {
  const jobs = mappingAt(new Map(outlineOf(text)), 'jobs');
  return [...jobs.values()]
    .flatMap((job) => valueAt(job, 'steps') ?? [])
    .filter((step) => textOf(valueAt(step, 'uses'))?.includes('build-push-action'))
    .map((step) => {
      const [folder = '.', file, tags = '', target, args = ''] = [
        'context',
        'file',
        'tags',
        'target',
        'build-args',
      ].map((name) => textOf(valueAt(step, 'with', name)));
      const context = resolvePath(HOME, folder);
      const dockerfile = keyOf(file ?? `${context}/Dockerfile`);
      return { images: tags.split(/[,\n]/), dockerfile, context, args: args.split('\n'), ...(target && { target }) };
    });
}

function fromCommands(key: string, text: string, files: Files): BuildHint[] {
  const hints: BuildHint[] = [];
  // A README does not always say where a command runs, so each folder that it may mean is tried.
  const starts = [folderOf(key), HOME];
  let folders = starts;
  for (const [command] of text.replace(/[\\`^]\r?\n(?=[ \t]+\S)/g, ' ').matchAll(COMMAND)) {
    const words = command
      .replace(/",\s*$|["']/g, '')
      .replaceAll('\\', '/')
      .match(WORD)!;
    if (words[0] === 'cd') {
      const entered = [folders[0]!, ...starts].map((folder) => resolvePath(folder, words[1] ?? '.'));
      folders = [...new Set([...entered, ...starts])];
      continue;
    }
    const at = words.findIndex((word) => word === 'build' || word === 'tag');
    const args = words.slice(at + 1);
    if (words[at] === 'tag') {
      const source = hints.findLast(({ images }) => images.some((one) => untagged(one) === untagged(args[0] ?? '')));
      source?.images.push(args[1] ?? '');
      continue;
    }
    const found = folders.map((folder) => fromArguments(args, folder)).find((hint) => files.has(hint.dockerfile));
    if (found) hints.push(found);
  }
  return hints;
}

export const untagged = (image: string): string =>
  image
    .trim()
    .replace(/@.*|:(\$\{.*|[^/]*)$/, '')
    .toLowerCase();

function fromArguments(args: readonly string[], folder: string): BuildHint {
  const images: string[] = [];
  const buildArgs: string[] = [];
  const flags = new Map<string, string>();
  let path: string | undefined;
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!;
    if (!word.startsWith('-')) path ??= word;
    else if (!WITHOUT_VALUE.test(word)) {
      const [name = '', value = args[++at] ?? ''] = word.split(/=(.*)/);
      if (name === '-t' || name === '--tag') images.push(value);
      else if (name === '--build-arg') buildArgs.push(value);
      else flags.set(name, value);
    }
  }
  const context = resolvePath(folder, path ?? '.');
  const [file, target] = [flags.get('-f') ?? flags.get('--file'), flags.get('--target')];
  const dockerfile = keyOf(file ? resolvePath(folder, file) : `${context}/Dockerfile`);
  return { images, dockerfile, context, args: buildArgs, ...(target && { target }) };
}
