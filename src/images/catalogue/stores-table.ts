/**
 * The images that hold state. Patterns for settings match whole lines of `key=value`, as stores-settings.ts writes them.
 * Simplified: a cluster is assumed to have formed, and to keep its data on several members.
 *
 * The folders at which a volume belongs were compared with these files on GitHub. No image was run.
 * - postgres: docker-library/postgres@6edb0a8, 17/trixie/Dockerfile, 18/trixie/Dockerfile and docker-entrypoint.sh
 * - timescaledb-ha: timescale/timescaledb-docker-ha@ae77e28, Dockerfile
 * - bitnami/postgresql: bitnami/containers@0191828, bitnami/postgresql/16/debian-12/Dockerfile
 * - spilo: zalando/spilo@7cb50bd, postgres-appliance/Dockerfile
 * - mysql: docker-library/mysql@7f30fdb, 8.4/Dockerfile.oracle
 * - mariadb: MariaDB/mariadb-docker@1b6429b, 11.4/Dockerfile; linuxserver/docker-mariadb@0c29ee5, Dockerfile
 * - percona: percona/percona-docker@5c65408, percona-{server,server-mongodb,xtradb-cluster}-8.0/Dockerfile
 * - mssql: microsoft/mssql-docker, linux/preview/CentOS/Dockerfile, which is only the maker's example
 * - mongo: docker-library/mongo@2c69a57, 8.0/Dockerfile and docker-entrypoint.sh
 * - redis: redis/docker-library-redis@e5650da, 7.4/debian/Dockerfile
 * - valkey: valkey-io/valkey-container@ae6141e, 8.0/debian/Dockerfile
 * - zookeeper: 31z4/zookeeper-docker@52a8364, 3.9.4/Dockerfile and 3.9.4/docker-entrypoint.sh
 * - cp-zookeeper: confluentinc/kafka-images@1066d95, zookeeper/include/etc/confluent/docker/zookeeper.properties.template
 * - cp-kafka, cp-server: confluentinc/kafka-images@f8e3015, {kafka,server}/Dockerfile.ubi9
 * - rabbitmq: docker-library/rabbitmq@9193c1d, 4.1/ubuntu/Dockerfile
 * - elasticsearch: elastic/dockerfiles@v8.19.9, elasticsearch/Dockerfile
 * - opensearch: opensearch-project/opensearch-build@176ece0, docker/release/dockerfiles/opensearch.al2023.dockerfile
 * - cassandra: docker-library/cassandra@7b9da8f, 5.0/Dockerfile
 * - scylla: scylladb/scylladb@01920c1, dist/docker/redhat/Dockerfile (version 4.4)
 * - consul: hashicorp/docker-consul@aedd084, 0.X/Dockerfile
 * - couchdb: apache/couchdb-docker@4c82ee0, 3.5.1/Dockerfile
 * - clickhouse: ClickHouse/ClickHouse@0077b8c, docker/server/Dockerfile.alpine
 * - influxdb: influxdata/influxdata-docker@d457cb9, influxdb/{1.11,2.9}/Dockerfile
 * - neo4j: neo4j/docker-neo4j@9df98ef, docker-image-src/calver/coredb/Dockerfile-trixie
 * - prometheus: prometheus/prometheus@0180c95, Dockerfile (version 1)
 * - gitea: go-gitea/gitea@00d39b6, Dockerfile
 * - jenkins: jenkinsci/docker@ab3f5e0, debian/Dockerfile
 * Bitnami's ZooKeeper, etcd, RabbitMQ and MinIO were checked against public copies of their Dockerfiles and start scripts.
 *
 * Unverified: the other makers' variants, Bitnami's other images, the patterns for settings, and the defaults of
 * CockroachDB, NATS and VictoriaMetrics, whose Dockerfiles name no data folder.
 */
import { POSTGRES_DATA } from './stores-postgres.ts';

