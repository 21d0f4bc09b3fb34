/** Classifies the commonest errors of `docker` commands by their message, for the `command-refused` rule. */
import { type CommandError, LISTS, type Misfit, onlyReads } from '../../../protocol/command-report.ts';
import type { Refusal } from '../../../protocol/finding.ts';
import { counterpartOf } from './misplaced-options.ts';

/**
 * The first match wins. `name` is what the error is about, and `user` is what holds on to it. A third entry limits a
 * pattern to certain commands.
 */
const PATTERNS: readonly (readonly [Refusal, RegExp, command?: RegExp])[] = [
  ['worker', /Worker nodes can't be used to view or modify cluster state/],
  // `docker stack deploy` says this in lower case, and on a worker too.
  ['no-manager-here', /^this node is not a swarm manager\. Use "docker swarm init"/],
  ['nothing-to-leave', /^This node is not part of a swarm/, /^docker swarm leave$/],
  ['no-swarm', /^This node is not (a swarm manager\. Use "docker swarm init"|part of a swarm)/],
  ['in-swarm', /^This node is already part of a swarm/],
  ['locked', /^Swarm is encrypted and (needs to be unlocked|locked)/],
  ['bad-token', /A valid join token is necessary|^invalid join token/],
  ['joiner-unreachable', /could not connect to prospective new cluster member/],
  ['join-at-loopback', /Error while dialing: dial tcp (?<name>127\.[\d.]+|0\.0\.0\.0):/, /^docker swarm join$/],
  ['no-manager-there', /Error while dialing: dial tcp/, /^docker swarm join$/],
  ['no-leader', /The swarm does not have a leader/],
  ['timed-out', /^rpc error: code = DeadlineExceeded desc = context deadline exceeded$/],
  ['lost-leadership', /node lost leader status/],
  ['manager-stopped', /grpc: the client connection is closing$/],
  ['out-of-sequence', /update out of sequence$/],
  ['service-name', /name conflicts with an existing object: service (?<name>\S+) already exists/],
  ['container-name', /The container name "\/(?<name>[^"]+)" is already in use/],
  ['network-name', /^network with name (?<name>\S+) already exists/],
  ['file-name', /desc = (secret|config) (?<name>\S+) already exists/],
  ['service-port', /port '(?<name>\d+)' is already in use by service '(?<user>[^']+)'/],
  ['host-port', /Bind for \S*:(?<name>\d+) failed: port is already allocated/],
  ['host-port', /failed to bind host port for [\d.]+:(?<name>\d+):.*address already in use/],
  ['host-address', /hostip is not supported/],
  ['dnsrr-with-mesh', /port published with ingress mode can't be used with dnsrr mode/],
  ['no-ingress', /no ingress network is present/],
  ['second-ingress', /ingress network \(\w+\) is already present/],
  ['not-attachable', /network (?<name>\S+) not manually attachable/],
  ['local-network', /^The network (?<name>\S+) cannot be used with services/],
  ['external-network', /^network "(?<name>[^"]+)" is declared as external, but could not be found/],
  // A deployment creates every network that it does not see, so this one vanished after it had looked.
  ['network-going', /^network (?<name>\S+) not found$/, /^docker stack deploy$/],
  ['no-network', /^network (?<name>\S+) not found$/, /^docker service (create|update)$/],
  ['unknown-network', /^network (?<name>\S+) not found$/, /^docker network /],
  ['no-service', /^service (?<name>\S+) not found$/, /^docker service /],
  ['no-service', /no such (task or )?service: (?<name>\S+)/, /^docker service /],
  ['no-node', /^node (?<name>\S+) not found$/, /^docker (node|service) /],
  ['no-machine', /^Docker machine "(?<name>[^"]+)" does not exist/],
  ['machine-name', /^Docker machine "(?<name>[^"]+)" already exists/],
  ['ambiguous-node', /^node (?<name>\S+) is ambiguous/],
  ['no-stack', /^nothing found in stack: (?<name>\S+)/],
  ['empty-stack', /^Nothing found in stack: (?<name>\S+)/],
  ['has-role', /^Node (?<name>\S+) is already a (?<user>manager|worker)\.$/],
  ['empty-list', /^$/, LISTS],
  ['swarm-object', /^unsupported external (secret|config) (?<name>\S+)/],
  ['nothing-to-prune', /^(Total reclaimed space: .*)?$/, / prune$/],
  ['has-state', /^$/, / (start|stop)$/],
  ['no-project', /^Warning: No resource found to remove for project "(?<name>[^"]*)"/],
  ['no-secret', /^secret (?<name>\S+) not found$/],
  ['no-secret', /secret not found: (?<name>\S+)$/],
  ['no-config', /^config (?<name>\S+) not found$/],
  ['no-config', /config not found: (?<name>\S+)$/],
  ['no-container', /No such container: (?<name>\S+)$/],
  ['no-volume', /^get (?<name>\S+): no such volume$/],
  ['no-registry', /Get "https?:\/\/(?<name>[^/]+)\/v2\/": dial tcp/],
  ['no-image', /pull access denied for (?<name>\S+), repository does not exist/],
  ['no-image', /manifest for (?<name>\S+) not found: manifest unknown/],
  [
    'network-in-use',
    /network (?<name>\S+) is in use by (service|task) (?<user>\w+)|has active endpoints|^ingress network cannot be removed because service/,
  ],
  ['immutable', /only updates to Labels are allowed/],
  ['file-in-use', /(secret|config) '(?<name>[^']+)' is in use by the following services?: (?<user>.+)/],
  ['volume-in-use', /^remove (?<name>\S+): volume is in use/],
  ['not-down', /node (?<name>\S+) is not down and can't be removed/],
  ['not-demoted', /node (?<name>\S+) is a cluster manager .* must be demoted/],
  ['last-manager', /attempting to demote the last manager/],
  ['costs-quorum', /this would result in a loss of quorum/],
  ['last-manager-leaves', /Removing the last manager erases all current state/],
  ['manager-leaves', /^You are attempting to leave the swarm on a node that is participating as a manager/],
  ['mode-change', /service mode change is not allowed/],
  ['not-replicated', /scale can only be used with replicated/],
  ['no-previous-spec', /does not have a previous spec/],
  ['option-after-image', /exec: "(?<name>--[\w-]+|-\w{1,3})[="].*executable file not found/, / (run|start)$/],
  ['push-denied', /requested access to the resource is denied/, / push$/],
  ['build-only', /for service (?<name>\S+): no image specified/],
  ['container-verb', /unknown command: docker service (?<name>stop|start|restart|kill)\b/],
  ['port-twice', /duplicate published ports provided/, /^docker service update$/],
  ['depends-on-condition', /depends_on must be a list/, /^docker stack /],
  ['not-simulated', /not (be )?(simulated|modelled)/],
  ['no-daemon', /Cannot connect to the Docker daemon/],
  ['no-program', /executable file not found|exec: ".*": stat /],
  ['no-file', /\b(open|lstat) (?<name>\S+): no such file or directory|^No such file or directory$/],
  ['no-name', /^(NXDOMAIN|Name or service not known|bad address)$/],
  ['shell-syntax', /^syntax error$/],
  ['yaml-syntax', /^yaml: line (?<name>\d+)/],
  ['wrong-type', /^(?<name>\S+) must be a (?<user>list|mapping|string)/, /^docker stack /],
  ['undeclared', /undefined (?<user>network|volume|secret|config) "?(?<name>[\w.-]+)/],
];

