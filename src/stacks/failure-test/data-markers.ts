/**
 * Detects data loss for the failure test. Before the experiments, it writes an empty file (a marker) wherever a task
 * keeps data. Afterwards it looks for each marker in the task that now has the same slot. A store is a recognised
 * server, such as PostgreSQL, whose data folder is known.
 */
import { behaviourOf, MARKER_PREFIX } from '../../docker/behaviour/labels.ts';
import type { ContainerInspect, MountPoint } from '../../docker/engine-api.ts';
import { familiarRepository, parseImageReference } from '../../docker/image-reference.ts';
import { metadataOf } from '../../images/catalogue/metadata.ts';
import type { ArchiveEntry } from '../../lib/archive.ts';
import { isWithin } from '../../protocol/host-files.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { type LiveTask, placeOf, standingsOf } from '../../sandbox/observer/standing.ts';
import { inspect, type Subject, storeIn } from './subjects.ts';

export interface Marker {
  serviceId: string;
  /** The slot, or the node of a global task. */
  place: string;
  node: string;
  /** `container`: the data lies outside every mount. */
  kind: 'named' | 'anonymous' | 'bind' | 'container';
  /** The volume's name, or the path on the host. */
  source: string;
  /** The folder in the container. */
  target: string;
  /** It holds the data of a server that must not share it. */
  isExclusive: boolean;
  /** All nodes see the same files there. */
  isShared: boolean;
  /** The data folder of a known server, if that is in it. */
  folder?: string;
  /** It is in or at a folder that a well-known image declares for its data. */
  isImageVolume?: true;
  /** It holds a known server's transaction log, and not its other data. */
  isLog?: true;
  /** Only this container sees it, because the real image has a volume there that the simulated one lacks. */
  onlyIn?: string;
}

export interface LostMarker extends Marker {
  /** The node of the task that lacks it. */
  to: string;
  /** Present if the mount still has the data, and the server looks elsewhere. */
  newFolder?: string;
}

/** These belong to the host, not to the application. */
const SYSTEM_PATH =
  /^\/($|(dev|etc|proc|sys|run|boot|lib|bin|sbin|usr(?!\/(local|share|src))|var\/(run|log|lib\/docker))(\/|$))/;

/** A program can do without what it finds in these folders of its container. */
export const DISPOSABLE = /(^|[/._-])(logs?|cache|te?mp|run)(\/|$)/;
/** A host folder that is mounted there is read, and not written. */
const SETTINGS =
  /^\/(usr\/local\/)?etc\/|\/(docker-entrypoint[^/]*|conf(\.d)?|ssl|scripts|nginx\/html|provisioning|dashboards)(\/|$)/;

/** These hold data, although they look like logs or settings. */
const LASTING = /(kafka|kraft|combined)-logs|letsencrypt|acme/;

const fileOf = ({ serviceId, place }: Marker): string => `${MARKER_PREFIX}${serviceId}-${place}`;

/**
 * `isGiven` tells a host folder that came with the stack's files, which holds configuration or code. With `isStrict`, a
 * store is a cache only if its settings say so.
 */
export function writeMarkers(trial: Trial, isGiven: (path: string) => boolean, isStrict = false): Marker[] {
  const tasks = [...standingsOf(trial.world.snapshot()).values()].flatMap(({ live }) => live);
  return tasks.flatMap((task) =>
    markersOf(trial, task, isGiven, isStrict).map((marker) => {
      writeMarker(trial, task, marker);
      return marker;
    }),
  );
}

function writeMarker(trial: Trial, { machine, container }: LiveTask, marker: Marker): void {
  const copyTo = (path: string, entries: ArchiveEntry[]): void =>
    void trial.write(machine, 'PUT', `/containers/${container.id}/archive`, { path }, { entries });
  const file = { path: fileOf(marker), text: '', mode: 0o644 };
  if (marker.kind !== 'container') return copyTo(marker.target, [file]);
  // A simulated image lacks most folders of the real one.
  const folder = { path: marker.target.slice(1), text: null, mode: 0o755 };
  copyTo('/', [folder, { ...file, path: `${folder.path}/${file.path}` }]);
}

