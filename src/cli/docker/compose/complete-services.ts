/** Completes the service names of the project that the command line selects. */
import { loadProject } from '../../compose/project/load-project.ts';
import { parseCommandLine } from '../../flags/flag-set.ts';
import type { CompletionContext } from '../command.ts';
import { allProjectFlags, projectFlags } from './project-flags.ts';

/** Returns no names if the project's files cannot be read. */
export async function serviceNames({ groupWords, process }: CompletionContext): Promise<string[]> {
  const line = parseCommandLine(allProjectFlags, groupWords);
  if (!line.ok) return [];
  const { flags } = line;
  const options = {
    files: flags.get(projectFlags.file),
    name: flags.get(projectFlags.name),
    profiles: flags.get(projectFlags.profile),
    envFiles: flags.get(projectFlags.envFile),
    directory: flags.get(projectFlags.directory),
  };
  const project = await loadProject(process, options, () => undefined);
  return project.ok ? [...project.value.services.keys(), ...project.value.disabled.keys()] : [];
}
