/** Reads the stack files a command names: paths, or `-` for standard input. Source: `cli: cli/command/stack/loader/loader.go`. */

import { quote } from '../../lib/go-template/go-strconv.ts';
import { formatDate } from '../../lib/text/date-format.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import type { Process } from '../../shell/process.ts';
import { type ParseResult, parsed, unparsable } from '../flags/flag.ts';
import { readInput, readTextFile } from '../read-input.ts';
import type { LoadContext, SourceFile } from './load-context.ts';
import { readYaml } from './read-yaml.ts';
import { isMapping } from './value.ts';

/** The files and the context in which they are loaded. */
export interface StackSource {
  files: SourceFile[];
  context: LoadContext;
}

/** `onBroken` gets the file that is no valid YAML. */
export async function readStackFiles(
  process: Process,
  names: readonly string[],
  onBroken?: (name: string, text: string) => void,
): Promise<ParseResult<StackSource>> {
  if (names.length === 0) return unparsable('Specify a Compose file (with --compose-file)');
  const files: SourceFile[] = [];
  for (const name of names) {
    const text = await readInput(process, name);
    if (!text.ok) return text;
    const config = readYaml(text.value);
    if (!config.ok) {
      onBroken?.(name, text.value);
      return config;
    }
    if (!isMapping(config.value)) return unparsable('top-level object must be a mapping');
    files.push({ name, config: config.value, text: text.value });
  }
  const isStdinAlone = names.length === 1 && names[0] === '-';
  const workingDirectory = isStdinAlone ? process.cwd : parentOf(resolvePath(process.cwd, names[0]!));
  return parsed({ files, context: contextIn(process, workingDirectory) });
}

function contextIn(process: Process, workingDirectory: string): LoadContext {
  return {
    workingDirectory,
    lookup: (name) => process.env.get(name),
    readFile: (path) => readTextFile(process, path),
    warn: (message) => process.stderr.write(`${warningLine(process.host.clock.now(), message)}\n`),
  };
}

/** A line of the client's log. Source: `sirupsen/logrus: text_formatter.go`. */
function warningLine(now: number, message: string): string {
  return `time="${formatDate(now, '%Y-%m-%dT%H:%M:%SZ')}" level=warning msg=${quote(message)}`;
}
