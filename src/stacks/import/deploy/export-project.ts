/** Prepares a folder for a real swarm: its files, and a page with the steps from bare hosts to a deployment. */
import { t } from '@lingui/core/macro';
import type { StackFile } from '../../../cli/compose/stack-file.ts';
import { acceptedConstraints } from '../../../docker/constraints.ts';
import { freeName } from '../../../lib/free-name.ts';
import type { ExportStep, ProjectExport } from '../../../protocol/project-plan.ts';
import { editStack } from '../../edit/edit-stack.ts';
import { exportCommands } from '../../recreate/export-command.ts';
import { quoted } from '../../recreate/swarm-commands.ts';
import { buildCommands, localRegistryPort, registryCommand } from './builds.ts';
import { type Folder, type FolderStack, nameFor, stackDeployCommand, stackIn } from './folder-stack.ts';
import { loginCommand, loginsFor } from './plan-project.ts';

/** The variable that takes the place of a simulated file server's address. That stays its default. */
const SERVER = 'NFS_SERVER';
const SERVER_DEFAULT = new RegExp(`\\$\\{${SERVER}:-[^}]*\\}`, 'g');

/**
 * `simulated` has the names and addresses of the hosts and file servers that exist only here, and `standIns` the
 * swarm's services whose real programs do not run.
 */
export function exportProject(
  folder: Folder,
  simulated: readonly string[],
  standIns: readonly string[],
): ProjectExport {
  const given = Object.fromEntries(folder.files);
  const found = stackIn(folder);
  if (!found) return { name: nameFor(folder, 'stack.yml'), files: given, steps: [] };
  const { name, stack, stackFiles } = found;
  const shares = sharesOf(stack, simulated);
  const edits = shares.map(({ volume, options }) => ({ path: ['volumes', volume, 'driver_opts', 'o'], set: options }));
  // A file that cannot be edited keeps the address, and its line is listed.
  const files = { ...given, ...(edits.length > 0 && editStack(given, stackFiles, edits)) };
  for (const file of stackFiles) files[file] = withNodeLabels(files[file]!, simulated);
  const steps = [
    ...standInSteps([...(stack?.services.keys() ?? [])].filter((service) => standIns.includes(`${name}_${service}`))),
    {
      text: t`Make a swarm, unless you have one. Run this on the first host, with its address for ADDRESS. It prints a \`docker swarm join\` command to run on each other host. Between the hosts, open the ports 2377/tcp, 7946/tcp, 7946/udp and 4789/udp.`,
      commands: ['docker swarm init --advertise-addr ADDRESS'],
    },
    {
      text: t`The swarm survives the loss of a manager only if it has three. For two of the hosts, take the command that this prints:`,
      commands: ['docker swarm join-token manager'],
    },
    ...labelSteps(stackIn({ ...folder, files: new Map(Object.entries(files)) })?.stack ?? null),
    ...storageSteps(shares.map(({ directory }) => directory)),
    ...externalSteps(stack),
    ...placeSteps(files, stackFiles, simulated),
    ...deploySteps(
      folder,
      found,
      stackFiles.some((file) => files[file]!.search(SERVER_DEFAULT) >= 0),
    ),
  ];
  const taken = [...folder.files.keys()].map((file) => file.replace(/\.md$/, ''));
  return { name, files: { ...files, [`${freeName('DEPLOY', taken)}.md`]: pageOf(name, steps) }, steps };
}

function pageOf(name: string, steps: readonly ExportStep[]): string {
  const paragraphs = steps.flatMap(({ text, commands, places }) => [
    text,
    ...(commands ? [['```sh', ...commands, '```'].join('\n')] : []),
    ...(places ? [places.map((place) => `- ${place}`).join('\n')] : []),
  ]);
  return `${[`# ${t`Deploy ${name}`}`, ...paragraphs].join('\n\n')}\n`;
}

/** Lists the volumes on a simulated NFS server, with mount options that name it by the variable. */
function sharesOf(
  stack: StackFile | null,
  simulated: readonly string[],
): { volume: string; directory: string; options: string }[] {
  return [...(stack?.volumes ?? [])].flatMap(([volume, { driver_opts: given }]) => {
    const [type = '', options = '', device = ''] = ['type', 'o', 'device'].map((key) => given?.get(key));
    const address = /(?:^|,)addr=([^,]+)/.exec(options)?.[1] ?? '';
    if (!type.startsWith('nfs') || !simulated.includes(address)) return [];
    const variable = `addr=\${${SERVER}:-${address}}`;
    return { volume, directory: device.replace(/^.*?:/, ''), options: options.replace(`addr=${address}`, variable) };
  });
}

