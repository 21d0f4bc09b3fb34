/**
 * Pulls, builds and pushes a project's images.
 * Source: `compose: pkg/compose/pull.go, build.go, build_classic.go, push.go`.
 * Simplified: images are built as with `DOCKER_BUILDKIT=0`, because the simulated daemon has only the legacy builder.
 */

import { parseImageReference, withDefaultTag } from '../../../docker/image-reference.ts';
import type { ApiChunk } from '../../../protocol/api.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import { imageOf, type Project, type ServiceConfig } from '../../compose/project/project.ts';
import { inDependencyOrder } from '../../compose/project/selection.ts';
import type { DockerClient } from '../client.ts';
import { ApiError, awaitAsResponse, CommandFailure, nullIfNotFound, orFail } from '../client.ts';
import { pairsQuery, readBuildContext, sendBuild, sendingLine } from '../image/send-build.ts';
import { authHeader } from '../registry/credentials.ts';
import { composeLabels } from './labels.ts';
import type { Operation } from './operation.ts';
import { allOf } from './stop-and-remove.ts';

/** Maps an image's name, as a service gives it, to its ID. */
export type Images = Map<string, string>;

export interface ImageOptions {
  /** `--build`: rebuilds images that already exist. */
  build: boolean;
  noBuild: boolean;
  /** `--pull`; empty: each service's own policy. */
  pull: string;
  quiet: boolean;
}

/** Pulls and builds what services need and the host lacks. */
export async function ensureImages(operation: Operation, settings: ImageOptions): Promise<Images> {
  const { project } = operation;
  const images = await localImages(operation);
  const missing = [...project.services].filter(([, service]) => mustPull(project, service, images, settings));
  const pulls = missing.map(async ([name, service]) => {
    try {
      images.set(service.image, await pullImage(operation, name, service, settings.quiet));
    } catch (error) {
      if (!canBeBuilt(project, service)) throw error;
    }
  });
  await allOf(pulls);
  if (pulls.length > 0) operation.progress.close();
  if (settings.noBuild) return images;
  await inDependencyOrder(project.services, 'forward', async (name, service) => {
    const image = imageOf(project, name);
    const isWanted = settings.build || service.pull_policy === 'build' || !images.has(image);
    if (service.build && isWanted) images.set(image, await buildImage(operation, name, service));
  });
  return images;
}

/** Returns null if the host lacks the image. */
export const localImageId = (api: DockerClient, image: string): Promise<string | null> =>
  api.get<{ Id: string }>(`/images/${image}/json`).then(({ Id }) => Id, nullIfNotFound);

async function localImages({ api, project }: Operation): Promise<Images> {
  const images: Images = new Map();
  for (const name of project.services.keys()) {
    const image = imageOf(project, name);
    const id = await localImageId(api, image);
    if (id !== null) images.set(image, id);
  }
  return images;
}

/**
 * Simplified: a buildable image is pulled only on request. Compose tries the registry first, but the simulated registry
 * has every name, so nothing would ever be built.
 */
function mustPull(project: Project, service: ServiceConfig, images: Images, { pull }: ImageOptions): boolean {
  const { image, pull_policy } = service;
  const policy = pull || pull_policy;
  if (image === '' || policy === 'never' || policy === 'build') return false;
  return policy === 'always' || (!images.has(image) && !canBeBuilt(project, service));
}

/** Returns true if this service, or another with the same image, has a `build` section. */
function canBeBuilt({ services }: Project, { build, image }: ServiceConfig): boolean {
  return build !== null || [...services.values()].some((other) => other.image === image && other.build !== null);
}

interface LayerMessage {
  id?: string;
  status?: string;
  progressDetail?: object;
}

