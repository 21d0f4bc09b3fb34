/** Prepares an imported scenario for a stack that is built from its sources, and tries those builds. */
import type { StackFile } from '../../../cli/compose/stack-file.ts';
import { FILE_SERVER, registryRequest } from '../../../content/scenarios/my-app.ts';
import type { Start } from '../../../protocol/start.ts';
import type { CommandRunner } from '../../../sandbox/commands/command-runner.ts';
import { HOME } from '../../../shell/shell.ts';
import { type Files, folderOf } from '../project-files.ts';
import { type Build, buildCommands, buildsOf, localRegistryPort } from './builds.ts';
import { loginsFor, simulatedLogin } from './plan-project.ts';

const BUILD_SECONDS = 300;
/** Wide enough that no message is wrapped. */
const COLUMNS = 2000;

/** Lists the builds whose Dockerfile is among the files. The import keeps their sources. */
export const ownBuilds = (files: Files, stack: StackFile, stackFile: string): Build[] =>
  buildsOf(stack, HOME, folderOf(stackFile)).filter(({ dockerfile }) => files.has(dockerfile));

/** Adds a file server, and the registry of `builds`. Their images are no longer supplied, except the `failed` ones. */
export function withOwnCode(start: Start, builds: readonly Build[], failed: ReadonlyMap<string, string>): Start {
  const { provisions = {}, imported, requests = [] } = start;
  const isBuilt = (name: string): boolean => !failed.has(name) && builds.some(({ image }) => image === name);
  const [port] = builds.flatMap(({ image }) => localRegistryPort(image) ?? []);
  return {
    ...start,
    provisions: {
      ...provisions,
      fileServers: [...new Set([FILE_SERVER, ...(provisions.fileServers ?? [])])],
      ...(provisions.images && { images: provisions.images.filter((image) => !isBuilt(image)) }),
    },
    ...(port !== undefined && { requests: [...requests, registryRequest(port)] }),
    imported: {
      ...imported!,
      assumptions: imported!.assumptions.filter(({ id }) => !isBuilt(id.replace('external:image ', ''))),
    },
  };
}

/** The commands that bring the images into their registries. */
export const publishCommands = (builds: readonly Build[]): string[] => [
  ...new Set(loginsFor(builds).map(simulatedLogin)),
  ...buildCommands(builds),
];

/** Builds and pushes each image. Returns the error of each that has failed, by its name. */
export async function tryBuilds(
  runner: CommandRunner,
  host: string,
  builds: readonly Build[],
): Promise<Map<string, string>> {
  const failed = new Map<string, string>();
  for (const build of builds.filter((one) => one === builds.find(({ image }) => image === one.image))) {
    const { exit, screen } = await runner.run(host, publishCommands([build]).join(' && '), COLUMNS, BUILD_SECONDS);
    if (exit !== 0) failed.set(build.image, screen.findLast((line) => line.trim() !== '') ?? '');
  }
  return failed;
}