export interface StoreImage {
  family: string;
  /** Matches the end of the repository's name, so that mirrors count too. */
  image: RegExp;
  /** The server's executables and subcommands. With any other command, the image is used for its tools. */
  server: RegExp;
  /** The default data folder. Where versions differ, the one that is mounted counts, or else the first. */
  folders: readonly string[];
  /** The same for Bitnami's image. */
  bitnami?: readonly string[];
  /** The usual mount, if it lies above the data folder. */
  volume?: string;
  /** The keys that name another folder, strongest first. */
  moves?: readonly string[];
  /** A transaction log apart from the data. `unless` is a setting with which the default `folder` does not apply. */
  log?: { moves: readonly string[]; folder?: string; unless?: RegExp };
  /** The paths of its configuration. */
  files?: RegExp;
  /** Without such a setting it is no store. */
  requires?: RegExp;
  /** With such a setting it is no store. */
  unless?: RegExp;
  /** It has no data, or keeps it where this table cannot follow. */
  noFolder?: RegExp;
  cache?: RegExp;
  /** Without such a setting it is a cache. */
  lasting?: RegExp;
  /** With such a setting and none of `lasting`, it is a cache even if its folder is mounted. */
  volatile?: RegExp;
  copy?: RegExp;
  /** The first that matches counts. `named` has the keys that hold the cluster's name. */
  clusters?: readonly { when: RegExp; needs: 'majority' | 'one'; name?: string; named?: readonly string[] }[];
}

const ALWAYS = /.*/;
const SENTINEL = /sentinel=.*|@command=\w+-sentinel.*|@image=.*-sentinel/;
const majority = (when: RegExp, ...named: string[]): NonNullable<StoreImage['clusters']> => [
  { when, needs: 'majority', named },
];
const anyOne = (when: RegExp, ...named: string[]): NonNullable<StoreImage['clusters']> => [
  { when, needs: 'one', named },
];

