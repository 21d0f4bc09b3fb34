/**
 * `docker compose up`, `create`, `scale`. Source: `compose: cmd/compose/up.go, create.go, scale.go`, `pkg/compose/up.go`.
 * Simplified: a second Ctrl-C does not kill the containers that the first one stops.
 */

import type { ContainerInspect, ContainerSummary } from '../../../docker/engine-api.ts';
import { type Project, type ServiceConfig, scaleOf } from '../../compose/project/project.ts';
import { withSelected } from '../../compose/project/selection.ts';
import type { ParsedFlags } from '../../flags/flag-set.ts';
import { CommandFailure, DockerClient, nullIfNotFound, type OpenStream, orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { interruptedStatus } from '../root.ts';
import { containersOf, numberOf, serviceOf, shortNameOf } from './containers.ts';
import { type CreateOptions, createContainers } from './converge.ts';
import { createFlags, timeout, upFlags } from './flags.ts';
import { stopServices } from './lifecycle.ts';
import { LogPrinter } from './log-printer.ts';
import { projectOf, runOperation, withProgress } from './operation.ts';
import { quietProgress } from './progress.ts';
import { startContainers, waitForAll } from './start.ts';

export async function up(context: CommandContext): Promise<number> {
  const { args, flags } = context;
  const diagnostic = validateUpFlags(flags);
  if (diagnostic !== null) return context.fail(diagnostic);
  const selected = await projectOf(context, args);
  if (selected.services.size === 0) return context.fail('no service selected');
  const project = scaled(flags.get(upFlags.noDeps) ? orFail(withSelected(selected, args, 'alone')) : selected, flags);
  const isDetached = flags.get(upFlags.detach) || flags.get(upFlags.wait);
  await withProgress(context, 'Running', async (progress) => {
    const operation = runOperation(context, project, progress);
    await createContainers(operation, createOptions(context));
    if (!isDetached || flags.get(upFlags.noStart)) return;
    await startContainers(operation);
    if (flags.get(upFlags.wait)) await waitForAll(operation, flags.get(upFlags.waitTimeout));
  });
  return isDetached || flags.get(upFlags.noStart) ? 0 : new Attached(context, project).run();
}

/** Returns an error for conflicting flags. */
function validateUpFlags(flags: ParsedFlags): string | null {
  const { abortOnExit, abortOnFailure, attach, attachDependencies, detach, wait } = upFlags;
  const stopsAll = flags.get(abortOnExit) || flags.get(upFlags.exitCodeFrom) !== '';
  if (stopsAll && flags.get(abortOnFailure))
    return '--abort-on-container-failure cannot be combined with --abort-on-container-exit';
  const isAttached =
    stopsAll || flags.get(abortOnFailure) || flags.get(attach).length > 0 || flags.get(attachDependencies);
  if (isAttached && (flags.get(detach) || flags.get(wait)))
    return `--${flags.get(wait) ? 'wait' : 'detach'} cannot be combined with --abort-on-container-exit, --abort-on-container-failure, --attach, --attach-dependencies or --watch`;
  if (flags.get(upFlags.renewVolumes) && flags.get(createFlags.noRecreate))
    return '--no-recreate and --renew-anon-volumes are incompatible';
  if (flags.get(upFlags.alwaysRecreateDeps) && flags.get(createFlags.noRecreate))
    return '--always-recreate-deps and --no-recreate are incompatible';
  return validateCreateFlags(flags);
}

function validateCreateFlags(flags: ParsedFlags): string | null {
  if (flags.get(createFlags.build) && flags.get(createFlags.noBuild)) return '--build and --no-build are incompatible';
  if (flags.get(createFlags.forceRecreate) && flags.get(createFlags.noRecreate))
    return '--force-recreate and --no-recreate are incompatible';
  return null;
}

export function createOptions({ args, flags }: CommandContext): CreateOptions {
  const unlessForced = flags.get(createFlags.noRecreate) ? 'never' : 'if changed';
  const pull = flags.get(createFlags.pull);
  if (!['policy', 'always', 'missing', 'never', 'build'].includes(pull))
    throw new CommandFailure(`invalid --pull option "${pull}"`);
  return {
    images: {
      build: flags.get(createFlags.build),
      noBuild: flags.get(createFlags.noBuild),
      pull: pull === 'policy' ? '' : pull,
      quiet: flags.get(createFlags.quietPull),
    },
    services: args,
    recreate: flags.get(createFlags.forceRecreate) ? 'always' : unlessForced,
    recreateDependencies: flags.get(upFlags.alwaysRecreateDeps) ? 'always' : unlessForced,
    removeOrphans: flags.get(createFlags.removeOrphans),
    keepsVolumes: !flags.get(upFlags.renewVolumes),
    timeout: flags.changed(timeout) ? flags.get(timeout) : null,
  };
}

/** Applies flags such as `--scale web=3` to the project. */
function scaled(project: Project, flags: ParsedFlags): Project {
  return withScales(
    project,
    flags.get(createFlags.scale).map((text) => {
      const [, name = '', count = ''] = /^([^=]+)=(\d+)$/.exec(text) ?? [];
      if (name === '') throw new CommandFailure(`invalid --scale option "${text}". Should be SERVICE=NUM`);
      return [name, Number(count)];
    }),
  );
}

function withScales(project: Project, scales: readonly (readonly [name: string, count: number])[]): Project {
  const services = new Map<string, ServiceConfig>(project.services);
  for (const [name, scale] of scales) {
    const service = services.get(name);
    if (!service) throw new CommandFailure(`no such service: ${name}: not found`);
    services.set(name, { ...service, scale });
  }
  for (const [name, service] of services)
    if (scaleOf(service) > 1 && service.container_name !== '')
      throw new CommandFailure(
        `WARNING: The "${name}" service is using the custom container name "${service.container_name}". Docker requires each container to have a unique name. Remove the custom name to scale the service`,
      );
  return { ...project, services };
}

export async function create(context: CommandContext): Promise<number> {
  const diagnostic = validateCreateFlags(context.flags);
  if (diagnostic !== null) return context.fail(diagnostic);
  const project = scaled(await projectOf(context, context.args), context.flags);
  await withProgress(context, 'Creating', (progress) =>
    createContainers(runOperation(context, project, progress), createOptions(context)),
  );
  return 0;
}

/** `docker compose scale web=3`. */
export async function scale(context: CommandContext): Promise<number> {
  if (context.args.length === 0) return context.fail('requires at least 1 arg(s), only received 0');
  const scales: [string, number][] = [];
  for (const text of context.args) {
    const [, name = '', count = ''] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    if (name === '') return context.fail(`invalid scale specifier: ${text}`);
    if (!/^\d+$/.test(count)) return context.fail(`invalid scale specifier: can't parse replica value as int: ${text}`);
    scales.push([name, Number(count)]);
  }
  const names = scales.map(([name]) => name);
  const selected = await projectOf(context, names);
  const alone = context.flags.get(upFlags.noDeps) ? orFail(withSelected(selected, names, 'alone')) : selected;
  await withProgress(context, 'Scaling', async (progress) => {
    const operation = runOperation(context, withScales(alone, scales), progress);
    await createContainers(operation, { ...createOptions(context), services: names });
    await startContainers(operation);
  });
  return 0;
}

function byServiceAndNumber(a: ContainerSummary, b: ContainerSummary): number {
  if (serviceOf(a) === serviceOf(b)) return numberOf(a) - numberOf(b);
  return serviceOf(a) < serviceOf(b) ? -1 : 1;
}

/** Runs `up` without `--detach`: starts the containers and prints their output until they exit or Ctrl-C stops them. */
class Attached {
  readonly #context: CommandContext;
  readonly #project: Project;
  /** This client ignores Ctrl-C, because it must then stop the containers. */
  readonly #api: DockerClient;
  readonly #printer: LogPrinter;
  readonly #cancels = new Set<() => void>();
  #isEnding = false;
  #exitCode = 0;

  constructor(context: CommandContext, project: Project) {
    const { flags, process } = context;
    this.#context = context;
    this.#project = project;
    this.#api = new DockerClient(process.host.api);
    this.#printer = new LogPrinter(process.stdout, {
      hasColor: !flags.get(upFlags.noColor),
      hasPrefix: !flags.get(upFlags.noPrefix),
    });
  }

  async run(): Promise<number> {
    const context = this.#context;
    const { signal } = context.process;
    const all = await containersOf(this.#api, this.#project.name, {
      all: true,
      services: [...this.#project.services.keys()],
    });
    const shown = all.filter((container) => this.#isShown(serviceOf(container))).sort(byServiceAndNumber);
    for (const container of shown) this.#printer.register(shortNameOf(container));
    context.out(`Attaching to ${shown.map(shortNameOf).join(', ')}\n`);
    let interrupt: () => void = () => undefined;
    const interrupted = new Promise<'interrupted'>((resolve) => {
      interrupt = () => resolve('interrupted');
    });
    signal.addEventListener('abort', interrupt);
    if (signal.aborted) interrupt();
    context.process.finishAfterInterrupt?.();
    try {
      // Attaches before starting, so that no output is lost. Then waits for every container to exit, or for Ctrl-C.
      const following = await Promise.all(shown.map((container) => this.#follow(container)));
      const starting = startContainers({ ...runOperation(context, this.#project, quietProgress), api: this.#api });
      const ended = Promise.all([starting, ...following.map(({ ended }) => ended)]).then(() => 'ended' as const);
      if ((await Promise.race([ended, interrupted])) === 'ended') return this.#exitCode;
      this.#isEnding = true;
      context.err('Gracefully stopping...\n');
      await this.#stopAll();
      return interruptedStatus;
    } finally {
      signal.removeEventListener('abort', interrupt);
      for (const cancel of this.#cancels) cancel();
    }
  }

  #isShown(service: string): boolean {
    const { args, flags } = this.#context;
    const named = flags.get(upFlags.attach);
    if (flags.get(upFlags.noAttach).includes(service)) return false;
    if (named.length > 0) return named.includes(service);
    const isAsked = args.length === 0 || args.includes(service) || flags.get(upFlags.attachDependencies);
    return isAsked && this.#project.services.get(service)?.attach !== false;
  }

  async #stopAll(): Promise<void> {
    await withProgress(this.#context, 'Stopping', (progress) =>
      stopServices({ api: this.#api, progress }, this.#project, [], null),
    );
  }

  /** Prints the container's output until its final exit. Resolves once the stream is attached. */
  async #follow(container: ContainerSummary): Promise<{ ended: Promise<void> }> {
    const first = await this.#attach(container);
    const follow = async (): Promise<void> => {
      for (let stream: OpenStream | null = first; stream;) {
        await stream.done;
        if (this.#isEnding) return;
        const state = await this.#stateOf(container);
        if (!state) return;
        const name = shortNameOf(container);
        this.#printer.finish(name);
        this.#printer.status(name, `exited with code ${state.ExitCode}`);
        const isRestarted = state.Running || state.Restarting;
        stream = isRestarted ? await this.#attach(container) : null;
        if (!isRestarted) await this.#handleExit(serviceOf(container), state.ExitCode);
      }
    };
    return { ended: follow() };
  }

  async #attach(container: ContainerSummary): Promise<OpenStream> {
    const query = { stream: '1', stdout: '1', stderr: '1' };
    const stream = await this.#api.stream('POST', `/containers/${container.Id}/attach`, { query }, (chunk) => {
      if ('stream' in chunk && !this.#isEnding) this.#printer.write(shortNameOf(container), chunk.text);
    });
    this.#cancels.add(stream.cancel);
    return stream;
  }

  /** Returns null if the container has been removed. */
  async #stateOf({ Id }: ContainerSummary): Promise<ContainerInspect['State'] | null> {
    return this.#api.get<ContainerInspect>(`/containers/${Id}/json`).then(({ State }) => State, nullIfNotFound);
  }

  /** With some flags, one container's exit stops all the others. */
  async #handleExit(service: string, exitCode: number): Promise<void> {
    const { flags, err } = this.#context;
    const exitCodeService = flags.get(upFlags.exitCodeFrom);
    const stopsAll =
      flags.get(upFlags.abortOnExit) || exitCodeService !== '' || (flags.get(upFlags.abortOnFailure) && exitCode !== 0);
    if (!stopsAll || this.#isEnding) return;
    this.#isEnding = true;
    this.#exitCode = exitCode;
    err('Aborting on container exit...\n');
    await this.#stopAll();
    if (exitCodeService === '' || exitCodeService === service) return;
    const [exitCodeContainer] = await containersOf(this.#api, this.#project.name, {
      all: true,
      services: [exitCodeService],
    });
    this.#exitCode = (exitCodeContainer && (await this.#stateOf(exitCodeContainer))?.ExitCode) ?? exitCode;
  }
}
