/** Prepares a folder for a real swarm: its files as they are, and a page with the commands that deploy them. */
import { t } from '@lingui/core/macro';
import { freeName } from '../../../lib/free-name.ts';
import type { ProjectExport } from '../../../protocol/project-plan.ts';
import { buildCommands, localRegistryPort, registryCommand } from './builds.ts';
import { type Folder, type FolderStack, nameFor, stackDeployCommand, stackIn } from './folder-stack.ts';
import { loginCommand, loginsFor } from './plan-project.ts';

/** `simulated` has the names and addresses of the hosts and file servers that exist only here. */
export function exportProject(folder: Folder, simulated: readonly string[]): ProjectExport {
  const files = Object.fromEntries(folder.files);
  const found = stackIn(folder);
  if (!found) return { name: nameFor(folder, 'stack.yml'), files, commands: [] };
  const commands = commandsFor(folder, found);
  const { name } = found;
  const places = found.stackFiles.flatMap((file) =>
    files[file]!.split(/\r?\n/).flatMap((line, index) =>
      line.split(/[^\w.-]+/).some((word) => simulated.includes(word))
        ? `- ${file}:${index + 1}: \`${line.trim()}\``
        : [],
    ),
  );
  const page = [
    `# ${t`Deploy ${name}`}`,
    t`Run these commands in this folder, on a manager of your swarm. After an edit, repeat those from the build on.`,
    ['```sh', ...commands, '```'].join('\n'),
    ...(commands.some((command) => command.includes('--name registry'))
      ? [
          t`This registry asks for no login, so keep its port closed to the outside. It waits for its node if that fails.`,
        ]
      : []),
    ...(places.length > 0
      ? [t`These lines name machines of the simulation. Put in those of your own swarm:`, places.join('\n')]
      : []),
  ];
  const pageName = `${freeName(
    'DEPLOY',
    [...folder.files.keys()].map((file) => file.replace(/\.md$/, '')),
  )}.md`;
  return { name, files: { ...files, [pageName]: `${page.join('\n\n')}\n` }, commands };
}

function commandsFor({ files }: Folder, found: FolderStack): string[] {
  const builds = found.builds.filter(({ image, dockerfile }) => image !== '' && files.has(dockerfile));
  const logins = loginsFor(builds);
  const deploy = stackDeployCommand(found, logins.length > 0);
  const own = [...(found.stack?.services.values() ?? [])].flatMap(({ ports }) => ports ?? []);
  const registries = builds
    .flatMap(({ image }) => localRegistryPort(image) ?? [])
    .map((port) =>
      own.some(({ published }) => published === port) ? deploy : registryCommand(port, { node: '$(hostname)' }),
    );
  return [...new Set([...registries, ...logins.map(loginCommand)]), ...buildCommands(builds), deploy];
}
