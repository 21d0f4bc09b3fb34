/**
 * Commands that act on one container of a service (`run`, `exec`, `attach`, `cp`), and `stats`. They find the container
 * and delegate to `docker container`.
 * Source: `compose: pkg/compose/run.go, exec.go, cp.go`, `cmd/compose/run.go`.
 */

import { sha256 } from '../../../lib/sha256.ts';
import type { Project, ServiceConfig } from '../../compose/project/project.ts';
import { serviceShape } from '../../compose/project/project.ts';
import { withSelected } from '../../compose/project/selection.ts';
import { decode } from '../../compose/shape.ts';
import type { Value } from '../../compose/value.ts';
import { toRecord } from '../../opts/key-value.ts';
import { splitWords } from '../../opts/shell-words.ts';
import { orFail } from '../client.ts';
import type { Command, CommandContext } from '../command.ts';
import { attachCommand } from '../container/attach.ts';
import { cpCommand } from '../container/cp.ts';
import { execCommand } from '../container/exec.ts';
import { startCommand } from '../container/signals.ts';
import { statsCommand } from '../container/stats.ts';
import { runAny } from '../root.ts';
import { containerOf, containersOf, nameOf } from './containers.ts';
import { createContainers, createServiceContainer, withSharedNetwork } from './converge.ts';
import { execFlags, index, runFlags, statsFlags } from './flags.ts';
import { ensureImages } from './images.ts';
import { composeLabels } from './labels.ts';
import { projectOf, projectOrName, runOperation, withProgress } from './operation.ts';
import { startContainers } from './start.ts';
import { createOptions } from './up.ts';

function delegate({ process }: CommandContext, command: Command, words: readonly string[]): Promise<number> {
  return runAny(process, { command, path: `docker ${command.name}` }, words);
}

/**
 * Allocates a TTY if there is a terminal, unless a flag says otherwise.
 * Simplified: redirected input does not need `-T`. Compose checks only the output and then fails.
 */
function wantsTerminal({ flags, process }: CommandContext): boolean {
  const hasTerminal = process.stdout.terminal !== null && process.stdin.isTerminal;
  return flags.changed(execFlags.noTty) ? !flags.get(execFlags.noTty) : hasTerminal;
}

export async function exec(context: CommandContext): Promise<number> {
  const { api, args, fail, flags } = context;
  if (args.length < 2) return fail(`requires at least 2 arg(s), only received ${args.length}`);
  const [service = '', ...command] = args;
  const { name } = await projectOrName(context);
  const { Id } = await containerOf(api, name, service, flags.get(index));
  const words = [
    ...(flags.get(execFlags.interactive) ? ['--interactive'] : []),
    ...(wantsTerminal(context) ? ['--tty'] : []),
    ...(flags.get(execFlags.detach) ? ['--detach'] : []),
    ...(flags.get(execFlags.privileged) ? ['--privileged'] : []),
    ...flags.get(execFlags.env).map((variable) => `--env=${variable}`),
    `--user=${flags.get(execFlags.user)}`,
    `--workdir=${flags.get(execFlags.workdir)}`,
  ];
  return delegate(context, execCommand, [...words, Id, ...command]);
}

/** `docker compose run`: starts a one-off container for a service. */
export async function run(context: CommandContext): Promise<number> {
  const { args, fail, flags, out, process } = context;
  const [name, ...command] = args;
  if (name === undefined) return fail('requires at least 1 arg(s), only received 0');
  if (flags.get(runFlags.publish).length > 0 && flags.get(runFlags.servicePorts))
    return fail('--service-ports and --publish are incompatible');
  const selected = await projectOf(context, [name]);
  const project = flags.get(runFlags.noDeps) ? orFail(withSelected(selected, [name], 'alone')) : selected;
  const service = withRunFlags(context, project.services.get(name)!, command);
  await startDependencies(context, project, name);
  const slug = sha256(`${project.name} ${name} ${process.host.clock.now()}`);
  const id = await withProgress(context, 'Creating', async (progress) => {
    const operation = runOperation(context, orFail(withSelected(project, [name], 'alone')), progress);
    const images = await ensureImages(operation, createOptions(context).images);
    return createServiceContainer(operation, name, await withSharedNetwork(operation, service), {
      name: flags.get(runFlags.name) || `${project.name}-${name}-run-${slug.slice(0, 12)}`,
      number: null,
      imageId: [...images.values()][0],
      autoRemove: flags.get(runFlags.rm),
      attachesStdin: flags.get(runFlags.interactive) && !flags.get(runFlags.detach),
      hasAliases: flags.get(runFlags.useAliases),
      labels: { ...toRecord(flags.get(runFlags.label)), [composeLabels.slug]: slug },
    });
  });
  if (!flags.get(runFlags.detach))
    return delegate(context, startCommand, [
      '--attach',
      ...(flags.get(runFlags.interactive) ? ['--interactive'] : []),
      id,
    ]);
  await context.api.post(`/containers/${id}/start`);
  out(`${id}\n`);
  return 0;
}

