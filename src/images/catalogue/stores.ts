/** Tells whether a container holds state, where, and with which others. A folder that is in doubt is left unknown. */
import { behaviourOf } from '../../docker/behaviour/labels.ts';
import type { ContainerInspect } from '../../docker/engine-api.ts';
import { familiarRepository, parseImageReference } from '../../docker/image-reference.ts';
import { POSTGRES_DATA, postgresFolder } from './stores-postgres.ts';
import {
  fileSettings,
  flagSettings,
  hasSetting,
  type MountedTexts,
  type ServerStart,
  type StoreSetting,
  serverStart,
  valuesOf,
  variableSettings,
} from './stores-settings.ts';
import { IMAGE_VOLUMES, KNOWN_MAKER, OTHER_DEFAULTS, STORE_IMAGES, type StoreImage } from './stores-table.ts';

export interface Store {
  family: string;
  /** The folder in which the server keeps its data. Null if it has none, or if that cannot be known. */
  folder: string | null;
  /** The folder at which one would mount a volume for it. */
  mountAt: string | null;
  /** Set if its latest writes are in a transaction log that has a folder of its own. */
  logFolder?: string;
  /** The volumes that the real image declares for its data, where the simulated one may lack them. */
  imageVolumes?: readonly string[];
  isExclusive: boolean;
  /** Nothing says that its data is meant to last. */
  isCache: boolean;
  /** Its settings say that it is a cache, whatever is mounted. */
  isVolatile?: true;
  /** It is a follower that copies a primary. */
  isCopy: boolean;
  /** Set for a member of a cluster with failover. Members have the same family and name, also across services. */
  cluster: { name: string; needs: 'majority' | 'one' } | null;
}

interface Container {
  Config: Pick<
    ContainerInspect['Config'],
    'Image' | 'Entrypoint' | 'Cmd' | 'Env' | 'Labels' | 'WorkingDir' | 'Hostname'
  >;
  Mounts?: readonly { Name?: string | undefined; Destination: string }[] | null | undefined;
}
type Place = Pick<Store, 'folder' | 'mountAt'>;

const PLAIN_PATH = /^(\/[\w@-][\w.@-]*)+$/;
const NOWHERE: Place = { folder: null, mountAt: null };
const DEFINED: Store = {
  family: 'defined',
  ...NOWHERE,
  isExclusive: true,
  isCache: false,
  isCopy: false,
  cluster: null,
};

