/**
 * The daemon's checks of log drivers and their options. `moby: daemon/logger/factory.go ValidateLogOpts`; messages as
 * recorded.
 * Simplified: remote log drivers accept any option, and their destination is always reachable.
 */
import { type ContainerConfig, logConfigOf } from './container.ts';

export const LOG_DRIVERS: readonly string[] = [
  'awslogs',
  'fluentd',
  'gcplogs',
  'gelf',
  'journald',
  'json-file',
  'local',
  'splunk',
  'syslog',
];

/** The options of the drivers that write files. */
const FILE_OPTION = /^(max-(file|size|buffer-size)|compress|(labels|env)(-regex)?|tag|mode|cache-.+)$/;
/** `go-units: size.go` */
const SIZE = /^\d+(\.\d+)? ?([kmgtp]i?)?b?$/i;

/** Returns an error if the log driver or its options are invalid, or null. */
export function validateLogOptions(config: ContainerConfig, plugins: readonly string[] = []): string | null {
  const { driver, options } = logConfigOf(config);
  const { mode } = options;
  if (driver === 'none') return null;
  if (mode && mode !== 'blocking' && mode !== 'non-blocking') return `logger: logging mode not supported: ${mode}`;
  if (plugins.includes(driver)) return null;
  if (!LOG_DRIVERS.includes(driver)) return `error looking up logging plugin ${driver}: plugin "${driver}" not found`;
  if (driver === 'gelf' && !options['gelf-address']) return 'gelf-address is a required parameter';
  if (driver === 'awslogs' && !options['awslogs-group']) return "must specify a value for log opt 'awslogs-group'";
  const unknown = Object.keys(options).find((name) => !FILE_OPTION.test(name));
  if (unknown === undefined) return null;
  if (driver === 'json-file') return `unknown log opt '${unknown}' for json-file log driver`;
  return driver === 'local' ? `unknown log opt '${unknown}' for log driver local` : null;
}

/** Returns an error if the log driver cannot start, or null. */
export function validateLogger(config: ContainerConfig): string | null {
  const { driver, options } = logConfigOf(config);
  const failed = (why: string): string =>
    `failed to create task for container: failed to initialize logging driver: ${why}`;
  const size = options['max-size'];
  if (driver === 'json-file' && size !== undefined && !SIZE.test(size)) return failed(`invalid size: '${size}'`);
  const asksItsHost = driver === 'fluentd' && !options['fluentd-address'] && options['fluentd-async'] !== 'true';
  return asksItsHost ? failed('dial tcp 127.0.0.1:24224: connect: connection refused') : null;
}