const POSTGRES: StoreImage = {
  family: 'postgres',
  image: /postgres|bitnami\/postgresql|postgis|pgvector|pgvecto-rs|timescaledb/,
  server: /postgres/,
  folders: [POSTGRES_DATA],
  bitnami: ['/bitnami/postgresql/data'],
  moves: ['data_directory', 'D', 'POSTGRESQL_DATA_DIR', 'PGDATA'],
  log: { moves: ['POSTGRES_INITDB_WALDIR'] },
  files: /postgres(ql)?\.conf$/,
  noFolder: /POSTGRESQL_VOLUME_DIR=.+|@image=.*(kartoza|supabase)\/.*/,
  copy: /\w+_REPLICATION_MODE=(slave|replica)|(primary_conninfo|REPLICATE_FROM)=.+|@script=.*pg_basebackup.*/,
};
const PATRONI: StoreImage = {
  family: 'patroni',
  image: /patroni/,
  server: /patroni|launch\.sh/,
  folders: [],
  moves: ['PATRONI_POSTGRESQL_DATA_DIR', 'data_dir'],
  files: /(patroni|postgres).*\.ya?ml$/,
  clusters: anyOne(ALWAYS, 'PATRONI_SCOPE', 'SCOPE', 'scope'),
};
const MYSQL: StoreImage = {
  family: 'mysql',
  image: /mysql(-server)?|mariadb|percona(-server)?/,
  server: /(mysqld|mariadbd)([_-]safe)?/,
  folders: ['/var/lib/mysql'],
  bitnami: ['/bitnami/mysql/data'],
  moves: ['datadir', 'MYSQL_DATA_DIR', 'MARIADB_DATA_DIR'],
  files: /\.cnf$|^\/etc\/(mysql|my\.cnf\.d)\/(.*\.d\/)?$/,
  copy: /\w+_REPLICATION_MODE=(slave|replica)|MARIADB_MASTER_HOST=.+|(super_)?read_only=(|1|on|ON|true)/,
  clusters: majority(/wsrep_(cluster_address|new_cluster)=.*|(loose_)?group_replication_group_name=.+/),
};
const MARIADB: StoreImage = { ...MYSQL, image: /mariadb/, bitnami: ['/bitnami/mariadb/data'] };
const REDIS: StoreImage = {
  family: 'redis',
  image: /redis(-cluster|-sentinel|-stack|-stack-server)?|keydb/,
  server: /(redis|valkey|keydb)-(stack-)?(server|sentinel)|\S+\.conf/,
  folders: ['/data'],
  bitnami: ['/bitnami/redis/data'],
  moves: ['dir', 'REDIS_DATA_DIR', 'VALKEY_DATA_DIR', '@workdir'],
  files: /\.conf$/,
  noFolder: SENTINEL,
  lasting: /(appendonly|\w+_AOF_ENABLED)=yes|(save|\w+_RDB_POLICY)=\d.*/,
  volatile: /save=|\w+_AOF_ENABLED=no|maxmemory_policy=allkeys.*/,
  copy: /(replicaof|slaveof)=(?!no\b).+|\w+_REPLICATION_MODE=(slave|replica)/,
  clusters: [
    { when: SENTINEL, needs: 'majority', name: 'sentinel' },
    ...majority(/cluster_enabled=yes|@image=.*-cluster/),
  ],
};
const ZOOKEEPER: StoreImage = {
  family: 'zookeeper',
  image: /zookeeper/,
  server: /zkServer\.sh/,
  folders: ['/data'],
  bitnami: ['/bitnami/zookeeper/data'],
  moves: ['datadir', 'ZOO_DATA_DIR', 'ZOOKEEPER_DATA_DIR'],
  // The image writes its default into zoo.cfg only if it is given no such file.
  log: { moves: ['datalogdir', 'ZOO_DATA_LOG_DIR'], folder: '/datalog', unless: /datadir=.*|@image=.*bitnami\/.*/ },
  files: /zoo\.cfg$/,
  clusters: majority(/ZOO(KEEPER)?_SERVERS=.+|server\.\d+=.+/),
};
const KAFKA: StoreImage = {
  family: 'kafka',
  image: /kafka(-native)?/,
  server: /kafka-server-start(\.sh)?|start-kafka\.sh/,
  folders: [],
  bitnami: ['/bitnami/kafka/data'],
  moves: ['KAFKA_CFG_LOG_DIRS', 'KAFKA_LOG_DIRS', 'log.dirs'],
  files: /server\.properties$/,
  clusters: [
    { when: /(\w+_PROCESS_ROLES|process\.roles)=.*controller.*/, needs: 'majority', name: 'controllers' },
    ...anyOne(/(\w+_(ZOOKEEPER_CONNECT|PROCESS_ROLES)|zookeeper\.connect|process\.roles)=.+/),
  ],
};
const searchEngine = (family: string): StoreImage => ({
  family,
  image: new RegExp(`${family}(-oss)?`),
  server: /elasticsearch|eswrapper|opensearch/,
  folders: [`/usr/share/${family}/data`],
  bitnami: [`/bitnami/${family}/data`],
  moves: ['path.data', 'data'],
  files: /search\.ya?ml$/,
  noFolder: /node\.(data=false|roles=(\[ ?\])?)|node\.max_local_storage_nodes=.+/,
  clusters: majority(/(discovery\.(seed_\w+|zen\..+)|seed_hosts|cluster\.initial_\w+|\w+_CLUSTER_HOSTS)=.*/),
});

