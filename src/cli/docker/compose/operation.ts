/**
 * The context that the steps of a `docker compose` command share, and its reporting: progress, warnings and the first
 * error.
 * Source: `compose: cmd/compose/compose.go`, `pkg/progress/writer.go` (`RunWithTitle`), `sirupsen/logrus:
 * text_formatter.go`.
 */

import { quote } from '../../../lib/go-template/go-strconv.ts';
import { formatDate } from '../../../lib/text/date-format.ts';
import type { Process } from '../../../shell/process.ts';
import { fileMismatchOf } from '../../compose/file-mismatch.ts';
import { keyMisfit } from '../../compose/key-misfit.ts';
import { loadProject } from '../../compose/project/load-project.ts';
import type { Project } from '../../compose/project/project.ts';
import { projectRules } from '../../compose/project/schema.ts';
import { withoutUnused, withSelected } from '../../compose/project/selection.ts';
import type { ProblemOf } from '../../compose/slips.ts';
import { CommandFailure, type DockerClient, orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { createProgress, type Progress, type ProgressMode } from './progress.ts';
import { projectFlags } from './project-flags.ts';

/** An operation in progress on a project. */
export interface Operation {
  process: Process;
  api: DockerClient;
  project: Project;
  progress: Progress;
  warn(message: string): void;
}

/** Returns a warning logger, which adds a timestamp unless it writes to a terminal. */
function warnOn({ stderr, host }: Process): (message: string) => void {
  return (message) => {
    const time = formatDate(host.clock.now(), '%Y-%m-%dT%H:%M:%SZ');
    stderr.write(
      stderr.terminal
        ? `\x1b[33mWARN\x1b[0m[0000] ${message.padEnd(44)} \n`
        : `time="${time}" level=warning msg=${quote(message)}\n`,
    );
  };
}

/** Loads the project that the flags select, reduced to the named services and their dependencies. */
export async function projectOf(context: CommandContext, services: readonly string[] = []): Promise<Project> {
  const { process, groupFlags: flags } = context;
  const options = {
    files: flags.get(projectFlags.file),
    name: flags.get(projectFlags.name),
    profiles: flags.get(projectFlags.profile),
    envFiles: flags.get(projectFlags.envFile),
    directory: flags.get(projectFlags.directory),
  };
  const reportLine = (file: string, text: string, problemOf: ProblemOf): void => {
    context.reports.recordMismatch(fileMismatchOf(file, text, problemOf, 'compose'));
    context.reports.recordUsageError(keyMisfit(problemOf([text]) ?? '', [], projectRules));
  };
  const project = orFail(await loadProject(process, options, warnOn(process), reportLine));
  const selected = orFail(withSelected(project, services));
  return flags.get(projectFlags.allResources) ? selected : withoutUnused(selected);
}

/** Loads the project if there is a file. Otherwise returns just its name, if one was given. */
export async function projectOrName(
  context: CommandContext,
  services: readonly string[] = [],
): Promise<{ project: Project | null; name: string }> {
  const { process, groupFlags: flags } = context;
  const given = flags.get(projectFlags.name);
  if (given !== '' && flags.get(projectFlags.file).length === 0) return { project: null, name: given };
  try {
    const project = await projectOf(context, services);
    return { project, name: project.name };
  } catch (error) {
    const name = process.env.get('COMPOSE_PROJECT_NAME') ?? '';
    if (!(error instanceof CommandFailure) || name === '') throw error;
    return { project: null, name };
  }
}

/** Runs something with its progress on standard error. */
export async function withProgress<T>(
  context: CommandContext,
  title: string,
  run: (progress: Progress) => Promise<T>,
): Promise<T> {
  const { process } = context;
  const progress = createProgress(process.stderr, process.host.clock, progressMode(context), title);
  try {
    return await run(progress);
  } finally {
    progress.close();
  }
}

function progressMode({ process, groupFlags: flags }: CommandContext): ProgressMode {
  const ansi = flags.changed(projectFlags.ansi)
    ? flags.get(projectFlags.ansi)
    : (process.env.get('COMPOSE_ANSI') ?? flags.get(projectFlags.ansi));
  const mode = flags.changed(projectFlags.progress)
    ? flags.get(projectFlags.progress)
    : (process.env.get('COMPOSE_PROGRESS') ?? 'auto');
  if (mode === 'none') return 'quiet';
  if (!isMode(mode)) throw new CommandFailure(`unsupported --progress value ${quote(mode)}`);
  if (mode !== 'auto') return mode;
  return ansi === 'never' ? 'plain' : ansi === 'always' ? 'tty' : 'auto';
}

function isMode(text: string): text is ProgressMode {
  return ['auto', 'tty', 'plain', 'quiet', 'json'].includes(text);
}

/** Creates the context for an operation on a project. */
export function runOperation({ process, api }: CommandContext, project: Project, progress: Progress): Operation {
  const warn = warnOn(process);
  return { process, api, project, progress, warn: (message) => progress.aside(() => warn(message)) };
}
