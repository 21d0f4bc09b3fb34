/** Builds the command with which a container calls a service: ping, nc, curl or wget, depending on the port. */
import { NOT_HTTP } from '../../../docker/behaviour/settings.ts';
import type { DebugInfo, DebugTool } from '../../../protocol/debug-info.ts';
import { execPrefix } from '../../actions/debug-commands.ts';

/** Most simulated servers give up their own calls after 5 s. This is longer, so that their error arrives. */
export const TIMEOUT_SECONDS = 6;
const REDIS_PORT = 6379;
const TLS_PORTS = [443, 8443, 9443];

export interface CallCommand {
  command: string;
  tool: DebugTool;
}

/**
 * Returns the command that `container` runs to call the service `name`. Without a port it pings `tasks.NAME`, because
 * the caller's own node would answer a ping to the service's virtual IP.
 */
export function callCommand(container: string, info: DebugInfo, name: string, port: number | null): CallCommand {
  const commandWith = (tool: DebugTool, args: string, ...flags: string[]): CallCommand => ({
    tool,
    command: `${execPrefix(container, info, tool, ...flags)} ${tool} ${args}`,
  });
  if (port === null) return commandWith('ping', `-c 1 -W ${TIMEOUT_SECONDS} tasks.${name}`);
  if (port === REDIS_PORT) {
    // Few images have redis-cli, but Redis also takes a command as a line of text.
    const { tool, command } = commandWith('nc', `-v -w ${TIMEOUT_SECONDS} ${name} ${port}`, '-i');
    return { tool, command: `echo PING | ${command}` };
  }
  if (NOT_HTTP.has(port)) return commandWith('nc', `-zv -w ${TIMEOUT_SECONDS} ${name} ${port}`);
  if (TLS_PORTS.includes(port)) return commandWith('curl', `-ksS -m ${TIMEOUT_SECONDS} https://${name}:${port}`);
  const url = port === 80 ? `http://${name}` : `http://${name}:${port}`;
  // Uses wget only in a BusyBox image (it has `ash`) without curl, because GNU's wget would try 20 times.
  return info.tools.includes('ash') && !info.tools.includes('curl')
    ? commandWith('wget', `-qO- -T ${TIMEOUT_SECONDS} ${url}`)
    : commandWith('curl', `-sS -m ${TIMEOUT_SECONDS} ${url}`);
}
