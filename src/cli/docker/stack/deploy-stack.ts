/**
 * Deploys a stack: creates its networks, secrets, configs and services, or updates the existing ones.
 * Source: `cli: cli/command/stack/swarm/deploy.go, deploy_composefile.go`.
 * Simplified: objects are processed in name order. Docker iterates over Go maps, whose order is random.
 */

import type { Config, Info, Network, Secret, Service, ServiceSpec } from '../../../docker/engine-api.ts';
import type { DeployedService } from '../../../protocol/command-report.ts';
import { HOME } from '../../../shell/shell.ts';
import { convertFileObjects } from '../../compose/convert-file-objects.ts';
import { convertNetworks, type StackNetworks } from '../../compose/convert-networks.ts';
import { isUserDefined } from '../../compose/convert-service.ts';
import { descoped, imageLabel, scoped } from '../../compose/namespace.ts';
import type { StackFile } from '../../compose/stack-file.ts';
import { CommandFailure, type DockerClient, describeOrRethrow, forStep, nullIfNotFound, orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { waitOnService } from '../progress/service-progress.ts';
import { createService, updateService } from '../service/send-service.ts';
import { deployFlags } from './deploy-flags.ts';
import { differencesOf } from './differences.ts';
import { removableServices, removeObjects } from './remove-objects.ts';
import { serviceSpecs } from './service-specs.ts';
import { type DeployableStack, loadForDeployment } from './stack-files.ts';
import { checkStackName, stackNetworksOf, stackServicesOf } from './stack-objects.ts';

/** `docker stack deploy`. */
export async function deployStack(context: CommandContext): Promise<number> {
  const [stack = ''] = context.args;
  checkStackName(stack);
  const loaded = orFail(await loadForDeployment(context));
  const { flags } = context;
  const resolve = flags.get(deployFlags.resolveImage);
  if (!isResolveImage(resolve)) return context.fail(`Invalid option ${resolve} for flag --resolve-image`);
  if (flags.get(deployFlags.detach) && !flags.changed(deployFlags.detach)) context.err(detachNotice);
  const services = await deploy(context, stack, loaded, resolve);
  return flags.get(deployFlags.detach) ? 0 : waitOnServices(context, services);
}

type ResolveImage = 'always' | 'changed' | 'never';

function isResolveImage(text: string): text is ResolveImage {
  return text === 'always' || text === 'changed' || text === 'never';
}

const detachNotice = `Since --detach=false was not specified, tasks will be created in the background.
In a future release, --detach=false will become the default.
`;

/** Returns the IDs of the deployed services. */
async function deploy(
  context: CommandContext,
  stack: string,
  { file, context: loadContext, ...notes }: DeployableStack,
  resolve: ResolveImage,
): Promise<string[]> {
  const { api } = context;
  const info = await api.get<Info>('/info');
  if (!info.Swarm?.ControlAvailable) throw new CommandFailure(notManager);
  if (context.flags.get(deployFlags.prune)) await pruneServices(context, stack, file);
  const networks = convertNetworks(stack, file);
  await checkExternalNetworks(api, networks.external);
  await createNetworks(context, stack, networks);
  await createFileObjects(context, 'secret', orFail(convertFileObjects(stack, file.secrets, loadContext)));
  await createFileObjects(context, 'config', orFail(convertFileObjects(stack, file.configs, loadContext)));
  return deployServices(context, stack, orFail(await serviceSpecs(api, stack, file)), notes, resolve);
}

const notManager =
  'this node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again';

/** Removes the stack's services that the files no longer define. */
async function pruneServices(context: CommandContext, stack: string, { services }: StackFile): Promise<void> {
  const existing = await stackServicesOf(context.api, stack).catch((error: unknown) => {
    context.err(`Failed to list services: ${describeOrRethrow(error)}\n`);
    return [];
  });
  const orphans = existing.filter(({ Spec }) => !services.has(descoped(stack, Spec.Name ?? '')));
  await removeObjects(context, 'service', removableServices(orphans));
}

async function checkExternalNetworks(api: DockerClient, names: readonly string[]): Promise<void> {
  for (const name of names.filter(isUserDefined)) {
    const network = await api.get<Network>(`/networks/${name}`).catch(nullIfNotFound);
    if (network?.Scope === 'swarm') continue;
    const problem = network
      ? `it is not in the right scope: "${network.Scope}" instead of "swarm"`
      : 'could not be found. You need to create a swarm-scoped network before the stack is deployed';
    throw new CommandFailure(`network "${name}" is declared as external, but ${problem}`);
  }
}

async function createNetworks({ api, out }: CommandContext, stack: string, { create }: StackNetworks): Promise<void> {
  const existing = new Set((await stackNetworksOf(api, stack)).map(({ Name }) => Name));
  for (const body of create.filter(({ Name }) => !existing.has(Name))) {
    out(`Creating network ${body.Name}\n`);
    await forStep(`failed to create network ${body.Name}`, api.post('/networks/create', { body }));
  }
}

/** Existing objects are updated. Their labels can change, but their data cannot. */
async function createFileObjects(
  { api, out }: CommandContext,
  kind: 'secret' | 'config',
  specs: readonly { Name?: string }[],
): Promise<void> {
  for (const body of specs) {
    const name = body.Name ?? '';
    const existing = await api.get<Secret | Config>(`/${kind}s/${name}`).catch(nullIfNotFound);
    if (existing === null) {
      out(`Creating ${kind} ${name}\n`);
      await forStep(`failed to create ${kind} ${name}`, api.post(`/${kind}s/create`, { body }));
    } else {
      const query = { version: String(existing.Version.Index) };
      await forStep(`failed to update ${kind} ${name}`, api.post(`/${kind}s/${existing.ID}/update`, { query, body }));
    }
  }
}

async function deployServices(
  context: CommandContext,
  stack: string,
  specs: ReadonlyMap<string, ServiceSpec>,
  { omissions, unset }: Pick<DeployableStack, 'omissions' | 'unset'>,
  resolve: ResolveImage,
): Promise<string[]> {
  const existing = new Map((await stackServicesOf(context.api, stack)).map((service) => [service.Spec.Name, service]));
  const deployed: DeployedService[] = [];
  try {
    for (const [name, spec] of specs) {
      const service = existing.get(scoped(stack, name));
      const id = service
        ? await updateStackService(context, service, spec, resolve)
        : await createStackService(context, spec, resolve);
      deployed.push({ id, name: scoped(stack, name), ...omissions.get(name)! });
    }
  } finally {
    // Reports the deployed services to the page even after a failure, but the file only if all were deployed.
    const services = [...specs].map(([name, { Mode }]) => {
      const replicas = Mode?.Replicated?.Replicas;
      const before = existing.get(scoped(stack, name))?.Spec.Mode?.Replicated?.Replicas;
      return { name, ...(typeof replicas === 'number' && { replicas }), ...(typeof before === 'number' && { before }) };
    });
    const paths = context.flags.get(deployFlags.composeFiles);
    const differences = differencesOf(stack, deployed, [...existing.values()], unset);
    const { cwd: directory } = context.process;
    const file = {
      stack,
      paths,
      ...(directory !== HOME && { directory }),
      services,
      ...(differences.length > 0 && { differences }),
    };
    context.reports.deployed(deployed, deployed.length === specs.size ? file : null);
  }
  return deployed.map(({ id }) => id);
}

async function createStackService(
  { api, out, flags, process }: CommandContext,
  spec: ServiceSpec,
  resolve: ResolveImage,
): Promise<string> {
  out(`Creating service ${spec.Name}\n`);
  const options = { queryRegistry: resolve !== 'never', registryAuth: flags.get(deployFlags.registryAuth) && process };
  return (await forStep(`failed to create service ${spec.Name}`, createService(api, spec, options))).id;
}

/** An unchanged image keeps its pinned digest, unless `--resolve-image` is `always`. */
async function updateStackService(
  { api, out, err, flags, process }: CommandContext,
  service: Service,
  spec: ServiceSpec,
  resolve: ResolveImage,
): Promise<string> {
  out(`Updating service ${spec.Name} (id: ${service.ID})\n`);
  const image = spec.TaskTemplate.ContainerSpec?.Image;
  const isSameImage = image === service.Spec.Labels?.[imageLabel];
  const keepsImage = isSameImage && resolve !== 'always';
  const { ContainerSpec: container, ForceUpdate } = service.Spec.TaskTemplate;
  const task = {
    ...spec.TaskTemplate,
    ...(keepsImage && { ContainerSpec: { ...spec.TaskTemplate.ContainerSpec, Image: container?.Image } }),
    // Preserves the counter, so that a deploy does not force an update.
    ForceUpdate,
  };
  const options = {
    queryRegistry: resolve === 'always' || (resolve === 'changed' && !isSameImage),
    registryAuth: flags.get(deployFlags.registryAuth) && process,
  };
  const updating = updateService(api, service, { ...spec, TaskTemplate: task }, {}, options);
  for (const warning of await forStep(`failed to update service ${spec.Name}`, updating)) err(`${warning}\n`);
  return service.ID;
}

/** Waits for one after the other. */
async function waitOnServices(context: CommandContext, ids: readonly string[]): Promise<number> {
  const errors: string[] = [];
  for (const id of ids) {
    const error = await waitOnService(context, id, context.flags.get(deployFlags.quiet));
    if (error !== null) errors.push(`${id}: ${error}`);
  }
  return errors.length === 0 ? 0 : context.fail(errors.join('\n'));
}