/** Pulls one image; gives its ID. */
export async function pullImage(
  operation: Operation,
  name: string,
  service: ServiceConfig,
  quiet: boolean,
): Promise<string> {
  const { api, progress, process } = operation;
  const { image, build, platform } = service;
  progress.event({ id: name, status: 'working', text: 'Pulling' });
  const reference = parseImageReference(withDefaultTag(image));
  if (!reference) throw new CommandFailure('invalid reference format');
  const { domain, path, tag, digest } = reference;
  const query = { fromImage: `${domain}/${path}`, tag: digest ?? tag ?? 'latest', platform: platform || undefined };
  const headers = { 'X-Registry-Auth': authHeader(process, domain) };
  const show = (chunk: ApiChunk): void => {
    const { id, status = '', progressDetail } = ('json' in chunk ? chunk.json : {}) as LayerMessage;
    if (quiet || !id || !progressDetail) return;
    const isDone = ['Download complete', 'Already exists', 'Pull complete'].includes(status);
    progress.event({ id, parent: name, status: isDone ? 'done' : 'working', text: status });
  };
  try {
    await awaitAsResponse(await api.stream('POST', '/images/create', { query, headers }, show));
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const [status, text] = build ? (['warning', 'Warning'] as const) : (['error', 'Error'] as const);
    progress.event({ id: name, status, text, statusText: error.message });
    throw error;
  }
  progress.event({ id: name, status: 'done', text: 'Pulled' });
  return (await api.get<{ Id: string }>(`/images/${image}/json`)).Id;
}

/** The command-line options of `docker compose build`. */
export interface BuildOptions {
  args?: Readonly<Record<string, string>>;
  noCache?: boolean;
  pull?: boolean;
  quiet?: boolean;
}

/** Builds the image of a service; gives its ID. */
export async function buildImage(
  { api, process, progress, project }: Operation,
  name: string,
  service: ServiceConfig,
  { args = {}, noCache = false, pull = false, quiet = false }: BuildOptions = {},
): Promise<string> {
  const { context, dockerfile, target, labels, tags, platforms, dockerfile_inline, ...build } = service.build!;
  if (dockerfile_inline !== '') throw new CommandFailure('swarmscope: `dockerfile_inline` is not modelled here');
  if ((platforms ?? []).length > 1)
    throw new CommandFailure(
      "the classic builder doesn't support multi-arch build, set DOCKER_BUILDKIT=1 to use BuildKit",
    );
  const line = `Service ${name}`;
  progress.event({ id: line, status: 'working', statusText: 'Building' });
  const buildContext = orFail(
    readBuildContext(process, context, dockerfile === '' ? '' : resolvePath(context, dockerfile)),
  );
  const argsFromFile = [...(build.args ?? [])].flatMap(([key, value]): [string, string][] => {
    const text = value ?? project.variable(key);
    return text === undefined ? [] : [[key, text]];
  });
  const query = {
    buildargs: pairsQuery({ ...Object.fromEntries(argsFromFile), ...args }),
    labels: pairsQuery({ ...Object.fromEntries(labels ?? []), [composeLabels.builder]: 'classic' }),
    nocache: noCache || build.no_cache,
    pull: pull || build.pull,
    t: [imageOf(project, name), ...(tags ?? [])].join(','),
    target: target || undefined,
  };
  const stdout = {
    write: (text: string): void => (quiet ? undefined : progress.aside(() => process.stdout.write(text))),
    closed: false,
    terminal: null,
  };
  stdout.write(sendingLine(buildContext));
  const id = await sendBuild(api, buildContext, query, stdout, process.signal);
  progress.event({ id: line, status: 'done', statusText: 'Built' });
  return id;
}

/** Sends an image to its registry. */
export async function pushImage({ api, process, progress }: Operation, image: string, quiet: boolean): Promise<void> {
  const reference = parseImageReference(withDefaultTag(image));
  if (!reference) throw new CommandFailure('invalid reference format');
  const { domain, path, tag } = reference;
  const show = (chunk: ApiChunk): void => {
    const { id, status = '' } = ('json' in chunk ? chunk.json : {}) as LayerMessage;
    if (quiet || !id) return;
    const isDone = /^(pushed|layer already exists)$/i.test(status);
    progress.event({ id: `Pushing ${image}: ${id}`, status: isDone ? 'done' : 'working', text: status });
  };
  const parts = { query: { tag: tag ?? 'latest' }, headers: { 'X-Registry-Auth': authHeader(process, domain) } };
  await awaitAsResponse(await api.stream('POST', `/images/${domain}/${path}/push`, parts, show));
}
