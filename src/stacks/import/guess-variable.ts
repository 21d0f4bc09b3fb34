/** Makes up a variable's value from where it stands in the stack file. */
import { isMapping, type Mapping } from '../../cli/compose/value.ts';
import type { VariableUse } from '../../cli/compose/variable-uses.ts';
import { guessByName, knownServerIn, type Surroundings, usualPort, wordOf } from './guess-by-name.ts';

/** Fields that take the same value whatever the variable is called. */
const BY_FIELD: readonly (readonly [field: RegExp, value: string])[] = [
  [/(replicas|parallelism|max_replicas_per_node|max-file)$/, '1'],
  [/(retries|max_attempts)$/, '3'],
  [/(max_failure_ratio|oom_score_adj|\.uid|\.gid)$/, '0'],
  [/^ulimits\.|\.pids$/, '65536'],
  [/^(secrets|configs)\.mode$/, '292'],
  [/(disable|privileged|read_only|stdin_open|tty|nocopy|^internal|^external)$/, 'false'],
  [/^attachable$/, 'true'],
  [/(interval|timeout|_period|delay|monitor|window)$/, '10s'],
  [/limits\.memory$/, '1024M'],
  [/(\.memory|size)$/, '64M'],
  [/limits\.cpus$/, '1'],
  [/\.cpus$/, '0.1'],
  [/^deploy\.mode$/, 'replicated'],
  [/endpoint_mode$/, 'vip'],
  [/\.condition$/, 'any'],
  [/\.order$/, 'stop-first'],
  [/failure_action$/, 'pause'],
  [/\.spread$/, 'node.labels.zone'],
  [/^ports\.mode$/, 'ingress'],
  [/^ports\.protocol$/, 'tcp'],
  [/^volumes\.type$/, 'bind'],
  [/^logging\.driver$/, 'json-file'],
  [/^restart$/, 'always'],
  [/^stop_signal$/, 'SIGTERM'],
  [/^user$/, '0'],
  [/^dns$|ipv4_address$/, '192.0.2.1'],
  [/^driver_opts\.type$/, 'nfs'],
  [/mtu$/, '1450'],
];

/** Free text, in which an empty value is no mistake. */
export const isFreeText = ({ section, field }: VariableUse): boolean =>
  section.startsWith('x-') ||
  /^(environment|labels|deploy\.labels|command|entrypoint|healthcheck\.test|x-.*)$/.test(field);

/** Returns null if nothing suggests a value. */
export function guessVariable(use: VariableUse, stack: Surroundings): string | null {
  const { section, field, name, before, after } = use;
  if (section.startsWith('x-')) return null;
  if (isFreeText(use)) return guessByName(use, stack);
  const fixed = BY_FIELD.find(([pattern]) => pattern.test(field))?.[1];
  // The file may give the unit, as in `${MEMORY}M`.
  if (fixed !== undefined) return /^[a-z]/i.test(after) ? fixed.replace(/(?<=\d)[a-z]$/i, '') : fixed;
  const isWhole = before === '' && after === '';
  if (field === 'image') return imagePart(use);
  if (/^(ports|expose)\b/.test(field)) return portPart(use, stack);
  if (/^volumes(\.source)?$/.test(field)) return mountPart(use, stack);
  if (/^(networks|secrets|configs)(\.source)?$/.test(field))
    return declaredPart(use, stack.declared(field.split('.')[0]!));
  if (field.endsWith('constraints')) return constraintPart(use);
  if (field === 'driver') return section === 'networks' ? 'overlay' : 'local';
  if (field.endsWith('subnet')) return `10.${100 + stack.declared('networks').indexOf(use.owner)}.0${subnetEnd(after)}`;
  if (field === 'extra_hosts' && isWhole) return `${wordOf(name)}:192.0.2.1`;
  if (field.startsWith('extra_hosts') && (field !== 'extra_hosts' || /[:=]$/.test(before))) return '192.0.2.1';
  if (/addr=$/.test(before) || (field.endsWith('device') && before === '' && after.startsWith(':'))) return '192.0.2.1';
  if (/(file|target|device|working_dir|tmpfs)$/.test(field)) return /^:?$/.test(before) ? pathFor(name) : wordOf(name);
  if (/(^|\.)(name|hostname|aliases)$/.test(field)) return wordOf(name);
  return guessByName(use, stack) ?? wordOf(name);
}

