/** Reads a Dockerfile's `HEALTHCHECK`. `moby/buildkit: frontend/dockerfile/instructions/parse.go parseHealthcheck` */
import { parseDuration } from '../../../lib/go-template/go-duration.ts';
import { type ParseResult, parsed, unparsable } from '../../../lib/go-template/parse-result.ts';
import type { HealthCheck } from '../../runtime/container.ts';

const DURATIONS = new Map<string, 'interval' | 'timeout' | 'startPeriod' | 'startInterval'>([
  ['interval', 'interval'],
  ['timeout', 'timeout'],
  ['start-period', 'startPeriod'],
  ['start-interval', 'startInterval'],
]);

/** Parses everything after `HEALTHCHECK`. `listOf` reads the exec form. */
export function parseHealthCheck(rest: string, listOf: (text: string) => string[] | null): ParseResult<HealthCheck> {
  const [, flags = '', word = '', command = ''] = /^((?:--\S+\s*)*)(\S*)\s*(.*)$/s.exec(rest) ?? [];
  const type = word.toUpperCase();
  const health: HealthCheck = { test: ['NONE'], interval: 0, timeout: 0, startPeriod: 0, startInterval: 0, retries: 0 };
  if (type === '') return unparsable('HEALTHCHECK requires at least one argument');
  if (type === 'NONE') return command === '' ? parsed(health) : unparsable('HEALTHCHECK NONE takes no arguments');
  for (const flag of flags.match(/\S+/g) ?? []) {
    const problem = applyFlag(health, flag);
    if (problem !== null) return unparsable(problem);
  }
  if (type !== 'CMD') return unparsable(`Unknown type "${type}" in HEALTHCHECK (try CMD)`);
  const list = listOf(command);
  if (command === '' || list?.length === 0) return unparsable('Missing command after HEALTHCHECK CMD');
  return parsed({ ...health, test: list ? ['CMD', ...list] : ['CMD-SHELL', command] });
}

function applyFlag(health: HealthCheck, flag: string): string | null {
  const [name = '', value] = flag.slice(2).replace(/["']/g, '').split('=');
  const field = DURATIONS.get(name);
  if (!field && name !== 'retries') return `unknown flag: --${name}`;
  if (value === undefined) return `missing a value on flag: --${name}`;
  if (!field) {
    if (!/^-?\d+$/.test(value)) return `strconv.ParseInt: parsing "${value}": invalid syntax`;
    health.retries = Number(value);
    return health.retries < 0 ? `--retries cannot be negative (${value})` : null;
  }
  const nanos = parseDuration(value);
  if (!nanos.ok) return nanos.message;
  if (nanos.value !== 0 && nanos.value < 1e6) return `Interval "${name}" cannot be less than 1ms`;
  health[field] = Math.round(nanos.value / 1000);
  return null;
}
