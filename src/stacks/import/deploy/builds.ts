/** Finds the images that a stack builds, and words the commands that build and push them. */
import type { StackFile } from '../../../cli/compose/stack-file.ts';
import { isWithin } from '../../../protocol/host-files.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import { quoted } from '../../recreate/swarm-commands.ts';

export interface Build {
  service: string;
  /** Empty if the service names none. */
  image: string;
  /** Relative to the project's folder if it is in it. */
  context: string;
  dockerfile: string;
  /** The further flags of `docker build`. */
  flags: string[];
}

/** `folder` is the project's, and `base` that of the first stack file. Both are absolute. */
export function buildsOf(stack: StackFile, folder: string, base: string): Build[] {
  const named = (path: string): string =>
    path === folder ? '.' : isWithin(path, folder) ? path.slice(folder.replace(/\/$/, '').length + 1) : path;
  return [...stack.services].flatMap(([service, { image, build }]) => {
    if (build.context === '' && build.dockerfile === '' && build.target === '') return [];
    const context = resolvePath(base, build.context || '.');
    const dockerfile = named(resolvePath(context, build.dockerfile || 'Dockerfile'));
    const pair = (key: string, value: string | null): string => (value === null ? key : `${key}=${value}`);
    const flags = [
      ...(build.dockerfile === '' ? [] : ['-f', dockerfile]),
      ...(build.target === '' ? [] : ['--target', build.target]),
      ...[...(build.args ?? [])].flatMap(([key, value]) => ['--build-arg', pair(key, value)]),
      ...[...(build.labels ?? [])].flatMap(([key, value]) => ['--label', pair(key, value)]),
    ];
    return { service, image, context: named(context), dockerfile, flags };
  });
}

/** The beginning of the names of a build's files. */
export const prefixOf = ({ context }: Build): string => (context === '.' ? '' : `${context}/`);

/** All images are built before any is pushed. Services that share an image build it once. */
export function buildCommands(builds: readonly Build[]): string[] {
  const distinct = builds.filter((build) => builds.find(({ image }) => image === build.image) === build);
  return [
    ...distinct.map(
      ({ image, flags, context }) => `docker build ${['-t', image, ...flags, context].map(quoted).join(' ')}`,
    ),
    ...distinct.map(({ image }) => `docker push ${quoted(image)}`),
  ];
}

/** Returns the port of the registry that an image's name expects on each node's own address, or null. */
export function localRegistryPort(image: string): number | null {
  const port = /^(?:localhost|127\.0\.0\.1):(\d+)\//.exec(image)?.[1];
  return port === undefined ? null : Number(port);
}

/** Without a file server, the registry stays on the node that has its images. */
export function registryCommand(port: number, storage: { fileServer: string } | { node: string }): string {
  const mount = '--mount src=images,dst=/var/lib/registry';
  const kept =
    'node' in storage
      ? `--constraint node.hostname==${storage.node} ${mount}`
      : `${mount},volume-opt=type=nfs,volume-opt=o=addr=${storage.fileServer},volume-opt=device=:/srv/images`;
  return `docker service create --name registry -p ${port}:5000 ${kept} registry:3`;
}
