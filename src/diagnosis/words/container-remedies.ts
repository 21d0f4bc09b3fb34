/** Explains well-known reasons why a container does not run. Each list has the cause first and the remedy last. */

import { t } from '@lingui/core/macro';
import { parseImageReference } from '../../docker/image-reference.ts';
import { comparedMemorySizes } from './wording.ts';

const MEBIBYTE = 2 ** 20;

export function memoryAdvice({
  limitBytes,
  neededBytes,
}: {
  limitBytes: number;
  neededBytes: number | null;
}): string[] {
  const [limit, need] = comparedMemorySizes(limitBytes, Math.ceil((neededBytes ?? 0) / MEBIBYTE) * MEBIBYTE);
  const exitCode = t`Exit code 137 is 128 plus 9, the number of SIGKILL.`;
  if (neededBytes === null || limitBytes === 0)
    return [
      t`The program took more and more memory, until the kernel killed it.`,
      exitCode,
      t`A higher limit only delays this. Make the program use less memory.`,
    ];
  return [
    t`The program needs about ${need}, but its limit is ${limit}, so the kernel killed it.`,
    exitCode,
    t`Raise the limit with \`--limit-memory\` for a service, or with \`--memory\` for a container.`,
  ];
}

export const platformAdvice = (): string[] => [
  t`The image is not built for the platform of these nodes.`,
  t`Use an image or tag for their platform, or add a node that matches the image.`,
];

export function bindAdvice(error: string, node: string): string[] {
  const path = /bind source path does not exist: (.*)/.exec(error)?.[1];
  if (path === undefined) return [];
  return [
    t`${node} had no ${path} to mount at the last attempt.`,
    t`A bind mount uses a path of the node that runs the task. Swarm neither creates nor copies it.`,
    t`Provide it on every node: copy a file there, or create a folder with \`mkdir -p ${path}\`. Or use a config for a file, and a volume for a folder.`,
  ];
}

export function wrongPlatformAdvice(
  { platform, architecture }: { platform: string; architecture: string },
  node: string,
): string[] {
  return [
    t`The image is built for ${platform}, which the ${architecture} processor of ${node} cannot execute.`,
    t`Use an image for both platforms, or keep the service on matching nodes with a \`node.platform.arch\` constraint.`,
  ];
}

export function registryAdvice(image: string, node: string): [cause: string, remedy: string] {
  const [address = ''] = image.split('/');
  const [, port = '5000'] = address.split(':');
  return [
    t`${node} reaches no registry at ${address}.`,
    /^(localhost|127\.)/.test(address)
      ? t`On each node, this address is that node itself. Run the registry as a service that publishes port ${port}, and push the image to it.`
      : t`Check that a registry runs there, and that ${node} can reach it. A node does not know the names of services.`,
  ];
}

export function loginAdvice(reason: 'no-login' | 'wrong-login', image: string): string[] {
  const { domain = 'docker.io' } = parseImageReference(image) ?? {};
  const login = domain === 'docker.io' ? 'docker login' : `docker login ${domain}`;
  return [
    reason === 'no-login'
      ? t`The registry requires a login, and the nodes do not have yours.`
      : t`The registry rejected the login that is stored with the service.`,
    t`Run \`${login}\`, then create, update or deploy the service with \`--with-registry-auth\`.`,
  ];
}

export const immutableAdvice = (): [cause: string, remedy: string] => [
  t`The content of a config or secret never changes.`,
  t`Create one with a new name, switch the service to it, and then remove the old one.`,
];
