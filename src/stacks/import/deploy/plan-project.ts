/** Plans Build and deploy: the commands that bring a folder's stack onto the swarm, and what it lacks for them. */
import { t } from '@lingui/core/macro';
import { parseImageReference, REGISTRY_ON_HOST, validateImage } from '../../../docker/image-reference.ts';
import { metadataOf } from '../../../images/catalogue/metadata.ts';
import type { ProjectNeed, ProjectPlan } from '../../../protocol/project-plan.ts';
import { nameOf } from '../../../shell/os/paths.ts';
import { type Edit, editStack } from '../../edit/edit-stack.ts';
import { quoted } from '../../recreate/swarm-commands.ts';
import { keyOf } from '../project-files.ts';
import { type Build, buildCommands, localRegistryPort, prefixOf, registryCommand } from './builds.ts';
import { filesBelow, firstDockerfile, firstFiles, imageInSwarm, isApplication } from './first-files.ts';
import { type Folder, type FolderStack, nameFor, stackDeployCommand, stackIn } from './folder-stack.ts';

/** The terminal and the swarm that the commands meet. */
export interface Surroundings {
  host: string;
  cwd: string;
  /** The ports that services publish. */
  ports: readonly number[];
  fileServer: string | undefined;
  /** The import has supplied the images whose sources it has left out. */
  isImported: boolean;
  isLoggedIn(domain: string): boolean;
}

export function planProject(folder: Folder, around: Surroundings): ProjectPlan {
  const found = stackIn(folder);
  if (!found) return { commands: [], need: stackFileNeed(folder) };
  // A path outside the folder is left to `docker build`.
  const hasDockerfile = ({ dockerfile }: Build): boolean => dockerfile.startsWith('/') || folder.files.has(dockerfile);
  const builds = found.builds.filter(hasDockerfile);
  const unbuildable = found.builds.find((build) => !hasDockerfile(build) && !(around.isImported && build.image));
  const deploy = stackDeployCommand(found, loginsFor(builds).length > 0);
  const enter = around.cwd === folder.path ? [] : [changeDirectory(folder.path)];
  const need =
    imageNeed(folder, found, builds) ??
    registryNeed(found, builds, around, [...enter, deploy].join(' && ')) ??
    loginNeed(builds, around) ??
    (unbuildable ? dockerfileNeed(folder, unbuildable) : buildNeed(folder, found));
  return { commands: [...enter, ...buildCommands(builds), deploy], ...(need && { need }) };
}

function changeDirectory(path: string): string {
  const key = keyOf(`${path}/x`).slice(0, -2);
  return path === '/' || key.startsWith('/') ? `cd ${quoted(path)}` : `cd ~${key && `/${quoted(key)}`}`;
}

function stackFileNeed(folder: Folder): ProjectNeed {
  const files = firstFiles(folder.files, nameFor(folder, 'stack.yml'));
  const names = Object.keys(files).join(', ');
  const text = isApplication(folder.files)
    ? t`A swarm runs your application from a stack file, and this folder has none.`
    : t`This folder has neither a stack file nor an application. You can begin with a web server.`;
  // A `stack.yml` that exists is no stack file yet, and what the user has typed there stays.
  return folder.files.get('stack.yml')?.trim()
    ? { text: t`stack.yml needs “services:” at the start of a line.` }
    : { text, edit: { label: t`Write ${names}`, files } };
}

/** Returns the button for edits to the stack files, or nothing if they cannot be made safely. */
function editing(folder: Folder, found: FolderStack, label: string, edits: Edit[]): Pick<ProjectNeed, 'edit'> {
  const files = editStack(Object.fromEntries(folder.files), found.stackFiles, edits);
  return files ? { edit: { label, files } } : {};
}

/** Returns true for an image that nobody can push: it has no name, or one of Docker Hub's official images. */
export function lacksRegistry({ image }: Build): boolean {
  const reference = parseImageReference(image);
  return image === '' || (reference?.domain === 'docker.io' && reference.path.startsWith('library/'));
}

/** Gives a build's image a name in the swarm's registry. */
export function imageFor({ service, image }: Pick<Build, 'service' | 'image'>, stack: string): string {
  const own = `${stack}-${service}`.toLowerCase().replace(/[^a-z\d]+/g, '-');
  return imageInSwarm(image === '' ? `${own.replace(/^-|-$/g, '')}:v1` : nameOf(image));
}

