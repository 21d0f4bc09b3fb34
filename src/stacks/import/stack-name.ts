/** Names a stack after its file, folder or address. */

/** Names of files, folders and branches that say nothing about the application. */
const GENERIC =
  /^((docker|compose|stacks?|swarm|deploy(ment)?|prod(uction)?|override|main|master|head|refs|heads|raw|blob|[\da-f]{32,})(-|$))*$/;

const MAX_LENGTH = 30;
/** Of a service, a network, a secret or a config, with the stack's name and an underscore before it. */
const MAX_OBJECT_NAME = 63;

/** `longest` is the length of the longest name that the stack puts its own in front of. */
export function stackName(source: string, longest: number): string {
  const length = Math.max(1, Math.min(MAX_LENGTH, MAX_OBJECT_NAME - 1 - longest));
  return wholeName(source)
    .slice(0, length)
    .replace(/[-_]+$/, '');
}

export function wholeName(source: string): string {
  const path = source.replace(/^[a-z]+:\/\/[^/]*([^?#]*).*$/is, (_, rest: string) =>
    rest.replace(/%[\da-f]{2}/gi, '-'),
  );
  const names = path
    .replace(/\.(ya?ml|json|txt)$/i, '')
    .split(/[/\\]/)
    .map(valid)
    .filter((name) => name !== '');
  const own = names.findLast((name) => !GENERIC.test(name))?.replace(/^(docker-compose|docker-stack|compose)-/, '');
  return own ?? names.at(-1) ?? 'stack';
}

function valid(name: string): string {
  return name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[^a-z\d_]+/g, '-')
    .replace(/^[-_]+|[-_]+$/g, '');
}
