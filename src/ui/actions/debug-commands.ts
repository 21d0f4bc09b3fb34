/** Builds the commands that run a tool or a shell in a container, or in a debug container if the image lacks it. */
import type { DebugInfo, DebugTool } from '../../protocol/debug-info.ts';

/** Docker accepts the first 12 digits of an id, as `docker ps` prints them. */
export const shortId = (container: string): string => container.slice(0, 12);

/** Returns a `docker exec` or `docker run` command without the program. `flags` apply to both. */
export function execPrefix(
  container: string,
  { tools, freeName }: DebugInfo,
  tool: DebugTool,
  ...flags: string[]
): string {
  const id = shortId(container);
  // Without -q, the progress of the pull would push the command out of sight.
  const debug = ['docker run --rm -q', ...flags, `--name ${freeName} --network container:${id} nicolaka/netshoot`];
  return (tools.includes(tool) ? ['docker exec', ...flags, id] : debug).join(' ');
}

export function shellCommand(container: string, info: DebugInfo): string {
  const shell = info.tools.includes('sh') && !info.tools.includes('bash') ? 'sh' : 'bash';
  return `${execPrefix(container, info, shell, '-it')} ${shell}`;
}

export const isShellOf = (container: string, command: string | null): boolean =>
  new RegExp(`^docker .*-it .*${shortId(container)}.* (ba)?sh$`).test(command ?? '');