const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(folder.replace(/\/*$/, '/'));

/** `readFiles` is called only for an image in the table. It returns null if the mounted files cannot be listed. */
export function storeOf(container: Container, readFiles: () => MountedTexts | null): Store | null {
  const known = knownStore(container, readFiles);
  const { data, exclusive, cluster } = behaviourOf(container.Config.Labels ?? {});
  if ((data ?? exclusive ?? cluster) === undefined) return known;
  const { logFolder, isVolatile, ...base } = known ?? DEFINED;
  return {
    ...base,
    ...(!data && logFolder && { logFolder }),
    ...(!data && isVolatile && { isVolatile }),
    ...(data && (data === 'none' ? NOWHERE : { folder: data, mountAt: data, isCache: false })),
    ...(exclusive !== undefined && { isExclusive: exclusive }),
    ...(cluster && { family: DEFINED.family, cluster: { name: cluster, needs: 'majority' } }),
  };
}

/** The entry point of `apache/kafka`, which only installs certificates. */
const JAVA_WRAPPER = '/__cacert_entrypoint.sh';

const PATTERNS = STORE_IMAGES.map(({ image }) => new RegExp(`(^|/)(${image.source})$`));

function knownStore(container: Container, readFiles: () => MountedTexts | null): Store | null {
  const { Image, Entrypoint, Cmd, Env, Labels, WorkingDir } = container.Config;
  const reference = parseImageReference(Image);
  const repository = reference ? familiarRepository(reference).replace(/bitnami(legacy|secure)\//, 'bitnami/') : '';
  const image = STORE_IMAGES.find((_, at) => PATTERNS[at]!.test(repository));
  if (!image) return null;
  const listed = readFiles();
  const files: MountedTexts = listed ?? new Map();
  const unwrapped = Entrypoint?.join() === JAVA_WRAPPER ? serverStart(image, Cmd ?? [], files) : null;
  const start = unwrapped ?? serverStart(image, [...(Entrypoint ?? []), ...(Cmd ?? [])], files);
  if (!start) return null;
  const texts = configurationOf(image, start, files);
  const flags = [...flagSettings(start.words), ...drivesOf(start)];
  const settings: StoreSetting[] = [
    ...flags,
    ...variableSettings(Env ?? []),
    ...texts.flatMap((text) => fileSettings(text ?? '')),
    ...(start.script ?? []).map((command): StoreSetting => ['@script', command]),
    ...(WorkingDir && WorkingDir !== '/' ? [['@workdir', WorkingDir] as const] : []),
    ['@command', start.words.join(' ')],
    ['@image', repository],
    ['@tag', reference?.tag ?? ''],
    ['@service', Labels?.['com.docker.swarm.service.name'] ?? ''],
  ];
  const has = (pattern: RegExp | undefined): boolean => hasSetting(settings, pattern);
  if (has(image.unless) || (image.requires && !has(image.requires))) return null;
  const flagged = valuesOf(flags, image.moves);
  const isInDoubt = mayMoveData(image, start) || (flagged.length === 0 && (!listed || texts.includes(null)));
  const given = flagged.length > 0 ? flagged : valuesOf(settings, image.moves);
  const cluster = image.clusters?.find(({ when }) => has(when));
  const place = isInDoubt || has(image.noFolder) ? NOWHERE : placeOf(image, container, settings, given);
  const usualLog = KNOWN_MAKER.test(repository) && !has(image.log?.unless) ? image.log?.folder : undefined;
  const logFolder = (valuesOf(settings, image.log?.moves)[0] ?? usualLog ?? '').replace(/\/+$/, '');
  const isCache = has(image.cache) || (image.lasting !== undefined && !has(image.lasting));
  const imageVolumes = IMAGE_VOLUMES.find(([pattern]) => pattern.test(repository))?.[1];
  return {
    family: image.family,
    ...place,
    ...(place.folder && PLAIN_PATH.test(logFolder) && !isWithin(logFolder, place.folder) && { logFolder }),
    isExclusive: true,
    isCache,
    ...(isCache && has(image.cache ?? image.volatile) && { isVolatile: true }),
    ...(imageVolumes && { imageVolumes }),
    isCopy: has(image.copy),
    cluster: cluster
      ? { name: cluster.name ?? valuesOf(settings, cluster.named)[0] ?? '', needs: cluster.needs }
      : null,
  };
}

/** Returns the text of each configuration file, or null for one that cannot be read. */
function configurationOf(image: StoreImage, { words }: ServerStart, files: MountedTexts): (string | null)[] {
  if (!image.files) return [];
  const isConfiguration = (path: string): boolean => image.files!.test(path);
  const flagged = valuesOf(flagSettings(words), ['config', 'config_file', 'defaults_file', 'f', 'c']);
  const named = words
    .map((word) => word.replace(/^.*=/, ''))
    .filter(
      (path, at) =>
        isConfiguration(path) || (path[0] === '/' && flagged.includes(path)) || (at === 1 && files.has(path)),
    );
  // A mounted folder may also hold the files of other services, so those that the command names come first.
  const isComplete =
    named.length > 0 && named.every((path) => files.has(path) && !/include/.test(files.get(path) ?? ''));
  const paths = isComplete ? named : [...named, ...[...files.keys()].filter(isConfiguration)];
  return paths.map((path) => files.get(path) ?? null);
}

/** MinIO takes its drives as operands, such as `http://minio{1...4}/data{1...2}`. The first of a range stands for all. */
function drivesOf({ words }: ServerStart): StoreSetting[] {
  return words
    .filter((word, at) => /^(\/|http|\$)/.test(word) && !/^(-[SC]|--.*(dir|address|config))$/.test(words[at - 1] ?? ''))
    .map((word) => ['@drive', word.replace(/^https?:\/\/[^/]*/, '').replace(/\{(\d+)\.{2,3}\d+\}/g, '$1')]);
}

function mayMoveData({ moves = [] }: StoreImage, { words, script }: ServerStart): boolean {
  if (!script) return true;
  const keys = ['cd', 'ln', 'source', 'RABBITMQ_NODENAME', ...moves.filter((key) => key.length > 1)];
  const mention = new RegExp(`(?<![\\w/$\{])(${keys.join('|').replaceAll('_', '[_-]')})[\\s=:]|^\\s*\\. `, 'i');
  const hasUnknownFlags = words.some(
    (word, at) => /^\$.*(ARG|OPT|FLAG|CONF)/i.test(word) || (at === 1 && word[0] === '$'),
  );
  return hasUnknownFlags || script.some((command) => mention.test(command));
}

function placeOf(image: StoreImage, { Config, Mounts }: Container, settings: StoreSetting[], given: string[]): Place {
  const fact = (...keys: string[]): string => valuesOf(settings, keys)[0] ?? '';
  const isBitnami = fact('@image').includes('bitnami/');
  const mounts = (Mounts ?? [])
    .filter(({ Name }) => !/^[0-9a-f]{64}$/.test(Name ?? ''))
    .map(({ Destination }) => Destination);
  const other = OTHER_DEFAULTS.find(({ family, when }) => family === image.family && hasSetting(settings, when));
  const { folders, volume } = other ?? image;
  const defaults = isBitnami ? (image.bitnami ?? []) : folders;
  const mounted = defaults.find((one) => mounts.some((mount) => isWithin(one, mount)));
  const base = (given[0] ?? mounted ?? (KNOWN_MAKER.test(fact('@image')) ? defaults[0] : ''))?.replace(/\/+$/, '');
  if (!base || given.length > 1 || !PLAIN_PATH.test(base)) return NOWHERE;
  if (base === POSTGRES_DATA && !mounts.some((mount) => isWithin(mount, base))) {
    // A tag without a version is a recent one, if the file mounts the folder that those use.
    const isRecent = mounts.some((mount) => isWithin(base, mount));
    const folder = postgresFolder(base, /^(?:.*pg)?(\d+)/.exec(fact('@tag'))?.[1] ?? (isRecent ? '18' : undefined));
    if (folder !== base) return { folder, mountAt: '/var/lib/postgresql' };
  }
  const usual = /^\/bitnami\/(?!redis|valkey|minio|rabbitmq|\w+search)\w+/.exec(base)?.[0] ?? volume;
  const mountAt = usual && isWithin(base, usual) ? usual : base;
  if (image.family !== 'rabbitmq' || fact('RABBITMQ_MNESIA_DIR')) return { folder: base, mountAt };
  const name = fact('RABBITMQ_NODENAME', 'RABBITMQ_NODE_NAME', 'nodename') || 'rabbit';
  const hostname = fact('RABBITMQ_USE_LONGNAME') === 'true' ? Config.Hostname : Config.Hostname.split('.')[0];
  const node = name.includes('@') ? name : `${name}@${isBitnami ? 'localhost' : hostname}`;
  return node.includes('$') ? NOWHERE : { folder: `${base}/${node}`, mountAt };
}
