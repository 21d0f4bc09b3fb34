/** Prepares a folder for a real swarm: its files, and a page with the steps from bare hosts to a deployment. */
import { t } from '@lingui/core/macro';
import type { StackFile } from '../../../cli/compose/stack-file.ts';
import { acceptedConstraints, type Constraint } from '../../../docker/constraints.ts';
import { freeName } from '../../../lib/free-name.ts';
import type { ExportStep, ProjectExport } from '../../../protocol/project-plan.ts';
import { editStack } from '../../edit/edit-stack.ts';
import { exportCommands } from '../../recreate/export-command.ts';
import { quoted } from '../../recreate/swarm-commands.ts';
import { gitIgnores } from '../git-ignore.ts';
import { type Build, buildCommands, localRegistryPort } from './builds.ts';
import { type Registry, registryOn, type SimulatedSwarm } from './export-registry.ts';
import { type Folder, type FolderStack, nameFor, stackDeployCommand, stackIn } from './folder-stack.ts';
import { closingSteps, installStep, swarmSteps } from './host-steps.ts';
import { loginCommand, loginsFor } from './plan-project.ts';
import { simulatedShare, withNodeLabels } from './simulated-names.ts';

/** The variable that takes the place of a simulated file server's address. That stays its default. */
const SERVER = 'NFS_SERVER';
const SERVER_DEFAULT = new RegExp(`\\$\\{${SERVER}:-[^}]*\\}`, 'g');

export function exportProject(folder: Folder, swarm: SimulatedSwarm): ProjectExport {
  const { names: simulated, standIns } = swarm;
  const given = Object.fromEntries(folder.files);
  const found = stackIn(folder);
  if (!found) return { name: nameFor(folder, 'stack.yml'), files: given, steps: [] };
  const { name, stack, stackFiles } = found;
  const shares = sharesOf(stack, simulated);
  const edits = shares.map(({ volume, options }) => ({ path: ['volumes', volume, 'driver_opts', 'o'], set: options }));
  // A file that cannot be edited keeps the address, and its line is listed.
  const files = { ...given, ...(edits.length > 0 && editStack(given, stackFiles, edits)) };
  for (const file of stackFiles) files[file] = withNodeLabels(files[file]!, simulated);
  const exported = stackIn({ ...folder, files: new Map(Object.entries(files)) })?.stack;
  const services = [...(exported?.services.values() ?? [])];
  const ports = [...new Set(services.flatMap(({ image }) => localRegistryPort(image) ?? []))];
  const isInStack = (port: number): boolean =>
    services.some((service) => service.ports?.some(({ published }) => published === port));
  const registries = new Map(ports.filter((port) => !isInStack(port)).map((port) => [port, registryOn(port, swarm)]));
  const beside = [...registries.values()];
  const directories = [...shares.map(({ directory }) => directory), ...beside.flatMap((one) => one.directories)];
  const constraints = acceptedConstraints([
    ...services.flatMap(({ deploy }) => deploy?.placement?.constraints ?? []),
    ...beside.flatMap((one) => one.constraints),
  ]);
  const steps = [
    ...standInSteps([...(stack?.services.keys() ?? [])].filter((service) => standIns.includes(`${name}_${service}`))),
    installStep(directories.length > 0),
    ...closingSteps(ports),
    ...swarmSteps(constraints.some(asksForWorker)),
    ...labelSteps(constraints),
    ...storageSteps(directories),
    ...externalSteps(stack, beside),
    ...placeSteps(files, stackFiles, simulated),
    ...registrySteps(beside),
    ...deploySteps(folder, found, {
      hasServer: stackFiles.some((file) => files[file]!.search(SERVER_DEFAULT) >= 0),
      hasOwnRegistry: ports.some(isInStack),
      localLogins: [...registries].flatMap(([port, { needsLogin }]) => (needsLogin ? port : [])),
    }),
  ];
  const taken = [...folder.files.keys()].map((file) => file.replace(/\.md$/, ''));
  return {
    name,
    files: { ...files, ...ignoringVariables(files, found), [`${freeName('DEPLOY', taken)}.md`]: pageOf(name, steps) },
    steps,
  };
}

/** The import has copied these values out of `.env` or the user's answers, so Git must not take them for source. */
function ignoringVariables(
  files: Readonly<Record<string, string>>,
  { variablesFile }: FolderStack,
): Record<string, string> {
  if (!variablesFile || gitIgnores(new Map(Object.entries(files)))(variablesFile)) return {};
  const rules = (files['.gitignore'] ?? '').replace(/[^\n]$/, '$&\n');
  return { '.gitignore': `${rules}/${variablesFile}\n` };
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
    const share = simulatedShare(Object.fromEntries(given ?? []), simulated, (address) => `\${${SERVER}:-${address}}`);
    return share ? { volume, ...share } : [];
  });
}

