/**
 * Checks a stack file that is open in an editor. It runs the same loader and conversion as `docker stack deploy`, then
 * finds the line that each error refers to.
 */

import { validateImage } from '../../docker/image-reference.ts';
import type { EditorProblem } from '../../protocol/editor.ts';
import { convertService } from './convert-service.ts';
import { fileMismatchOf } from './file-mismatch.ts';
import { keyMisfit } from './key-misfit.ts';
import { loadStackFiles } from './load.ts';
import type { LoadContext } from './load-context.ts';
import { deprecatedProperties, forbiddenProperties, unsupportedProperties } from './property-notes.ts';
import { readYaml } from './read-yaml.ts';
import { stackProblemOf } from './slips.ts';
import { SourcePositions } from './source-positions.ts';
import type { FileReferenceConfig, ServiceConfig, StackFile } from './stack-file.ts';
import { isMapping, type Mapping } from './value.ts';

/** Longer texts are not checked while they are typed. */
const MAX_CHARACTERS = 300_000;

/** Returns true if the file looks like input for `docker stack deploy`. */
export function isStackFile(name: string, text: string): boolean {
  if (!isYaml(name)) return false;
  return /compose|stack/i.test(name) || /^(services|version) *:/m.test(text);
}

export function isYaml(name: string): boolean {
  return /\.ya?ml$/i.test(name);
}

/** Returns all diagnostics, errors first. */
export function checkText(name: string, text: string, context: LoadContext): EditorProblem[] {
  if (!isYaml(name) || text.trim() === '' || text.length > MAX_CHARACTERS) return [];
  const [first, ...others] = problemsIn(name, text, context);
  if (!first) return [];
  if (first.severity !== 'error' || !isStackFile(name, text)) return [first, ...others];
  const mismatch = fileMismatchOf(name, text, (lines) => stackProblemOf(lines, context), 'stack');
  // Docker often names the line at which the enclosing block begins.
  const line = mismatch?.repair ? mismatch.line : first.line;
  return [{ ...first, line, ...(mismatch && { mismatch }) }, ...others];
}

function problemsIn(name: string, text: string, context: LoadContext): EditorProblem[] {
  const positions = new SourcePositions(text);
  const yaml = readYaml(text);
  if (!yaml.ok) return yamlProblems(yaml.message, positions);
  if (!isStackFile(name, text)) return [];
  if (!isMapping(yaml.value)) return [error(1, 'top-level object must be a mapping')];
  return stackProblems(name, yaml.value, context, positions);
}

function error(line: number, message: string): EditorProblem {
  return { line, severity: 'error', message };
}

/** Go's reader may name several lines at once. */
function yamlProblems(message: string, positions: SourcePositions): EditorProblem[] {
  const lines = message.split('\n');
  const named = lines.length > 1 ? lines.slice(1).map((line) => `yaml: ${line.trim()}`) : lines;
  return named.map((text) => error(positions.inText(Number(/\bline (\d+)/.exec(text)?.[1] ?? 1)), text));
}

function stackProblems(
  name: string,
  config: Mapping,
  context: LoadContext,
  positions: SourcePositions,
): EditorProblem[] {
  const forbidden = [...forbiddenProperties([config])];
  if (forbidden.length > 0)
    return forbidden.flatMap(([key, note]) =>
      positions
        .ofServiceKey(key)
        .map((line) => error(line, `Compose file contains unsupported options: ${key}: ${note}`)),
    );
  const warnings = notes(config, positions);
  const quiet: LoadContext = {
    ...context,
    warn: (message) => warnings.push({ line: positions.ofMessage(message), severity: 'warning', message }),
  };
  const stack = loadStackFiles([{ name, config }], quiet);
  if (stack.ok) return [...serviceProblems(stack.value, positions), ...warnings];
  const misfit = keyMisfit(stack.message, [config]);
  return [{ ...error(positions.ofMessage(stack.message), stack.message), ...(misfit && { misfit }) }, ...warnings];
}

/** Properties that stacks ignore. `build` still says how to make a service's image, and lacking one is an error. */
function notes(config: Mapping, positions: SourcePositions): EditorProblem[] {
  const warn = (key: string, message: string): EditorProblem[] =>
    positions.ofServiceKey(key).map((line) => ({ line, severity: 'warning', message }));
  return [
    ...unsupportedProperties([config])
      .filter((key) => key !== 'build')
      .flatMap((key) => warn(key, `Ignoring unsupported options: ${key}`)),
    ...[...deprecatedProperties([config])].flatMap(([key, note]) =>
      warn(key, `Ignoring deprecated options: ${key}: ${note}`),
    ),
  ];
}

/** The client stops at the first service that it cannot convert; an editor shows all of them. */
function serviceProblems(file: StackFile, positions: SourcePositions): EditorProblem[] {
  const problems: EditorProblem[] = [];
  for (const [name, service] of file.services) {
    const at = ['services', name];
    const image = service.image === '' ? 'no image specified' : validateImage(service.image);
    if (image !== null) {
      problems.push(error(positions.ofPath([...at, 'image']), `invalid image reference for service ${name}: ${image}`));
      continue;
    }
    const message = undefinedObject(service, file) ?? conversionError(name, service, file);
    if (message !== null) problems.push(error(positions.ofWords(message, at), `service ${name}: ${message}`));
  }
  return problems;
}

function undefinedObject(service: ServiceConfig, file: StackFile): string | null {
  const unknown = (kind: 'secret' | 'config', used: readonly FileReferenceConfig[] | null): string | null => {
    const known = kind === 'secret' ? file.secrets : file.configs;
    const missing = (used ?? []).find(({ source }) => !known.has(source));
    return missing ? `undefined ${kind} "${missing.source}"` : null;
  };
  return unknown('secret', service.secrets) ?? unknown('config', service.configs);
}

function conversionError(name: string, service: ServiceConfig, file: StackFile): string | null {
  // A credential spec's reference is resolved in the cluster, which this check does not query.
  const plain = { ...service, credential_spec: { ...service.credential_spec, config: '' } };
  const spec = convertService('stack', name, plain, file, { secrets: [], configs: [] });
  return spec.ok ? null : spec.message;
}