/** The first that matches counts. */
export const STORE_IMAGES: readonly StoreImage[] = [
  POSTGRES,
  {
    ...POSTGRES,
    image: /timescaledb-ha/,
    folders: ['/home/postgres/pgdata/data'],
    volume: '/home/postgres/pgdata',
  },
  {
    ...POSTGRES,
    family: 'repmgr',
    image: /postgresql-repmgr/,
    folders: ['/bitnami/postgresql/data'],
    clusters: anyOne(ALWAYS),
  },
  PATRONI,
  {
    ...PATRONI,
    image: /spilo(-\d+)?/,
    folders: ['/home/postgres/pgdata/pgroot/data'],
    volume: '/home/postgres/pgdata',
    moves: ['data_dir', 'PGDATA'],
    noFolder: /PG(ROOT|HOME)=.+/,
  },
  { ...MYSQL, image: /linuxserver\/mariadb/, folders: ['/config/databases'], volume: '/config' },
  MARIADB,
  MYSQL,
  {
    ...MARIADB,
    family: 'galera',
    image: /mariadb-galera(-swarm)?|mariadb-cluster|percona-xtradb-cluster/,
    server: /mysqld|mariadbd|seed|node/,
    clusters: majority(ALWAYS),
  },
  {
    family: 'mssql',
    image: /mssql\/(rhel\/)?server|mssql-server-linux|azure-sql-edge/,
    server: /sqlservr/,
    folders: ['/var/opt/mssql/data'],
    volume: '/var/opt/mssql',
    moves: ['MSSQL_DATA_DIR', 'defaultdatadir'],
    files: /mssql\.conf$/,
  },
  {
    family: 'mongodb',
    image: /mongo|bitnami\/mongodb(-sharded)?|mongodb-(community|enterprise)-server|percona-server-mongodb/,
    server: /mongod/,
    folders: ['/data/db'],
    bitnami: ['/bitnami/mongodb/data/db'],
    moves: ['dbpath'],
    files: /\.(conf|ya?ml)$/,
    unless: /MONGODB_SHARDING_MODE=mongos/,
    // The official image becomes an arbiter only at run time, so its name is the only sign.
    noFolder: /MONGODB_REPLICA_SET_MODE=arbiter|@service=.*arbiter.*/,
    clusters: majority(
      /(replset|replsetname|MONGODB_REPLICA_SET_MODE)=.+/,
      'replset',
      'replsetname',
      'MONGODB_REPLICA_SET_NAME',
    ),
  },
  REDIS,
  { ...REDIS, image: /valkey(-cluster|-sentinel)?/, bitnami: ['/bitnami/valkey/data'] },
  {
    family: 'etcd',
    image: /etcd/,
    server: /etcd(?! (gateway|grpc-proxy))/,
    folders: [],
    bitnami: ['/bitnami/etcd/data'],
    moves: ['data_dir', 'ETCD_DATA_DIR'],
    files: /\.(conf|ya?ml)$/,
    unless: /(proxy|ETCD_PROXY)=on/,
    clusters: majority(/(initial_cluster|discovery(_srv)?|ETCD_(INITIAL_CLUSTER|DISCOVERY(_SRV)?))=.+/),
  },
  ZOOKEEPER,
  {
    ...ZOOKEEPER,
    image: /cp-zookeeper/,
    folders: ['/var/lib/zookeeper/data'],
    log: { moves: ['datalogdir', 'ZOOKEEPER_DATA_LOG_DIR'], folder: '/var/lib/zookeeper/log' },
  },
  KAFKA,
  { ...KAFKA, image: /cp-(enterprise-)?kafka|confluentinc\/cp-server/, folders: ['/var/lib/kafka/data'] },
  {
    family: 'rabbitmq',
    image: /rabbitmq/,
    server: /rabbitmq-server/,
    folders: ['/var/lib/rabbitmq/mnesia'],
    bitnami: ['/bitnami/rabbitmq/mnesia'],
    volume: '/var/lib/rabbitmq',
    moves: ['RABBITMQ_MNESIA_DIR', 'RABBITMQ_MNESIA_BASE', 'mnesia_base'],
    files: /rabbitmq(-env)?\.conf(ig)?$|rabbitmq\/(conf\.d\/.*)$|^\/etc\/rabbitmq\/$/,
    noFolder: /mnesia_dir=.+/,
    // The shared cookie is all that marks the member which the others join.
    clusters: majority(
      /(cluster_formation\..+|RABBITMQ_(ERL(ANG)?_COOKIE|CLUSTER_NODE_NAME))=.+|@script=.*join_cluster.*/,
    ),
  },
  {
    family: 'minio',
    image: /minio/,
    server: /(minio )?server/,
    folders: [],
    bitnami: ['/bitnami/minio/data', '/data'],
    moves: ['@drive', 'MINIO_VOLUMES', 'MINIO_DATA_DIR'],
    clusters: majority(/(@command|MINIO_VOLUMES)=.*https?:\/\/.*|MINIO_DISTRIBUTED_MODE_ENABLED=yes/),
  },
  searchEngine('elasticsearch'),
  searchEngine('opensearch'),
  {
    family: 'cassandra',
    image: /cassandra/,
    server: /cassandra/,
    folders: ['/var/lib/cassandra/data'],
    bitnami: ['/bitnami/cassandra/data'],
    volume: '/var/lib/cassandra',
    moves: ['data_file_directories'],
    files: /cassandra\.yaml$/,
    clusters: majority(/(CASSANDRA_(SEEDS|CLUSTER_NAME|BROADCAST_ADDRESS)|seeds)=.*|@script=.*CASSANDRA_SEEDS.*/),
  },
  {
    family: 'scylla',
    image: /scylladb\/scylla/,
    server: /scylla/,
    folders: ['/var/lib/scylla/data'],
    volume: '/var/lib/scylla',
    moves: ['data_file_directories', 'workdir'],
    files: /scylla\.yaml$/,
    clusters: majority(/seeds=.+/),
  },
  {
    family: 'cockroachdb',
    image: /cockroach/,
    server: /(cockroach(\.sh)? )?start(-single-node)?/,
    folders: ['/cockroach/cockroach-data'],
    moves: ['store', 's'],
    cache: /store=.*type=mem.*/,
    clusters: majority(/@command=(\S+ )?start( .*)?/),
  },
  {
    family: 'consul',
    image: /consul/,
    server: /(consul )?agent/,
    folders: ['/consul/data'],
    bitnami: ['/bitnami/consul'],
    moves: ['data_dir', 'CONSUL_DATA_DIR'],
    files: /\.(json|hcl)$|\/config\/$/,
    requires: /server=(true)?|dev=|CONSUL_AGENT_MODE=server/,
    cache: /dev=/,
    noFolder: /dev=/,
    clusters: majority(/(bootstrap(_expect)?|(retry_)?join|CONSUL_BOOTSTRAP_EXPECT)=.*/),
  },
  {
    family: 'nats',
    image: /nats/,
    server: /nats-server/,
    folders: ['/tmp/nats/jetstream'],
    moves: ['sd', 'store_dir'],
    files: /\.conf$/,
    requires: /(js|jetstream)=(?!false|disabled).*/,
    clusters: majority(/(cluster|routes)=.*/),
  },
  {
    family: 'couchdb',
    image: /couchdb/,
    server: /couchdb/,
    folders: ['/opt/couchdb/data', '/usr/local/var/lib/couchdb'],
    bitnami: ['/bitnami/couchdb/data'],
    moves: ['database_dir'],
    files: /\.ini$/,
    clusters: anyOne(/(COUCHDB_)?NODENAME=.+/),
  },
  {
    family: 'clickhouse',
    image: /clickhouse(-server)?/,
    server: /clickhouse[- ]server/,
    folders: ['/var/lib/clickhouse'],
    bitnami: ['/bitnami/clickhouse/data'],
    moves: ['path'],
    files: /config\.(xml$|ya?ml$|d\/)/,
    clusters: anyOne(/zookeeper=.*/),
  },
  {
    family: 'influxdb',
    image: /influxdb/,
    server: /influxd(?! (backup|restore|inspect))/,
    folders: ['/var/lib/influxdb2/engine', '/var/lib/influxdb/data'],
    bitnami: ['/bitnami/influxdb'],
    volume: '/var/lib/influxdb2',
    moves: ['engine_path', 'INFLUXD_ENGINE_PATH', 'INFLUXDB_DATA_DIR', 'dir'],
    files: /\.(conf|toml|ya?ml)$/,
    noFolder: /@tag=(v?2\.0\b|3|core|enterprise).*/,
  },
  {
    family: 'neo4j',
    image: /neo4j/,
    server: /neo4j/,
    folders: ['/data/databases'],
    bitnami: ['/bitnami/neo4j/data'],
    volume: '/data',
    moves: [
      'NEO4J_server_directories_data',
      'NEO4J_dbms_directories_data',
      'server.directories.data',
      'dbms.directories.data',
    ],
    files: /neo4j\.conf$/,
    clusters: majority(/NEO4J_\w+(discovery_+members|cluster\w+endpoints)=.+/),
  },
  // Other arguments replace the image's own `--storage.tsdb.path`, and the default lies below the working folder.
  {
    family: 'prometheus',
    image: /prometheus/,
    server: /prometheus/,
    folders: ['/prometheus/data'],
    bitnami: ['/opt/bitnami/prometheus/data'],
    volume: '/prometheus',
    moves: ['storage.tsdb.path', 'storage.local.path'],
    unless: /agent=|enable_feature=.*\bagent\b.*/,
  },
  {
    family: 'victoriametrics',
    image: /victoria-metrics/,
    server: /victoria-metrics-prod/,
    folders: ['/victoria-metrics-data'],
    moves: ['storagedatapath'],
  },
  {
    family: 'gitea',
    image: /gitea/,
    server: /entrypoint/,
    folders: ['/data/gitea'],
    volume: '/data',
    noFolder: /@tag=.*rootless/,
  },
  {
    family: 'jenkins',
    image: /jenkins/,
    server: /jenkins\.sh/,
    folders: ['/var/jenkins_home'],
    moves: ['JENKINS_HOME'],
  },
];