function imageNeed(folder: Folder, found: FolderStack, builds: readonly Build[]): ProjectNeed | undefined {
  const build = builds.find(lacksRegistry);
  if (!build) return undefined;
  const { service } = build;
  const image = imageFor(build, found.name);
  const users = [...found.stack!.services].filter(
    ([name, other]) => name === service || (other.image !== '' && other.image === build.image),
  );
  const edits = users.map(([name]) => ({ path: ['services', name, 'image'], set: image }));
  return {
    text: t`The other nodes cannot pull the image of ${service}. Its name must begin with a registry, as in ${image}.`,
    ...editing(folder, found, t`Use this name`, edits),
  };
}

function registryNeed(
  { stack }: FolderStack,
  builds: readonly Build[],
  { ports, fileServer, host, isImported }: Surroundings,
  deploy: string,
): ProjectNeed | undefined {
  const services = [...(stack?.services.values() ?? [])];
  const isMissing = ({ image }: { image: string }): boolean => !ports.includes(localRegistryPort(image)!);
  const local = [...builds, ...(isImported ? [] : services)].filter(({ image }) => localRegistryPort(image) !== null);
  const image = local.find(isMissing)?.image;
  if (image === undefined) return undefined;
  const port = localRegistryPort(image)!;
  if (!services.some((service) => service.ports?.some(({ published }) => published === port)))
    return {
      text: t`The nodes pull ${image} from a registry, and none runs on port ${port}. This starts one:`,
      command: registryCommand(port, fileServer ? { fileServer } : { node: host }),
    };
  return builds.length > 0
    ? { text: t`The registry is part of this stack, so it has to run before the first push:`, command: deploy }
    : undefined;
}

/** Lists the registries outside the swarm that images are pushed to, each with the account in the image's name. */
export function loginsFor(builds: readonly Build[]): { domain: string; user: string; image: string }[] {
  return builds.flatMap(({ image }) => {
    if (validateImage(image) !== null || REGISTRY_ON_HOST.test(image)) return [];
    const reference = parseImageReference(image);
    return reference ? { domain: reference.domain, user: reference.path.split('/')[0]!, image } : [];
  });
}

export const loginCommand = ({ domain, user }: { domain: string; user: string }): string =>
  `docker login -u ${user}${domain === 'docker.io' ? '' : ` ${domain}`}`;

/** A simulated registry takes any password. */
export const SIMULATED_PASSWORD = 'secret';

export const simulatedLogin = (login: { domain: string; user: string }): string =>
  `echo ${SIMULATED_PASSWORD} | ${loginCommand(login)} --password-stdin`;

function loginNeed(builds: readonly Build[], { isLoggedIn }: Surroundings): ProjectNeed | undefined {
  const login = loginsFor(builds).find(({ domain }) => !isLoggedIn(domain));
  if (!login) return undefined;
  const { image } = login;
  return {
    text: t`Pushing ${image} needs a login. Its registry is simulated and takes any password:`,
    command: simulatedLogin(login),
  };
}

function dockerfileNeed({ files }: Folder, build: Build): ProjectNeed {
  const { service, dockerfile } = build;
  const draft = firstDockerfile(filesBelow(files, prefixOf(build)));
  return {
    text: t`${service} is built from ${dockerfile}, which is not in this folder.`,
    ...(draft && { edit: { label: t`Write ${dockerfile}`, files: { [dockerfile]: draft } } }),
    ...(build.image !== '' && { isOptional: true }),
  };
}

/** Notices a Dockerfile that no service is built from, if only one image can be meant. */
function buildNeed(folder: Folder, found: FolderStack): ProjectNeed | undefined {
  const { stack, builds, stackFiles } = found;
  if (!stack || builds.length > 0 || !folder.files.has('Dockerfile') || stackFiles[0]!.includes('/')) return undefined;
  const isKnown = (image: string): boolean => metadataOf(image.replace(/(:[^/]*|@.*)$/, '')) !== undefined;
  const own = [...stack.services].filter(([, { image }]) => !isKnown(image));
  if (new Set(own.map(([, { image }]) => image)).size !== 1) return undefined;
  const service = own[0]![0];
  return {
    text: t`Nothing is built from your Dockerfile, because ${service} has no “build: .”.`,
    ...editing(folder, found, t`Add it`, [{ path: ['services', service, 'build'], set: '.' }]),
    isOptional: true,
  };
}
