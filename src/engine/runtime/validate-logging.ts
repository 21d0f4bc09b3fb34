/**
 * What a daemon says of log drivers and their options. `moby: daemon/logger/factory.go ValidateLogOpts`; words as recorded.
 * Simplified: drivers that send logs elsewhere take any option, and find whom they are told to send to.
 */
import { type ContainerConfig, logConfigOf } from './container.ts';

/** Of the drivers that write files. */
const FILE_OPTION = /^(max-(file|size|buffer-size)|compress|(labels|env)(-regex)?|tag|mode|cache-.+)$/;
/** `go-units: size.go` */
const SIZE = /^\d+(\.\d+)? ?([kmgtp]i?)?b?$/i;

/** Why no container can be made with its log driver and options, or null. */
export function logOptionTrouble(config: ContainerConfig): string | null {
  const { driver, options } = logConfigOf(config);
  const { mode } = options;
  if (driver === 'none') return null;
  if (mode && mode !== 'blocking' && mode !== 'non-blocking') return `logger: logging mode not supported: ${mode}`;
  if (driver === 'gelf' && !options['gelf-address']) return 'gelf-address is a required parameter';
  if (driver === 'awslogs' && !options['awslogs-group']) return "must specify a value for log opt 'awslogs-group'";
  const unknown = Object.keys(options).find((name) => !FILE_OPTION.test(name));
  if (unknown === undefined) return null;
  if (driver === 'json-file') return `unknown log opt '${unknown}' for json-file log driver`;
  return driver === 'local' ? `unknown log opt '${unknown}' for log driver local` : null;
}

/** Why its log driver does not start, or null. */
export function loggerTrouble(config: ContainerConfig): string | null {
  const { driver, options } = logConfigOf(config);
  const failed = (why: string): string => `failed to initialize logging driver: ${why}`;
  const size = options['max-size'];
  if (driver === 'json-file' && size !== undefined && !SIZE.test(size)) return failed(`invalid size: '${size}'`);
  const asksItsHost = driver === 'fluentd' && !options['fluentd-address'] && options['fluentd-async'] !== 'true';
  return asksItsHost ? failed('dial tcp 127.0.0.1:24224: connect: connection refused') : null;
}