const subnetEnd = (after: string): string => (after.startsWith('.') ? '' : after.startsWith('/') ? '.0' : '.0/24');

const pathFor = (name: string): string => (/sock/i.test(name) ? '/var/run/docker.sock' : `/srv/${wordOf(name)}`);

function imagePart({ name, owner, before, after, form }: VariableUse): string {
  const digest = '0'.repeat(64);
  if (before.endsWith('@')) return `sha256:${digest}`;
  if (before.endsWith('@sha256:')) return digest;
  if (after.includes('/') && before.endsWith(':')) return '5000';
  if (after.startsWith('/')) return 'example';
  if (/:[^/]*$/.test(before)) return before.endsWith(':') && /^(@|$)/.test(after) ? 'latest' : '1';
  const isWholeName = /(^|\/)$/.test(before) && /^([:@]|$)/.test(after);
  if (isWholeName)
    return before === '' ? (knownServerIn(`${name} ${owner}`) ?? `example/${wordOf(owner)}`) : wordOf(owner);
  // A prefix or suffix may be empty, unless a separator needs it.
  return form === 'required' || /[-_.]$/.test(before) || /^[-_.]/.test(after) ? 'example' : '';
}

function portPart(use: VariableUse, stack: Surroundings): string {
  const { field, name, before, after, context } = use;
  if (before.endsWith('/')) return 'tcp';
  if (before === '' && after.split(':').length > 2) return '0.0.0.0';
  if (/\d$/.test(before) || /^\d/.test(after)) return '1';
  const own = usualPort(use, stack.services);
  if (field !== 'ports.published' && !after.includes(':')) return own === null ? stack.freePort(8080) : String(own);
  const target = Number.parseInt(typeof context === 'string' ? after.slice(1) : String(context.get('target')), 10);
  return stack.freePort(target || (own ?? (/https/i.test(name) ? 443 : 8080)));
}

function mountPart(use: VariableUse, stack: Surroundings): string {
  const { name, before, after, context } = use;
  const colons = before.split(':').length - 1;
  if (colons === 2 && before.endsWith(':')) return 'rw';
  if (before.endsWith(':')) return pathFor(name);
  const isVolume = isMapping(context as Mapping)
    ? (context as Mapping).get('type') === 'volume'
    : !/^[./~]|^$/.test(before) || /^[\w-]/.test(after);
  if (colons === 0 && isVolume) return declaredPart({ ...use, after: after.split(':')[0]! }, stack.declared('volumes'));
  if (before !== '') return wordOf(name);
  return after.startsWith(':/var/run/docker.sock') ? '/var/run/docker.sock' : pathFor(name);
}

/** Completes the name of an object that the file declares. */
function declaredPart({ name, before, after }: VariableUse, declared: readonly string[]): string {
  const fitting = declared.filter((key) => key.startsWith(before) && key.endsWith(after));
  const key = fitting.find((one) => wordOf(name).includes(wordOf(one))) ?? fitting[0];
  return key === undefined ? wordOf(name) : key.slice(before.length, key.length - after.length);
}

function constraintPart({ name, before, after }: VariableUse): string {
  const [, subject, operator] = /^\s*(\S+?)\s*([=!])=\s*$/.exec(before) ?? [];
  if (before.trim() === '') return /[=!]=/.test(after) ? `node.labels.${wordOf(name)}` : 'node.platform.os == linux';
  if (subject === 'node.role') return operator === '=' ? 'manager' : 'worker';
  if (subject === 'node.platform.os') return operator === '=' ? 'linux' : 'windows';
  if (subject === 'node.platform.arch') return operator === '=' ? 'x86_64' : 'aarch64';
  return subject?.includes('.labels.') ? 'true' : wordOf(name);
}
