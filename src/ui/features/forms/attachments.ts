/** The networks, volumes and secrets that a service can use, and the command that attaches or detaches them. */
import { t } from '@lingui/core/macro';
import { quoteForTrace } from '../../../lib/text/quoting.ts';
import type { ServiceView, Snapshot, SwarmNetworkView } from '../../../protocol/snapshot.ts';

export interface Attachment {
  kind: 'network' | 'volume' | 'secret';
  name: string;
  isAttached: boolean;
  /** The state of the form's checkbox. The command covers the rows where it differs from `isAttached`. */
  isWanted: boolean;
  /** A volume's folder in the container. */
  path: string;
}

export const overlaysOf = ({ networks = [] }: Snapshot): SwarmNetworkView[] =>
  networks.filter(({ driver, ingress }) => driver === 'overlay' && !ingress);

export const isOnNetwork = ({ networks = [] }: ServiceView, overlay: SwarmNetworkView): boolean =>
  networks.some(({ id }) => id === overlay.id);

export const unusedOverlay = (snapshot: Snapshot): SwarmNetworkView | undefined =>
  overlaysOf(snapshot).findLast((overlay) => !snapshot.services.some((service) => isOnNetwork(service, overlay)));

/** Guesses a new service's network: an unused one, or else that of the newest service outside a stack. */
export function likelyOverlay(snapshot: Snapshot): SwarmNetworkView | undefined {
  const newest = snapshot.services.findLast(({ stack, networks }) => !stack && networks);
  return unusedOverlay(snapshot) ?? overlaysOf(snapshot).find((overlay) => newest && isOnNetwork(newest, overlay));
}

export function attachmentsOf(
  snapshot: Snapshot,
  { networks = [], mounts = [], secrets = [] }: ServiceView,
): Attachment[] {
  const row = (kind: Attachment['kind'], name: string, isAttached: boolean, path = ''): Attachment => {
    return { kind, name, isAttached, isWanted: isAttached, path };
  };
  const mounted = mounts.filter(({ type, source }) => type === 'volume' && source !== '');
  const unmounted = snapshot.machines
    .flatMap(({ volumes = [] }) => volumes)
    .filter(({ name, anonymous }) => !anonymous && !mounted.some(({ source }) => source === name));
  const networkIds = networks.map(({ id }) => id);
  return [
    ...overlaysOf(snapshot).map(({ id, name }) => row('network', name, networkIds.includes(id))),
    ...mounted.map(({ source, target }) => row('volume', source, true, target)),
    ...[...new Set(unmounted.map(({ name }) => name))].map((name) => row('volume', name, false, `/${name}`)),
    ...(snapshot.cluster?.secrets ?? []).map((name) => row('secret', name, secrets.includes(name))),
  ];
}

export const isNewMount = ({ kind, isAttached, isWanted }: Attachment): boolean =>
  kind === 'volume' && isWanted && !isAttached;

/** Returns errors by volume name. Docker would silently replace a mount at the same path. */
export function pathErrors({ mounts = [] }: ServiceView, rows: readonly Attachment[]): Record<string, string> {
  const used = new Set(mounts.map(({ target }) => target));
  const errors: Record<string, string> = {};
  for (const { name, path } of rows.filter(isNewMount)) {
    if (!/^\/[^,"]+$/.test(path)) errors[name] = t`Enter a folder for ${name}, such as /data.`;
    else if (used.has(path)) errors[name] = t`Something else is mounted at ${path}.`;
    used.add(path);
  }
  return errors;
}

/** Returns null if nothing would change. */
export function attachCommand(service: string, rows: readonly Attachment[]): string | null {
  const flags = rows.filter(({ isAttached, isWanted }) => isAttached !== isWanted).flatMap(updateFlags);
  return flags.length > 0 ? `docker service update -d ${flags.map(quoteForTrace).join(' ')} ${service}` : null;
}

function updateFlags({ kind, name, isWanted, path }: Attachment): string[] {
  if (kind !== 'volume') return [`--${kind}-${isWanted ? 'add' : 'rm'}`, name];
  return isWanted ? ['--mount-add', `type=volume,source=${name},target=${path}`] : ['--mount-rm', path];
}
