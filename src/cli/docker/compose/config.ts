/** `docker compose config`: prints the resolved project. Source: `compose: cmd/compose/config.go`. */

import { resolvePath } from '../../../shell/os/paths.ts';
import { printProject, projectJson } from '../../compose/project/print-project.ts';
import { imageOf, type Project } from '../../compose/project/project.ts';
import { CommandFailure } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { serviceHash } from './container-request.ts';
import { configFlags } from './flags.ts';
import { projectOf } from './operation.ts';

export async function config(context: CommandContext): Promise<number> {
  const { args, fail, flags, out, process } = context;
  const project = await projectOf(context, args);
  if (flags.get(configFlags.quiet)) return 0;
  const names = namesAskedFor(context, project);
  if (names !== null) {
    for (const name of names) out(`${name}\n`);
    return 0;
  }
  const format = flags.get(configFlags.format);
  if (format !== 'yaml' && format !== 'json') return fail(`unsupported format "${format}"`);
  const text = format === 'json' ? projectJson(project) : printProject(project);
  const file = flags.get(configFlags.output);
  if (file === '') out(text);
  else process.host.files.write(resolvePath(process.cwd, file), text);
  return 0;
}

/** Returns the lines for flags that list one kind of name. */
function namesAskedFor({ flags }: CommandContext, project: Project): string[] | null {
  const { services, disabled, volumes } = project;
  if (flags.get(configFlags.services)) return [...services.keys()];
  if (flags.get(configFlags.volumes)) return [...volumes.keys()];
  if (flags.get(configFlags.images)) return [...services.keys()].map((name) => imageOf(project, name));
  if (flags.get(configFlags.profiles)) {
    const all = [...services.values(), ...disabled.values()];
    return [...new Set(all.flatMap(({ profiles }) => profiles ?? []))].sort();
  }
  const hash = flags.get(configFlags.hash);
  if (hash === '') return null;
  return (hash === '*' ? [...services.keys()] : hash.split(',')).sort().map((name) => {
    const service = services.get(name);
    if (!service) throw new CommandFailure(`no such service: ${name}: not found`);
    return `${name} ${serviceHash(service)}`;
  });
}
