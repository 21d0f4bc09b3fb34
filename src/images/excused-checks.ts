/** Health checks that pass although their command fails, because the simulation is the reason. */

import type { Container } from '../engine/runtime/container.ts';
import { saysAbsent } from '../lib/says-absent.ts';
import { wrongPortNote } from '../protocol/check-mismatch.ts';
import type { EarlierRules } from '../protocol/earlier-rules.ts';
import { runsStandIn } from './launch.ts';
import { portsCalledByCheck } from './servers/own-ports.ts';

/** A command, a query or an array was skipped, so the rest of the check lacks the output that it looks for. */
const SKIPPED = /^swarmscope: (the (SQL statement|Redis command|structure of an array) |.* is assumed to succeed)/m;
/** The check has failed by itself, before it met the server. */
const NEVER_ASKED = /^OCI runtime exec failed|^sh: syntax error|URL rejected|bad port/m;
/** A pipe or a command substitution. */
const EXAMINES_OUTPUT = /[^|]\|[^|]|\$\(|`/;
const USES_SHELL = /^CMD-SHELL |\b(ba|a|da)?sh( -\w+)* -\w*c /;
/** TLS, a process search or bash's sockets. */
const NEEDS_REAL_SERVER = /https:\/\/(localhost|127\.)|\b(pgrep|pidof)\b|\/dev\/tcp\//;
const RUNS_OWN_CODE = /(^|[\s/])(node|npm|yarn) /;
const FILE_TEST = /(?<!! )(?:\btest|\[) +-[defrsS] +["']?([^\s"';]+)/;
const MISSING_FILE = /([^\s':]+)'?: No such file or directory/;

/**
 * Simplified: a listening stand-in passes a check that examines what only the real server could provide, such as the
 * text of a response or a file that it writes. Any container passes a check of which a part was skipped. A check whose
 * tool is missing still fails.
 */
export function excusesCheck(container: Container, earlier: EarlierRules): boolean {
  const { config, listening, probing } = container;
  const isLenient = earlier.includes('lenientPrograms');
  if (!isLenient && probing?.lastGap === 'no-program') return false;
  if (noteOnCheck(container, earlier) !== null) return false;
  if (SKIPPED.test(probing?.output ?? '') || (!isLenient && probing?.lastGap === 'skipped')) return true;
  if (listening.length === 0 || !runsStandIn(container) || probing?.output.includes('not found')) return false;
  const test = config.health?.test.join(' ') ?? '';
  if (!isLenient && NEVER_ASKED.test(probing?.output ?? '')) return false;
  if (EXAMINES_OUTPUT.test(test) && (isLenient || USES_SHELL.test(test))) return true;
  if (RUNS_OWN_CODE.test(test) && !earlier.includes('standInCode')) return true;
  return NEEDS_REAL_SERVER.test(test) || looksForOwnFile(container, test);
}

/** Returns a note if the container's program listens on none of the ports that its health check calls. */
export function noteOnCheck(container: Container, earlier: EarlierRules): string | null {
  const { config, listening } = container;
  if (earlier.includes('standInCode') || /^(host$|container:)/.test(config.mode ?? '')) return null;
  const open = [...new Set(listening.flatMap(({ port, protocol }) => (protocol === 'tcp' ? port : [])))];
  const called = portsCalledByCheck(config);
  if (called.length === 0 || called.some((port) => open.includes(port))) return null;
  if (open.length > 0) return wrongPortNote(called[0]!, open);
  return runsStandIn(container) ? `swarmscope: nothing listens on port ${called[0]} yet.` : null;
}

/** The real program may write any file, except one that Docker supplies or that the container's command manages. */
function looksForOwnFile({ config, probing }: Container, test: string): boolean {
  const path = (FILE_TEST.exec(test) ?? MISSING_FILE.exec(probing?.output ?? ''))?.[1];
  if (path === undefined || saysAbsent(path) || path.startsWith('/run/secrets/')) return false;
  const isSupplied = config.mounts.some(({ target, readOnly }) => readOnly && path.startsWith(target));
  return !isSupplied && ![...config.entrypoint, ...config.command].some((word) => word.includes(path));
}