/** Returns a marker for each mount of the task that may hold data, and for a store's data that no mount keeps. */
function markersOf(trial: Trial, task: LiveTask, isGiven: (path: string) => boolean, isStrict: boolean): Marker[] {
  const details = inspect(trial, task);
  if (!details || behaviourOf(details.Config.Labels ?? {}).data === 'none') return [];
  const { machine: node } = task;
  const volumes = trial.world.snapshot().machines.find(({ name }) => name === node)?.volumes ?? [];
  const sharedPaths = trial.world.start.provisions?.sharedPaths ?? [];
  const store = storeIn(trial, task);
  const [folder, mounts] = [store?.folder, details.Mounts ?? []];
  // Finds a volume that the real image declares at or above `path`, and that hides the mount of a parent folder.
  const hidingVolume = (path: string): Pick<Marker, 'target' | 'onlyIn'> | undefined => {
    const target = store?.imageVolumes?.find((one) => isWithin(path, one));
    const mount = mountOf(path, details);
    return target && mount && !isWithin(mount.Destination, target) ? { target, onlyIn: task.container.id } : undefined;
  };
  const dataMount = folder && !hidingVolume(folder) ? mountOf(folder, details) : undefined;
  const log = store?.logFolder;
  const logMount = log && !hidingVolume(log) ? mountOf(log, details) : undefined;
  // The store's data folder must outlive the task, unless the store is a cache, or a mount for data below that folder
  // suggests that the server was told to use that instead.
  const mustLast =
    folder &&
    !(isStrict ? store?.isVolatile : store?.isCache) &&
    !mounts.some(
      (one) =>
        one !== dataMount &&
        isWithin(one.Destination, folder) &&
        /data|db|mnesia/.test(one.Destination.slice(folder.length)),
    );
  const common = { serviceId: task.task.serviceId!, place: placeOf(task), node };
  const imageFolders = store ? [] : dataFoldersOf(details);
  const isInImageFolder = (path: string): boolean => imageFolders.some((one) => isWithin(path, one));
  const ownMounts = mounts.filter(({ Name }) => !volumes.find(({ name }) => name === Name)?.anonymous);
  // The stack's author wants to keep data, but has mounted nothing where the image writes it.
  const missesFolder =
    ownMounts.some(({ Type, RW, Destination }) => Type === 'volume' && RW && !isAside(Destination)) &&
    !ownMounts.some(({ Destination }) => isInImageFolder(Destination));
  const candidates = mounts.flatMap((mount): Marker | [] => {
    const { Type, Name, Source, Destination: target, RW } = mount;
    const volume = volumes.find(({ name }) => name === Name);
    const isDataMount = mount === dataMount;
    const isLog = mount === logMount && !isDataMount;
    const isImageVolume = isInImageFolder(target);
    const isMissed = isImageVolume && missesFolder;
    const isData = isDataMount || isLog || LASTING.test(target);
    // Skips what cannot hold lasting data: read-only and in-memory mounts, system paths and the stack's own files,
    // anonymous volumes without such data, and folders whose names suggest logs, caches or settings.
    if (!RW || (Type !== 'bind' && (!volume || volume.mounts === 'tmpfs'))) return [];
    if (!volume && !isData && (SYSTEM_PATH.test(Source) || isGiven(Source))) return [];
    if (volume?.anonymous && (store ? !((isDataMount || isLog) && mustLast) : volume.empty && !isMissed)) return [];
    if (!isData && (DISPOSABLE.test(target) || (!volume && SETTINGS.test(target)))) return [];
    return {
      ...common,
      kind: !volume ? 'bind' : volume.anonymous ? 'anonymous' : 'named',
      source: Name ?? Source,
      target,
      isExclusive: isDataMount && store!.isExclusive,
      isShared: volume ? volume.shared === true : sharedPaths.some((path) => isWithin(Source, path)),
      ...(isDataMount && { folder: folder! }),
      ...(isLog && { isLog }),
      ...(isImageVolume && { isImageVolume }),
    };
  });
  // Adds markers for the store's data folder and transaction log if they live only in the container.
  const isInMemory =
    dataMount?.Type === 'tmpfs' ||
    volumes.some(({ name, mounts: kind }) => name === dataMount?.Name && kind === 'tmpfs');
  const unmounted = { ...common, kind: 'container', source: '', isExclusive: false, isShared: false } as const;
  if (mustLast && (!dataMount || isInMemory)) {
    const target = dataMount?.Destination ?? store?.mountAt ?? folder;
    candidates.push({ ...unmounted, target, folder, ...hidingVolume(folder) });
  }
  if (mustLast && log && !logMount) candidates.push({ ...unmounted, target: log, isLog: true, ...hidingVolume(log) });
  const declared = candidates.filter(({ kind }) => kind !== 'anonymous');
  // If there are other markers, drops the anonymous volumes outside them, except those with a store's data or log. The
  // image declares such volumes, and the stack's author has not asked to keep them.
  return candidates.filter(
    (one) =>
      declared.length === 0 ||
      one.folder ||
      one.isLog ||
      (one.isImageVolume && missesFolder) ||
      declared.some(({ target }) => isWithin(one.target, target)),
  );
}