/** Returns null for an error that has no explanation beyond its own words. */
export function refusalOf(
  command: string,
  { message, variables, misfit, mismatch }: CommandError,
): { reason: Refusal; names: readonly string[]; user: string; misfit?: Misfit } | null {
  if (variables) return { reason: 'env-not-read', names: variables, user: '' };
  // Matches `unknown flag: --link` and `unknown shorthand flag: 'v' in -v`.
  const option = /^unknown (?:shorthand )?flag: (?:'.' in )?(--\S+|-.)/.exec(message)?.[1];
  if (option && counterpartOf(command, option)) return { reason: 'misplaced-option', names: [option], user: '' };
  for (const [reason, pattern, commands] of PATTERNS) {
    const match = pattern.exec(message);
    if (!match || commands?.test(command) === false || (reason === 'lost-leadership' && onlyReads(command))) continue;
    const { name, user = '' } = match.groups ?? {};
    return { reason, names: name ? [name] : [], user };
  }
  if (misfit) return { reason: reasonOf(misfit), names: misfit.word ? [misfit.word] : [], user: '', misfit };
  if (mismatch?.of === 'program') return { reason: 'no-program', names: [], user: '' };
  if (mismatch) return { reason: mismatch.types ? 'wrong-type' : 'misfit', names: [], user: '' };
  return message === 'command not found' ? { reason: 'no-command', names: [], user: '' } : null;
}

/** Returns the reason for a usage error. Two kinds have codes of their own, which scripts rely on. */
function reasonOf({ is, form, isSimilar }: Misfit): Refusal {
  if (is === 'misplaced-key' && form.includes('.deploy.')) return 'outside-deploy';
  return is === 'option' && isSimilar ? 'misplaced-option' : 'misfit';
}

/** Returns an error on one line, without its usage text and the prefixes of those who passed it on. */
export const shortErrorOf = (message: string): string =>
  message
    .replace(/\n+(Usage:|See '|Run ').*/s, '')
    .replace(/^.*(Error response from daemon: |desc = |" flag: )/, '')
    .replace(/\s+/g, ' ')
    .trim();
