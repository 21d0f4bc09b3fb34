/**
 * Selects the daemon for a command line: `--host`, `--context`, `DOCKER_HOST`, `DOCKER_CONTEXT`, the current context,
 * or the local one.
 * Source: `cli: cli/command/cli.go` (`resolveContextName`, `resolveDockerEndpoint`).
 */

import type { Process } from '../../shell/process.ts';
import type { ParsedFlags } from '../flags/flag-set.ts';
import { currentContext, DEFAULT_CONTEXT, findContext, notFound } from './context/context-store.ts';
import { hostAt } from './endpoint.ts';
import { contextFlag, hostFlag, tlsCaFlag, tlsFlag, tlsVerifyFlag } from './root-flags.ts';

const FAILED = 'Failed to initialize: unable to resolve docker endpoint: ';

/** Returns the process connected to the selected daemon, or an error. */
export function withDaemon(process: Process, flags: ParsedFlags): { process: Process } | { diagnostic: string } {
  const hosts = flags.get(hostFlag);
  if (hosts.length > 1) return { diagnostic: `${FAILED}Specify only one -H` };
  const named = flags.get(contextFlag);
  if (hosts.length === 1 && named !== '')
    return { diagnostic: 'conflicting options: cannot specify both --host and --context' };
  if ((flags.get(tlsFlag) || flags.get(tlsVerifyFlag)) && process.host.files.read(flags.get(tlsCaFlag)) === null)
    return { diagnostic: `${FAILED}open ${flags.get(tlsCaFlag)}: no such file or directory` };
  if (hosts.length === 1) return { process: withEndpoint(process, hosts[0]!) };
  const name = named === '' ? currentContext(process) : named;
  const context = findContext(process, name);
  if (!context) return { diagnostic: FAILED + notFound(process, name) };
  const isEnvironment = name === DEFAULT_CONTEXT && named === '';
  return {
    process: withEndpoint(
      process,
      isEnvironment ? (process.env.get('DOCKER_HOST') ?? '') : storedContext(context.host, name),
    ),
  };
}

/** The default context refers to the local daemon. */
function storedContext(host: string, name: string): string {
  return name === DEFAULT_CONTEXT ? '' : host;
}

function withEndpoint(process: Process, address: string): Process {
  const isTls = (process.env.get('DOCKER_TLS_VERIFY') ?? '') !== '';
  return { ...process, host: hostAt(process.host, address, isTls) };
}
