/**
 * Makes of the containers that a project has those that it is to have: what has changed is made anew, what is missing is made, what is too much goes.
 * Source: `compose: pkg/compose/convergence.go, create.go` (`create`).
 */
import type { ContainerInspect, ContainerSummary } from '../../../protocol/engine-api.ts';
import { type Project, type ServiceConfig, scaleOf } from '../../compose/project/project.ts';
import { inDependencyOrder } from '../../compose/project/selection.ts';
import { describeError } from '../client.ts';
import { withHostFiles } from '../container/host-files.ts';
import { containerRequest, serviceHash } from './container-request.ts';
import { containersOf, lineOf, nameOf, numberOf, orphansOf, serviceOf } from './containers.ts';
import { ensureImages, type Images, type ImageWishes } from './images.ts';
import { composeLabels, isOneOff } from './labels.ts';
import { ensureNetworks, ensureVolumes, NOT_HERE_YET } from './networks-and-volumes.ts';
import type { Work } from './operation.ts';
import { giveFiles } from './secrets-and-configs.ts';
import { allOf, stopAndRemove, stopContainer } from './stop-and-remove.ts';

type Recreate = 'if changed' | 'always' | 'never';

/** What the user wishes beside the files. */
export interface CreateWishes {
  images: ImageWishes;
  /** Services that were named; none: all. What they depend on is there, too. */
  services: readonly string[];
  recreate: Recreate;
  recreateDependencies: Recreate;
  removeOrphans: boolean;
  /** Volumes without a name go on to the next container. */
  keepsVolumes: boolean;
  /** Seconds before a container is killed; null: its own. */
  timeout: number | null;
}

export async function createContainers(work: Work, wishes: CreateWishes): Promise<void> {
  const { api, project } = work;
  const images = await ensureImages(work, wishes.images);
  const networks = await ensureNetworks(work);
  await ensureVolumes(work);
  const there = await containersOf(api, project.name, { all: true, oneOff: 'too' });
  await lookAfterOrphans(work, orphansOf(project, there), wishes);
  const convergence = new Convergence(
    work,
    wishes,
    images,
    networks,
    there.filter((one) => !isOneOff(one)),
  );
  await inDependencyOrder(project.services, 'forward', (name, service) => convergence.ensureService(name, service));
}

async function lookAfterOrphans(work: Work, orphans: readonly ContainerSummary[], wishes: CreateWishes): Promise<void> {
  if (orphans.length === 0) return;
  if (wishes.removeOrphans) {
    await allOf(orphans.map((container) => stopAndRemove(work, container)));
    return;
  }
  if (/^(1|t|true)$/i.test(work.project.variable('COMPOSE_IGNORE_ORPHANS') ?? '')) return;
  const names = orphans.map(nameOf).join(' ');
  work.warn(
    `Found orphan containers ([${names}]) for this project. If you removed or renamed this service in your compose file, you can run this command with the --remove-orphans flag to clean it up.`,
  );
}

/** `shop-web-1`, or the name that the file gives. */
export function containerName(
  { name: project }: Project,
  name: string,
  service: ServiceConfig,
  number: number,
): string {
  return service.container_name || `${project}-${name}-${number}`;
}

class Convergence {
  readonly #work: Work;
  readonly #wishes: CreateWishes;
  readonly #images: Images;
  readonly #networks: ReadonlyMap<string, string>;
  readonly #there: readonly ContainerSummary[];

  constructor(
    work: Work,
    wishes: CreateWishes,
    images: Images,
    networks: ReadonlyMap<string, string>,
    there: readonly ContainerSummary[],
  ) {
    this.#work = work;
    this.#wishes = wishes;
    this.#images = images;
    this.#networks = networks;
    this.#there = there;
  }