function standInSteps(services: readonly string[]): ExportStep[] {
  const names = services.join(', ');
  const text = t`Only a stand-in ran for ${names}. The real program has not been tried with these settings, so read its log after the first deployment.`;
  return names ? [{ text }] : [];
}

const asksForWorker = ({ key, operator, value }: Constraint): boolean =>
  /^node\.role$/i.test(key) && (operator === '==') === /^worker$/i.test(value);

function labelSteps(constraints: readonly Constraint[]): ExportStep[] {
  const labels = constraints.flatMap(({ key, value }) =>
    /^node\.labels\./i.test(key) ? `${key.replace(/^node\.labels\./i, '')}=${value}` : [],
  );
  const commands = [...new Set(labels)].map((label) => `docker node update --label-add ${quoted(label)} NODE`);
  const text = t`On a manager, set the labels by which services choose their nodes. Put in for NODE a name from \`docker node ls\`. A label that pins data must be on exactly one node.`;
  return commands.length > 0 ? [{ text, commands }] : [];
}

function storageSteps(directories: readonly string[]): ExportStep[] {
  if (directories.length === 0) return [];
  return [
    {
      text: t`The NFS server exists only in the simulation. Set up your own outside the swarm, here on Debian or Ubuntu. For SUBNET, put in the network of your nodes, such as 10.0.0.0/24. They need port 2049/tcp.`,
      commands: ['sudo apt-get install -y nfs-kernel-server', ...exportCommands([...new Set(directories)], 'SUBNET')],
    },
  ];
}

function externalSteps(stack: StackFile | null, registries: readonly Registry[]): ExportStep[] {
  const external = (section: 'networks' | 'secrets' | 'configs'): string[] =>
    [
      ...new Set([
        ...[...(stack?.[section]?.values() ?? [])].flatMap((one) => (one.external.external ? one.name : [])),
        ...registries.flatMap((one) => one.external[section]),
      ]),
    ].map(quoted);
  const commands = [
    ...external('networks')
      .filter((name) => !/^(host|bridge|none)$/.test(name))
      .map((name) => `docker network create -d overlay ${name}`),
    ...external('secrets').map((name) => `docker secret create ${name} FILE`),
    ...external('configs').map((name) => `docker config create ${name} FILE`),
  ];
  const text = t`On a manager, create what the services expect to exist. FILE holds the value of a secret or config.`;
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

const serverAddress = (): string => t`Here ADDRESS is that of your NFS server.`;

function registrySteps(registries: readonly Registry[]): ExportStep[] {
  return registries.map(({ command, directories }) => {
    const text = t`On a manager, start the registry, unless you have it. From another machine, a connection to its port must then time out on every host.`;
    return { text: directories.length > 0 ? `${text} ${serverAddress()}` : text, commands: [command] };
  });
}

interface Surroundings {
  hasServer: boolean;
  hasOwnRegistry: boolean;
  /** The ports of the swarm's registries that ask for a login. */
  localLogins: readonly number[];
}

function deploySteps({ files }: Folder, found: FolderStack, around: Surroundings): ExportStep[] {
  const builds = found.builds.filter(({ image, dockerfile }) => image !== '' && files.has(dockerfile));
  const images = [...new Set([...(found.stack?.services.values() ?? [])].map(({ image }) => image))];
  const local = images.filter((image) => localRegistryPort(image) !== null);
  const logins = new Set([
    ...loginsFor(builds).map(loginCommand),
    ...local.flatMap((image) =>
      around.localLogins.includes(localRegistryPort(image)!) ? `docker login ${image.split('/')[0]}` : [],
    ),
  ]);
  const deploy = stackDeployCommand(found, logins.size > 0);
  const unbuilt = local.filter((image) => !builds.some((build) => build.image === image)).join(', ');
  const text = [
    t`On a manager, run this in the downloaded folder, and again after each edit.`,
    ...(around.hasServer ? [serverAddress()] : []),
    ...(unbuilt ? [t`The stack file does not say how to build ${unbuilt}, so first build and push that there.`] : []),
  ];
  const commands = [
    ...(around.hasServer ? [`export ${SERVER}=ADDRESS`] : []),
    // A stack with its own registry has to run before anything can be pushed.
    ...(around.hasOwnRegistry && builds.length > 0 ? [deploy, ...waitsFor(builds)] : []),
    ...logins,
    ...buildCommands(builds),
    deploy,
  ];
  return [{ text: text.join(' '), commands }];
}

const waitsFor = (builds: readonly Build[]): string[] =>
  [...new Set(builds.flatMap(({ image }) => localRegistryPort(image) ?? []))].map(
    (port) => `until curl -s -m 5 -o /dev/null 127.0.0.1:${port}/v2/; do sleep 1; done`,
  );
