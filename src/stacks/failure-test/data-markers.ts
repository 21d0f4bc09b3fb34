/** Writes a file wherever a task keeps data, and later looks for it in the task that has taken its place. */
import { dataFolderOf } from '../../images/catalogue/stores.ts';
import type { ContainerInspect, MountPoint } from '../../lib/engine-api.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { type LiveTask, standingsOf } from './standing.ts';

export interface Marker {
  serviceId: string;
  /** The slot, or the node of a global task. */
  place: string;
  node: string;
  kind: 'named' | 'anonymous' | 'bind';
  /** The volume's name, or the path on the host. */
  source: string;
  /** The folder in the container. */
  target: string;
  /** It holds the data of a server that must not share it. */
  isExclusive: boolean;
}

export interface LostMarker extends Marker {
  /** The node of the task that lacks it. */
  to: string;
}

/** These belong to the host, not to the application. */
const SYSTEM_PATH =
  /^\/($|(dev|etc|proc|sys|run|boot|lib|bin|sbin|usr(?!\/(local|share|src))|var\/(run|log|lib\/docker))(\/|$))/;

const placeOf = ({ task, machine }: LiveTask): string => (task.slot > 0 ? String(task.slot) : machine);
const fileOf = ({ serviceId, place }: Marker): string => `.swarmscope-${serviceId}-${place}`;

/** `isGiven` tells a host folder that came with the stack's files, which holds configuration or code. */
export function writeMarkers(trial: Trial, knowsStores: boolean, isGiven: (path: string) => boolean): Marker[] {
  const snapshot = trial.world.snapshot();
  const markers: Marker[] = [];
  for (const { service, live } of standingsOf(snapshot).values())
    for (const one of live) {
      const { machine, container } = one;
      const details = trial.get<ContainerInspect>(machine, `/containers/${container.id}/json`);
      const [mounts, data] = [details?.Mounts ?? [], dataMountOf(details)];
      const candidates = mounts.flatMap((mount) => {
        const kind = kindOf(mount, machine, snapshot);
        return kind && !(kind === 'bind' && isGiven(mount.Source)) ? { mount, kind } : [];
      });
      const declared = candidates.filter(({ kind }) => kind !== 'anonymous').map(({ mount }) => mount.Destination);
      for (const { mount, kind } of candidates) {
        // The image's own volumes hold nothing that the author wants to keep, if they lie outside those that the file names.
        const isMeant = declared.some((folder) => `${mount.Destination}/`.startsWith(folder.replace(/\/?$/, '/')));
        const isExclusive = knowsStores && mount === data?.mount;
        if (declared.length > 0 && !isMeant && !isExclusive) continue;
        const [source, target] = [mount.Name ?? mount.Source, mount.Destination];
        const marker = { serviceId: service.id, place: placeOf(one), node: machine, kind, source, target, isExclusive };
        const body = { entries: [{ path: fileOf(marker), text: '', mode: 0o644 }] };
        trial.write(machine, 'PUT', `/containers/${container.id}/archive`, { path: target }, body);
        markers.push(marker);
      }
    }
  return markers;
}

/** Returns the data folder of a known server, with the innermost mount that holds it. */
export function dataMountOf(details: ContainerInspect | null): { folder: string; mount: MountPoint } | null {
  const folder = details && dataFolderOf(details.Config);
  if (!folder) return null;
  const holders = (details.Mounts ?? []).filter(({ Destination }) => `${folder}/`.startsWith(`${Destination}/`));
  const [mount] = holders.sort((a, b) => b.Destination.length - a.Destination.length);
  return mount ? { folder, mount } : null;
}

function kindOf({ Type, Name, Source, RW }: MountPoint, node: string, { machines }: Snapshot): Marker['kind'] | null {
  if (!RW) return null;
  if (Type === 'bind') return SYSTEM_PATH.test(Source) ? null : 'bind';
  const volume = machines.find(({ name }) => name === node)?.volumes?.find(({ name }) => name === Name);
  if (!volume || volume.mounts === 'tmpfs') return null;
  if (!volume.anonymous) return 'named';
  return volume.empty ? null : 'anonymous';
}

/** Returns the markers that the task in their place cannot see. A place without a task has none. */
export function missingMarkers(trial: Trial, markers: readonly Marker[]): LostMarker[] {
  const standings = standingsOf(trial.world.snapshot());
  return markers.flatMap((marker) => {
    const now = standings.get(marker.serviceId)?.live.find((one) => placeOf(one) === marker.place);
    return !now || seesMarker(trial, now.machine, now.container.id, marker) ? [] : { ...marker, to: now.machine };
  });
}

export function seesMarker(trial: Trial, node: string, container: string, marker: Marker): boolean {
  const path = `${marker.target}/${fileOf(marker)}`;
  return trial.read(node, 'HEAD', `/containers/${container}/archive`, { path })?.status === 200;
}

/** Leaves out the markers that could not be written, as into a mounted file. */
export function writtenMarkers(trial: Trial, markers: readonly Marker[]): Marker[] {
  return markers.filter((marker) => missingMarkers(trial, [marker]).length === 0);
}