/** Returns true for a folder whose name says that it is not meant for the program's own data. */
const isAside = (path: string): boolean =>
  DISPOSABLE.test(path) || SETTINGS.test(path) || /auth|backup|cert/.test(path);

/** Returns the volumes that a well-known image declares, except those for logs and settings. */
function dataFoldersOf({ Config }: ContainerInspect): readonly string[] {
  const reference = parseImageReference(Config.Image);
  const metadata = reference && metadataOf(familiarRepository(reference), reference.tag ?? '');
  return metadata?.volumes.filter((path) => !isAside(path)) ?? [];
}

/** Returns the driver's options for the volume that holds a marker. */
export function volumeOptionsOf({ source }: Marker, { spec }: Subject): Readonly<Record<string, string>> {
  const mount = spec.TaskTemplate.ContainerSpec?.Mounts?.find(({ Source }) => Source === source);
  return mount?.VolumeOptions?.DriverConfig?.Options ?? {};
}

/** Returns the host's folder that holds a marker, through a bind mount or a volume with `o: bind`. */
export function hostFolderOf(marker: Marker, subject: Subject): string | undefined {
  if (marker.kind === 'bind') return marker.source;
  const { o = '', device } = volumeOptionsOf(marker, subject);
  return /\br?bind\b/.test(o) ? device : undefined;
}

/** Returns the innermost mount that holds a folder. */
export function mountOf(folder: string, { Mounts }: ContainerInspect): MountPoint | undefined {
  const holders = (Mounts ?? []).filter(({ Destination }) => isWithin(folder, Destination));
  return holders.sort((a, b) => b.Destination.length - a.Destination.length)[0];
}

/**
 * Returns the markers that the task in their place cannot see. A place without a task has none. `fellowsOf` gives the
 * services of a replicated store, any of whose tasks may have taken the data over.
 */
export function missingMarkers(
  trial: Trial,
  markers: readonly Marker[],
  fellowsOf: (serviceId: string) => readonly string[] | undefined = () => undefined,
): LostMarker[] {
  const standings = standingsOf(trial.world.snapshot());
  return markers.flatMap((marker) => {
    const successor = standings.get(marker.serviceId)?.live.find((one) => placeOf(one) === marker.place);
    if (!successor) return [];
    const fellows = fellowsOf(marker.serviceId)?.flatMap((id) => standings.get(id)?.live ?? []) ?? [];
    const holder = [successor, ...fellows].find(({ machine, container }) =>
      seesMarker(trial, machine, container.id, marker),
    );
    const newFolder = holder === successor && marker.folder && storeIn(trial, successor)?.folder;
    if (newFolder && newFolder !== marker.folder) return { ...marker, to: successor.machine, newFolder };
    return holder ? [] : { ...marker, to: successor.machine };
  });
}

export function seesMarker(trial: Trial, node: string, container: string, marker: Marker): boolean {
  if (marker.onlyIn) return marker.onlyIn === container;
  const path = `${marker.target}/${fileOf(marker)}`;
  return trial.read(node, 'HEAD', `/containers/${container}/archive`, { path })?.status === 200;
}

/** Leaves out the markers that could not be written, as into a mounted file. */
export function writtenMarkers(trial: Trial, markers: readonly Marker[]): Marker[] {
  return markers.filter((marker) => missingMarkers(trial, [marker]).length === 0);
}
