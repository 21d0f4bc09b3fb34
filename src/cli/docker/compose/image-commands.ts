/** `docker compose build`, `pull`, `push`. Source: `compose: cmd/compose/build.go, pull.go, push.go`. */

import type { Project } from '../../compose/project/project.ts';
import { inDependencyOrder, withSelected } from '../../compose/project/selection.ts';
import { toRecord } from '../../opts/key-value.ts';
import { describeError, orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { buildFlags, pullFlags, pushFlags } from './flags.ts';
import { buildImage, localImageId, pullImage, pushImage } from './images.ts';
import { type Operation, projectOf, runOperation, withProgress } from './operation.ts';
import { allOf } from './stop-and-remove.ts';

const TAG_OTHER_THAN_LATEST = /:(?!latest$)[^/]+$/;

/** Returns the named services, and their dependencies only on request. */
async function servicesOf(context: CommandContext, withDependencies: boolean): Promise<Project> {
  const project = await projectOf(context, context.args);
  return withDependencies ? project : orFail(withSelected(project, context.args, 'alone'));
}

export async function build(context: CommandContext): Promise<number> {
  const { flags } = context;
  const project = await servicesOf(context, flags.get(buildFlags.withDependencies));
  const settings = {
    args: toRecord(flags.get(buildFlags.buildArg)),
    noCache: flags.get(buildFlags.noCache),
    pull: flags.get(buildFlags.pull),
    quiet: flags.get(buildFlags.quiet),
  };
  await withProgress(context, 'Building', async (progress) => {
    const operation = runOperation(context, project, progress);
    await inDependencyOrder(project.services, 'forward', async (name, service) => {
      if (service.build) await buildImage(operation, name, service, settings);
    });
    if (flags.get(buildFlags.push)) await pushAll(operation, false, false);
  });
  return 0;
}

export async function pull(context: CommandContext): Promise<number> {
  const { err, flags } = context;
  const project = await servicesOf(context, flags.get(pullFlags.includeDeps));
  const toBuild: string[] = [];
  await withProgress(context, 'Pulling', async (progress) => {
    const operation = runOperation(context, project, progress);
    const skip = (id: string, why: string): void => progress.event({ id, status: 'done', text: `Skipped${why}` });
    const serviceByImage = new Map<string, string>();
    await allOf(
      [...project.services].map(async ([name, service]) => {
        const { image, pull_policy, build: buildConfig } = service;
        const policy = flags.get(pullFlags.policy) || pull_policy;
        if (image === '') return skip(name, ' - No image to be pulled');
        if (policy === 'never' || policy === 'build') return skip(name, '');
        if (buildConfig && flags.get(pullFlags.ignoreBuildable)) return skip(name, ' - Image can be built');
        const pullingService = serviceByImage.get(image);
        if (pullingService !== undefined) return skip(name, ` - Image is already being pulled by ${pullingService}`);
        serviceByImage.set(image, name);
        const pullsOnlyIfMissing = ['missing', 'if_not_present'].includes(policy) && TAG_OTHER_THAN_LATEST.test(image);
        if (pullsOnlyIfMissing && (await localImageId(operation.api, image)))
          return skip(name, ' - Image is already present locally');
        try {
          await pullImage(operation, name, service, flags.get(pullFlags.quiet));
        } catch (error) {
          // A failed pull is tolerated if the image can be built instead, or if the user asked to ignore failures.
          if (describeError(error) === null || (!buildConfig && !flags.get(pullFlags.ignoreFailures))) throw error;
          if (buildConfig) toBuild.push(name);
        }
      }),
    );
  });
  if (toBuild.length > 0)
    err(
      `WARNING: Some service image(s) must be built from source by running:\n    docker compose build ${toBuild.join(' ')}\n`,
    );
  return 0;
}

export async function push(context: CommandContext): Promise<number> {
  const { flags } = context;
  const project = await servicesOf(context, flags.get(pushFlags.includeDeps));
  await withProgress(context, 'Pushing', (progress) =>
    pushAll(runOperation(context, project, progress), flags.get(pushFlags.quiet), flags.get(pushFlags.ignoreFailures)),
  );
  return 0;
}

/** Pushes only the images that the project builds and names. */
async function pushAll(operation: Operation, quiet: boolean, ignoresFailures: boolean): Promise<void> {
  const { process, progress, project } = operation;
  await allOf(
    [...project.services].map(async ([name, { build: buildConfig, image }]) => {
      if (!buildConfig || image === '') return progress.event({ id: name, status: 'done', text: 'Skipped' });
      for (const tag of [image, ...(buildConfig.tags ?? [])]) {
        try {
          await pushImage(operation, tag, quiet);
        } catch (error) {
          const line = describeError(error);
          if (line === null || !ignoresFailures) throw error;
          progress.aside(() => process.stderr.write(`Pushing ${name}: ${line}\n`));
        }
      }
    }),
  );
}