/** A real swarm has no node of that name, so a label of that name takes its place. */
const withNodeLabels = (text: string, simulated: readonly string[]): string =>
  text.replace(/\bnode\.hostname( *[=!]= *)([\w.-]+)/gi, (constraint, operator: string, node: string) =>
    simulated.includes(node.toLowerCase()) ? `node.labels.${node.toLowerCase()}${operator}true` : constraint,
  );

function standInSteps(services: readonly string[]): ExportStep[] {
  const names = services.join(', ');
  const text = t`Only a stand-in ran for ${names}. The real program has not been tried with these settings, so read its log after the first deployment.`;
  return names ? [{ text }] : [];
}

function labelSteps(stack: StackFile | null): ExportStep[] {
  const labels = [...(stack?.services.values() ?? [])]
    .flatMap(({ deploy }) => acceptedConstraints(deploy?.placement?.constraints ?? []))
    .flatMap(({ key, value }) =>
      /^node\.labels\./i.test(key) ? `${key.replace(/^node\.labels\./i, '')}=${value}` : [],
    );
  const commands = [...new Set(labels)].map((label) => `docker node update --label-add ${quoted(label)} NODE`);
  const text = t`The stack file chooses nodes by their labels. On a manager, put in for NODE a name from \`docker node ls\`. A label that pins a database must be on exactly one node.`;
  return commands.length > 0 ? [{ text, commands }] : [];
}

function storageSteps(directories: readonly string[]): ExportStep[] {
  if (directories.length === 0) return [];
  return [
    {
      text: t`The NFS server exists only in the simulation. Set up your own outside the swarm, here on Debian or Ubuntu. For SUBNET, put in the network of your nodes, such as 10.0.0.0/24. They need port 2049/tcp, and the package nfs-common.`,
      commands: ['sudo apt-get install -y nfs-kernel-server', ...exportCommands([...new Set(directories)], 'SUBNET')],
    },
  ];
}

function externalSteps(stack: StackFile | null): ExportStep[] {
  const external = (section: 'networks' | 'secrets' | 'configs'): string[] =>
    [...(stack?.[section]?.values() ?? [])].flatMap((one) => (one.external.external ? quoted(one.name) : []));
  const commands = [
    ...external('networks')
      .filter((name) => !/^(host|bridge|none)$/.test(name))
      .map((name) => `docker network create -d overlay ${name}`),
    ...external('secrets').map((name) => `docker secret create ${name} FILE`),
    ...external('configs').map((name) => `docker config create ${name} FILE`),
  ];
  const text = t`On a manager, create what the stack file calls external. FILE holds the value of a secret or config.`;
  return commands.length > 0 ? [{ text, commands }] : [];
}

function placeSteps(
  files: Readonly<Record<string, string>>,
  stackFiles: readonly string[],
  simulated: readonly string[],
): ExportStep[] {
  const isSimulated = (line: string): boolean =>
    line
      .replace(SERVER_DEFAULT, '')
      .split(/[^\w.-]+/)
      .some((word) => simulated.includes(word));
  const places = stackFiles.flatMap((file) =>
    files[file]!.split(/\r?\n/).flatMap((line, index) =>
      isSimulated(line) ? `${file}:${index + 1}: \`${line.trim()}\`` : [],
    ),
  );
  const text = t`These lines name machines of the simulation. Put in those of your own swarm:`;
  return places.length > 0 ? [{ text, places }] : [];
}

function deploySteps({ files }: Folder, found: FolderStack, hasServer: boolean): ExportStep[] {
  const builds = found.builds.filter(({ image, dockerfile }) => image !== '' && files.has(dockerfile));
  const logins = loginsFor(builds);
  const deploy = stackDeployCommand(found, logins.length > 0);
  const own = [...(found.stack?.services.values() ?? [])].flatMap(({ ports }) => ports ?? []);
  const ports = [...new Set(builds.flatMap(({ image }) => localRegistryPort(image) ?? []))];
  const missing = ports.filter((port) => !own.some(({ published }) => published === port));
  const registry = {
    text: t`On a manager, start a registry. It asks for no login, so keep its port closed to the outside. It waits for its node if that fails.`,
    commands: missing.map((port) => registryCommand(port, { node: '$(hostname)' })),
  };
  const where = t`Run this in the downloaded folder, on a manager, and again after each edit.`;
  const commands = [
    ...(hasServer ? [`export ${SERVER}=ADDRESS`] : []),
    // A stack with its own registry has to run before anything can be pushed.
    ...(missing.length < ports.length ? [deploy] : []),
    ...new Set(logins.map(loginCommand)),
    ...buildCommands(builds),
    deploy,
  ];
  return [
    ...(missing.length > 0 ? [registry] : []),
    { text: hasServer ? `${where} ${t`Here ADDRESS is that of your NFS server.`}` : where, commands },
  ];
}
