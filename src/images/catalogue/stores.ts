/** The servers that need their data folder to themselves, and where their images keep it. */
import type { ContainerInspect } from '../../lib/engine-api.ts';
import { withoutDigest } from '../../lib/image-reference.ts';

interface Store {
  /** Matches the end of the repository's name, so that mirrors count too. */
  image: RegExp;
  /** The server's executables. With any other command, the image is used for its tools. */
  server: RegExp;
  /** Without one, the image names it in `variable`. */
  folder?: string;
  /** These name another folder. */
  variable?: string;
  flag?: string;
}

const STORES: readonly Store[] = [
  { image: /postgres|postgis|pgvector|timescaledb/, server: /postgres/, variable: 'PGDATA', flag: '-D' },
  { image: /mysql|mariadb|percona/, server: /mysqld|mariadbd/, folder: '/var/lib/mysql', flag: '--datadir' },
  { image: /mongo/, server: /mongod/, folder: '/data/db', flag: '--dbpath' },
  { image: /redis|valkey/, server: /(redis|valkey)-server/, folder: '/data', flag: '--dir' },
  { image: /etcd/, server: /etcd/, variable: 'ETCD_DATA_DIR', flag: '--data-dir' },
  { image: /zookeeper/, server: /zkServer\.sh/, folder: '/data', variable: 'ZOO_DATA_DIR' },
  { image: /cassandra/, server: /cassandra/, folder: '/var/lib/cassandra' },
  { image: /prometheus/, server: /prometheus/, folder: '/prometheus', flag: '--storage.tsdb.path' },
];

const endsIn = ({ source }: RegExp, path: string): boolean => new RegExp(`(^|/)(${source})$`).test(path);

/** Returns null unless the container runs one of these servers. */
export function dataFolderOf({ Image, Entrypoint, Cmd, Env }: ContainerInspect['Config']): string | null {
  const store = STORES.find(({ image }) => endsIn(image, Image.replace(/(:[^/]*)?(@.*)?$/, '')));
  const line = [...(Entrypoint ?? []).filter((word) => !endsIn(/docker-entrypoint\.sh/, word)), ...(Cmd ?? [])];
  const words = line.flatMap((word) => word.split('='));
  const [first = '-'] = words;
  if (!store || !(first.startsWith('-') || endsIn(store.server, first))) return null;
  const fromFlag = store.flag && words.find((_, at) => words[at - 1] === store.flag);
  const fromVariable = store.variable && Env?.find((one) => one.startsWith(`${store.variable}=`))?.split('=')[1];
  const folder = (fromFlag || fromVariable || store.folder)?.replace(/\/+$/, '');
  return folder ? postgresFolder(folder, /:(?:.*pg)?(\d+)[^/]*$/.exec(withoutDigest(Image))?.[1]) : null;
}

export const POSTGRES_DATA = '/var/lib/postgresql/data';

/** From version 18 on, the default folder has the version in its name. Any other folder stays as it is. */
export const postgresFolder = (given: string, major: string | undefined): string =>
  given === POSTGRES_DATA && Number(major) >= 18 ? `/var/lib/postgresql/${major}/docker` : given;