/** Default folders that depend on a setting or a version, by family. */
export const OTHER_DEFAULTS: readonly { family: string; when: RegExp; folders: readonly string[]; volume?: string }[] =
  [
    { family: 'mongodb', when: /configsvr=|clusterrole=configsvr/, folders: ['/data/configdb', '/data/db'] },
    { family: 'influxdb', when: /@tag=[01]\b.*/, folders: ['/var/lib/influxdb/data'], volume: '/var/lib/influxdb' },
  ];

/**
 * The `VOLUME`s for data, by repository, of the images for which `entries.ts` has none. They were checked
 * against public copies of their Dockerfiles.
 */
export const IMAGE_VOLUMES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/(confluentinc\/cp-(server|(enterprise-)?kafka)|apache\/kafka)$/, ['/var/lib/kafka/data']],
  [/confluentinc\/cp-zookeeper$/, ['/var/lib/zookeeper/data', '/var/lib/zookeeper/log']],
  [/^clickhouse$|(clickhouse|yandex)\/clickhouse-server$/, ['/var/lib/clickhouse']],
  [/bitnami\/postgresql$/, ['/bitnami/postgresql']],
  [/bitnami\/minio$/, ['/bitnami/minio/data']],
  [/bitnami\/influxdb$/, ['/bitnami/influxdb']],
  [/bitnami\/couchdb$/, ['/bitnami/couchdb']],
  [/^percona$|percona\/percona-(server|xtradb-cluster)$/, ['/var/lib/mysql']],
];

/** Repositories whose layout is known. Anybody else's `zookeeper` may keep its data elsewhere. */
export const KNOWN_MAKER: RegExp =
  /^([^/]*[.:][^/]*\/)?[^/]+$|(^|\/)(library|amd64|arm\w+v\d|bitnami|apache|confluentinc|postgis|pgvector|ankane|tensorchord|timescale|zalando|acid|linuxserver|mysql|percona|mssql|rhel|microsoft|mongodb|redis|valkey|eqalpha|elasticsearch|opensearchproject|scylladb|cockroachdb|hashicorp|clickhouse|yandex|prom|prometheus|victoriametrics|gitea|jenkins)\/[^/]+$/;