  async ensureService(name: string, declared: ServiceConfig): Promise<void> {
    const { api, progress, project } = this.#work;
    const service = await withSharedNetwork(this.#work, declared);
    const wanted = scaleOf(service);
    const { services, recreate, recreateDependencies } = this.#wishes;
    const policy = services.length === 0 || services.includes(name) ? recreate : recreateDependencies;
    const isObsolete = (container: ContainerSummary): boolean => this.#mustRecreate(name, service, container, policy);
    // Those that are up to date and have low numbers stay.
    const containers = this.#there
      .filter((container) => serviceOf(container) === name)
      .sort((a, b) => Number(isObsolete(a)) - Number(isObsolete(b)) || numberOf(a) - numberOf(b));
    const changes = containers.map(async (container, at) => {
      if (at >= wanted) return stopAndRemove(this.#work, container, { seconds: this.#wishes.timeout });
      if (isObsolete(container)) return this.#recreate(name, service, container);
      const line = { id: lineOf(container), status: 'done' } as const;
      if (container.State === 'running') progress.event({ ...line, statusText: 'Running' });
      else if (container.State === 'exited') progress.event({ ...line, statusText: 'Created' });
      else if (container.State === 'paused') await api.post(`/containers/${container.Id}/unpause`);
    });
    const next = Math.max(0, ...containers.map(numberOf)) + 1;
    const missing = Array.from({ length: Math.max(0, wanted - containers.length) }, (_, at) => next + at);
    const additions = missing.map((number) =>
      this.#create(name, service, number, containerName(project, name, service, number)),
    );
    await allOf([...changes, ...additions]);
  }

  #mustRecreate(name: string, service: ServiceConfig, container: ContainerSummary, policy: Recreate): boolean {
    if (policy !== 'if changed') return policy === 'always';
    const { Labels, NetworkSettings } = container;
    if (Labels[composeLabels.configHash] !== serviceHash(service)) return true;
    const image = this.#images.get(service.image || `${this.#work.project.name}-${name}`);
    if ((Labels[composeLabels.image] ?? image) !== image) return true;
    const attached = Object.values(NetworkSettings.Networks).map(({ NetworkID }) => NetworkID);
    return [...(service.networks?.keys() ?? [])].some((key) => {
      const id = this.#networks.get(key);
      return id !== undefined && id !== NOT_HERE_YET && !attached.includes(id);
    });
  }

  async #create(name: string, service: ServiceConfig, number: number, containerName: string): Promise<void> {
    const { progress } = this.#work;
    const id = `Container ${containerName}`;
    progress.event({ id, status: 'working', statusText: 'Creating' });
    try {
      await makeContainer(this.#work, name, service, {
        name: containerName,
        number,
        imageId: this.#imageId(name, service),
      });
    } catch (error) {
      progress.event({ id, status: 'error', statusText: describeError(error) ?? 'Error' });
      throw error;
    }
    progress.event({ id, status: 'done', statusText: 'Created' });
  }

  #imageId(name: string, service: ServiceConfig): string | undefined {
    return this.#images.get(service.image || `${this.#work.project.name}-${name}`);
  }

  /** The new one is made under another name, the old one goes, the new one gets its name. */
  async #recreate(name: string, service: ServiceConfig, old: ContainerSummary): Promise<void> {
    const { api, progress, project } = this.#work;
    await this.#stopDependents(name);
    const id = lineOf(old);
    progress.event({ id, status: 'working', statusText: 'Recreate' });
    const number = numberOf(old);
    const final = containerName(project, name, service, number);
    try {
      const created = await makeContainer(this.#work, name, service, {
        name: `${old.Id.slice(0, 12)}_${final}`,
        number,
        imageId: this.#imageId(name, service),
        inherits: this.#wishes.keepsVolumes ? old : null,
        labels: { [composeLabels.replaces]: old.Id },
        alias: final,
      });
      const { timeout } = this.#wishes;
      await api.post(`/containers/${old.Id}/stop`, { query: { t: timeout === null ? undefined : String(timeout) } });
      await api.delete(`/containers/${old.Id}`);
      await api.post(`/containers/${created}/rename`, { query: { name: final } });
    } catch (error) {
      progress.event({ id, status: 'error', statusText: describeError(error) ?? 'Error' });
      throw error;
    }
    progress.event({ id, status: 'done', statusText: 'Recreated' });
  }

  /** Those that are to start again with it (`depends_on.*.restart`). */
  async #stopDependents(name: string): Promise<void> {
    const dependents = [...this.#work.project.services].filter(([, { depends_on }]) => depends_on?.get(name)?.restart);
    const names = dependents.map(([dependent]) => dependent);
    const running = this.#there.filter((one) => one.State === 'running' && names.includes(serviceOf(one)));
    await allOf(running.map((container) => stopContainer(this.#work, container, null)));
  }
}

/** `network_mode: service:db` means the network of that service's container. */
export async function withSharedNetwork({ api, project }: Work, service: ServiceConfig): Promise<ServiceConfig> {
  const other = /^service:(.*)$/.exec(service.network_mode)?.[1];
  if (other === undefined) return service;
  const [first] = await containersOf(api, project.name, { all: true, services: [other] });
  return first ? { ...service, network_mode: `container:${first.Id}` } : service;
}

type Making = Parameters<typeof containerRequest>[3];

/** Makes one container, with its secrets and configs in it; gives its ID. */
export async function makeContainer(work: Work, name: string, service: ServiceConfig, wishes: Making): Promise<string> {
  const { api, progress, project } = work;
  const query = { name: wishes.name, platform: service.platform || undefined };
  const body = withHostFiles(work.process.host.files, containerRequest(project, name, service, wishes));
  const { Id, Warnings } = await api.post<Pick<ContainerInspect, 'Id'> & { Warnings?: string[] | null }>(
    '/containers/create',
    { query, body },
  );
  for (const warning of Warnings ?? []) progress.event({ id: name, status: 'warning', text: warning });
  await giveFiles(work, Id, service);
  return Id;
}
