/**
 * Explains the failures in which data is lost or corrupted. A marker is a file that the test wrote where a task keeps
 * data (`data-markers.ts`). A `Subject` is a service under test: `store` is set if it is a known data server, and
 * `cluster` if that replicates its data. `restsOn` lists the import's guesses on which a failure depends.
 */

import { t } from '@lingui/core/macro';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { isApartOnPurpose, isOneDatabase } from '../../../images/catalogue/separate-data.ts';
import type { Experiment, Failure } from '../../../protocol/failure-test.ts';
import type { Baseline } from '../baseline.ts';
import { lineInCode } from '../code-lines.ts';
import { hostFolderOf, type LostMarker, volumeOptionsOf } from '../data-markers.ts';
import { type Evidence, failure, findingAbout } from '../evidence.ts';
import type { Subject } from '../subjects.ts';
import type { Writer } from '../writers.ts';
import { guessedLabels, guessedSize, guessedStorage, isGuessedPath } from './premises.ts';
import { versionAdvice } from './store-settings.ts';

const serviceForEach = (): string => t`Give each server a service, a volume and a node of its own.`;

export function twoWriters([{ serviceId, folder }, other]: [Writer, Writer], evidence: Evidence): Failure {
  const subject = evidence.baseline.subjects.get(serviceId)!;
  const [name, second] = [subject.name, evidence.baseline.subjects.get(other.serviceId)!.name];
  const isSameService = other.serviceId === serviceId;
  const overlapSetting = subject.live.length > 1 ? ['deploy', 'replicas'] : ['deploy', 'update_config', 'order'];
  return failure(subject, evidence, {
    is: 'two-writers',
    problem: 'two-writers',
    symptom: isSameService
      ? t`Two tasks of ${name} use the same files in ${folder} at once.`
      : t`${name} and ${second} use the same files in ${folder} at once.`,
    cause: t`A server needs that folder to itself, so the second one fails to start or corrupts the data.`,
    remedy: isSameService ? serviceForEach() : t`Give each service a volume of its own.`,
    setting: isSameService ? overlapSetting : ['volumes'],
    restsOn: isSameService ? [] : guessedLabels(subject, evidence.baseline),
  });
}

/** Returns a failure for each lost marker, unless replication restores it or its service has lost a weightier one. */
export function lostData(evidence: Evidence): Failure[] {
  const { lostMarkers, baseline, plan } = evidence;
  return lostMarkers.flatMap((marker) => {
    const subject = baseline.subjects.get(marker.serviceId)!;
    const { cluster, store } = subject;
    const empty = lostMarkers.filter(({ serviceId }) => cluster?.serviceIds.includes(serviceId));
    const emptyMembers = new Set(empty.map(({ serviceId, place }) => `${serviceId} ${place}`)).size;
    // An empty member copies the data from the others, and an update replaces one after another.
    const atOnce = (plan.isUpdate && (subject.spec.UpdateConfig?.Parallelism ?? 1)) || Infinity;
    const isRestored = cluster ? cluster.size - Math.min(emptyMembers, atOnce) >= cluster.needed : store?.isCopy;
    const hasWorse = lostMarkers.some(
      (one) => one.serviceId === subject.id && weightOf(one, baseline) > weightOf(marker, baseline),
    );
    if (isRestored || hasWorse) return [];
    const [name, from, to] = [subject.name, marker.node, marker.to];
    const symptom = sentences(
      marker.isLog
        ? t`${name} comes back without its transaction log, which has its latest writes.`
        : from === to || isFleeting(marker)
          ? t`${name} comes back without its data.`
          : t`${name} comes back on ${to} without the data that it had on ${from}.`,
      cluster && t`Too few members of its cluster keep theirs.`,
    );
    return failure(subject, evidence, {
      is: 'data-lost',
      symptom,
      setting: baseline.isChecklist ? baseline.places.mountAt(subject.service.name, marker.target) : ['volumes'],
      ...whyLost(marker, subject, evidence),
    });
  });
}

const DATA_PATH =
  /data|db\b|sql|upload|media|stor(e|age)|state|backup|acme|letsencrypt|_home|\/var\/(lib|opt)\/|^\/(config|bitnami)\b/i;