/** Also creates the project's networks and volumes, even if there is nothing to start. */
async function startDependencies(context: CommandContext, project: Project, name: string): Promise<void> {
  const services = new Map([...project.services].filter(([other]) => other !== name));
  const disabled = new Map([...project.disabled, [name, project.services.get(name)!]]);
  await withProgress(context, 'Running', async (progress) => {
    const operation = runOperation(context, { ...project, services, disabled }, progress);
    await createContainers(operation, { ...createOptions(context), services: [] });
    if (services.size > 0) await startContainers(operation);
  });
}

/** Applies the flags of `run` to the service. */
function withRunFlags(context: CommandContext, service: ServiceConfig, command: readonly string[]): ServiceConfig {
  const { flags, process } = context;
  const environment = new Map(service.environment ?? []);
  for (const variable of flags.get(runFlags.env)) {
    const [key = '', ...value] = variable.split('=');
    environment.set(key, value.length > 0 ? value.join('=') : (process.env.get(key) ?? null));
  }
  const entrypoint = flags.changed(runFlags.entrypoint) ? orFail(splitWords(flags.get(runFlags.entrypoint))) : null;
  // As in `docker run`, a new entrypoint drops the default command.
  const defaultCommand = entrypoint ? [] : service.command;
  const given = asConfig({ ports: flags.get(runFlags.publish), volumes: flags.get(runFlags.volume) });
  return {
    ...service,
    tty: wantsTerminal(context) && !flags.get(runFlags.detach),
    stdin_open: flags.get(runFlags.interactive),
    command: command.length > 0 ? [...command] : defaultCommand,
    entrypoint: entrypoint?.map(String) ?? service.entrypoint,
    environment,
    user: flags.get(runFlags.user) || service.user,
    working_dir: flags.get(runFlags.workdir) || service.working_dir,
    cap_add: [...(service.cap_add ?? []), ...flags.get(runFlags.capAdd)],
    cap_drop: [...(service.cap_drop ?? []), ...flags.get(runFlags.capDrop)],
    ports: flags.get(runFlags.servicePorts) ? service.ports : given.ports,
    volumes: [...(service.volumes ?? []), ...(given.volumes ?? [])],
  };
}

/** Parses `-p 80:80` and `-v data:/data` like the same entries in a Compose file. */
function asConfig({ ports, volumes }: { ports: readonly string[]; volumes: readonly string[] }): ServiceConfig {
  return orFail(
    decode(
      serviceShape,
      new Map<string, Value>([
        ['ports', [...ports]],
        ['volumes', [...volumes]],
      ]),
    ),
  );
}

export async function attach(context: CommandContext): Promise<number> {
  const { api, args, fail, flags } = context;
  if (args.length !== 1) return fail(`accepts 1 arg(s), received ${args.length}`);
  const { name } = await projectOrName(context);
  return delegate(context, attachCommand, [(await containerOf(api, name, args[0]!, flags.get(index))).Id]);
}

/** `web:/etc/hosts .`, `./file web:/tmp`. */
export async function cp(context: CommandContext): Promise<number> {
  const { api, args, fail, flags } = context;
  if (args.length !== 2) return fail(`"docker compose cp" requires exactly 2 arguments.`);
  const { name } = await projectOrName(context);
  const words: string[] = [];
  for (const argument of args) {
    const [, service, path] = /^([^./:][^:]*):(.*)$/.exec(argument) ?? [];
    const container = service === undefined ? null : await containerOf(api, name, service, flags.get(index));
    words.push(container ? `${nameOf(container)}:${path}` : argument);
  }
  return delegate(context, cpCommand, words);
}

export async function stats(context: CommandContext): Promise<number> {
  const { api, args, flags, fail } = context;
  const { name } = await projectOrName(context);
  const containers = await containersOf(api, name, { all: flags.get(statsFlags.all), services: args });
  if (containers.length === 0) return fail(`no containers for project "${name}"`);
  const words = [
    ...(flags.get(statsFlags.noStream) ? ['--no-stream'] : []),
    ...(flags.get(statsFlags.noTrunc) ? ['--no-trunc'] : []),
    ...(flags.get(statsFlags.format) === '' ? [] : [`--format=${flags.get(statsFlags.format)}`]),
  ];
  return delegate(context, statsCommand, [...words, ...containers.map(nameOf).sort()]);
}