/** Returns false for a bind mount whose paths do not suggest data. It may hold code or keys that every node has. */
const holdsData = ({ kind, folder, source, target }: LostMarker): boolean =>
  kind !== 'bind' || folder !== undefined || DATA_PATH.test(target) || DATA_PATH.test(source.replace(/.*\//, ''));

/** Folders under which network storage is usually mounted. */
const MOUNT_POINT = /^\/(mnt|media|net|cluster|shared?|swarm|storage|exports?)\//i;

/** Returns false if the folder may hold no data, or may well be the same on the user's nodes. */
function isCertain(marker: LostMarker, baseline: Baseline): boolean {
  const subject = baseline.subjects.get(marker.serviceId)!;
  const path = volumeOptionsOf(marker, subject).device ?? marker.source;
  const mayBeShared = MOUNT_POINT.test(path) || isGuessedPath(path, subject, baseline);
  return holdsData(marker) && !(mayBeShared && guessedStorage(subject, baseline, marker).length > 0);
}

/** Ranks a loss: 2 for a server's own data folder, 1 for another certain loss, and 0 for a doubtful one. */
const weightOf = (marker: LostMarker, baseline: Baseline): number =>
  marker.folder ? 2 : Number(isCertain(marker, baseline));

export const harmsData = ({ is }: Failure): boolean => is === 'data-lost' || is === 'two-writers';

/** Requests that fail after data is lost, such as a table or an image, are cured with that loss. Returns the loss. */
export function lossBehind(failure: Failure, { failures }: Experiment): Failure | undefined {
  const isInCode = /\.[cm]?js$/.test(failure.place?.file ?? '');
  const isEffect = !isInCode && (failure.is === 'requests-failing' || failure.problem === 'not-running');
  return isEffect ? failures.find(harmsData) : undefined;
}

/** Reports databases whose replicas each keep their own data, because callers expect one database. */
export function splitDatabases(evidence: Evidence): Failure[] {
  const { services, markers } = evidence.baseline;
  return services.flatMap((subject) => {
    const { id, name, store, cluster, spec, service } = subject;
    const folders = markers.filter(
      ({ serviceId, isExclusive, isShared }) => serviceId === id && isExclusive && !isShared,
    );
    const portModes = service.ports.map(({ mode }) => mode);
    const isDeliberate = cluster || (store && isApartOnPurpose(store, portModes, spec.TaskTemplate));
    if (new Set(folders.map(({ node }) => node)).size < 2 || isDeliberate || !isOneDatabase(store!)) return [];
    return failure(subject, evidence, {
      is: 'data-lost',
      symptom: t`A write to one task of ${name} is missing from the others.`,
      setting: ['deploy', 'replicas'],
      ...separateDatabases(name),
    });
  });
}

/** Returns true for a Redis that has data to keep, but saves it only in its default snapshots. */
export const savesRarely = ({ id, store }: Subject, { markers }: Baseline): boolean =>
  store?.family === 'redis' && store.isCache && !store.isVolatile && markers.some(({ serviceId }) => serviceId === id);

export const appendOnlyAdvice = (): string =>
  t`Each snapshot writes all keys, so large data needs \`--appendonly yes\` instead. Before you add that, run \`CONFIG SET appendonly yes\` on the running server, and wait until \`INFO persistence\` shows no rewrite in progress or scheduled. Otherwise Redis starts empty.`;

export function unloggedWrites(evidence: Evidence): Failure[] {
  const { baseline } = evidence;
  return baseline.services.flatMap((subject) => {
    const { name } = subject;
    if (!savesRarely(subject, baseline)) return [];
    return failure(subject, evidence, {
      is: 'data-lost',
      problem: 'data-outside-mount',
      symptom: t`A power cut takes the latest writes of ${name}.`,
      cause: t`By default, Redis saves a snapshot only now and then, and at worst once an hour.`,
      remedy: sentences(
        t`Start it with \`--save 1 1\`, or with \`--save ""\` if it is only a cache.`,
        appendOnlyAdvice(),
      ),
      setting: ['command'],
    });
  });
}

export function looseFiles(evidence: Evidence): Failure[] {
  const { baseline } = evidence;
  return baseline.services.flatMap((subject) => {
    const [path] = baseline.looseFiles.get(subject.id) ?? [];
    if (!path || subject.behaviour.data === 'none') return [];
    const { name } = subject;
    const place = lineInCode(baseline, (line) => line.includes(path.slice(path.lastIndexOf('/') + 1)));
    return failure(subject, evidence, {
      is: 'data-lost',
      problem: 'data-outside-mount',
      symptom: t`Every new task of ${name} starts without ${path}.`,
      cause: t`The program writes that file into its container, which ends with the task.`,
      remedy: t`Keep that data in the database, or in a folder of its own with a volume.`,
      setting: ['volumes'],
      ...(place && { place }),
    });
  });
}

const separateDatabases = (name: string): Pick<Failure, 'problem' | 'cause' | 'remedy'> => ({
  problem: 'separate-databases',
  cause: t`Nothing tells the replicas of ${name} to replicate, so each has data of its own on its node.`,
  remedy: t`Run one task, or configure the servers as a cluster.`,
});

/** Returns true if the data goes away with its container. */
const isFleeting = ({ kind }: LostMarker): boolean => kind === 'anonymous' || kind === 'container';

function whyLost(
  marker: LostMarker,
  subject: Subject,
  evidence: Evidence,
): Pick<Failure, 'problem' | 'cause'> & Partial<Failure> {
  const { kind, source, target, folder, newFolder } = marker;
  const { name, store, cluster, live, service } = subject;
  const { baseline } = evidence;
  const beside = baseline.markers.find((one) => one.serviceId === subject.id && one.kind === 'named')?.target;
  if (isFleeting(marker)) {
    const advice = versionAdvice(subject, baseline);
    return {
      problem: 'data-outside-mount',
      cause: advice
        ? t`No named volume holds its data folder, so every new task gets an empty one.`
        : sentences(
            t`No volume is named for ${target}, so every new task gets an empty one.`,
            beside && t`The volume at ${beside} does not hold it.`,
            marker.onlyIn && t`The image declares a volume of its own there, which hides a mount of a parent folder.`,
          ),
      remedy: advice ?? (store ? serviceForEach() : t`Mount a named volume at ${target}.`),
    };
  }
  if (folder && newFolder)
    return {
      problem: 'data-folder-changes',
      cause: t`The old task kept it in ${folder}, and the new one looks in ${newFolder}.`,
      remedy: serviceForEach(),
    };
  if (kind === 'named' && (marker.isShared || /nfs|cifs/.test(volumeOptionsOf(marker, subject).type ?? '')))
    return {
      problem: 'volume-differs',
      cause: t`A node that already had a volume named ${source} keeps using it, and ignores the new options.`,
      remedy: t`Give the volume a new name, and copy the data into it.`,
    };
  if (store?.isExclusive && store.folder && !cluster && live.length > 1) return separateDatabases(name);
  const hostFolder = live.length === 1 && hostFolderOf(marker, subject);
  const isOnManagers = service.constraints?.some((one) => /node\.role\s*==\s*manager/i.test(one));
  return {
    problem: isCertain(marker, baseline) ? 'data-left-behind' : 'host-folder',
    finding: kind === 'named' ? (findingAbout(subject.id, ['volume-left-behind'], evidence)?.code ?? null) : null,
    cause:
      kind === 'named'
        ? t`Each node has a separate volume named ${source}.`
        : sentences(
            t`Each node has a separate folder ${source}.`,
            !holdsData(marker) && t`That does no harm if it is only read.`,
          ),
    remedy: hostFolder
      ? t`Unless ${hostFolder} is shared storage on your nodes, pin the service to the node that has its data.`
      : store
        ? serviceForEach()
        : t`If the tasks may use the same files at once, put them on shared storage. If they must not, as in a database, give each a service and a node of its own.`,
    restsOn: [
      ...guessedStorage(subject, baseline, marker),
      ...(service.isConstrained ? guessedLabels(subject, baseline) : []),
      ...(isOnManagers ? guessedSize(baseline, (_, workers) => `1+${workers}`) : []),
    ],
  };
}
