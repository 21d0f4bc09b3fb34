/**
 * The catalogue of well-known images, as data. Sizes, start-up times and memory needs are estimates.
 *
 * For these images, the entry point, command, ports, user, stop signal, volumes and the tools that are installed by name were
 * compared with the Dockerfile. No image was run, so tools that come with a base image or as a dependency are unverified.
 * - From `docker-library/*`: drupal 11, ghost 6, haproxy 3, httpd 2.4, memcached 1, mongo 8.0, mysql 8.4, php 8.4,
 *   postgres 17, python 3.13, rabbitmq 4, redis 7.2 and wordpress.
 * - From their makers: adminer 5, caddy 2, dockersamples/visualizer, mariadb 11, nextcloud 34, nginx 1.29, node 22,
 *   prom/node-exporter, prom/prometheus, registry 2 and 3, traefik 3 and traefik/whoami.
 * All other entries are unverified: a language model wrote them from memory. So are `finishesOn` and `keepAlive`, except for nginx.
 *
 * Simplified: no entry has a working directory or a health check. Every postgres tag has its volume at
 * `/var/lib/postgresql/data`, where the real one is `/var/lib/postgresql` from version 18. The `fpm` tags of wordpress and drupal are stand-ins.
 */

/** The base image, which decides its basic tools. `scratch` has no shell. */
export type ImageBase = 'scratch' | 'busybox' | 'alpine' | 'debian' | 'ubuntu' | 'rhel';

/** One repository. Lists are separated by spaces. */
export interface CatalogueEntry {
  /** The base of the default tag. A tag that contains `alpine` is built on Alpine. */
  base: ImageBase;
  /** `ENTRYPOINT | CMD`, or only the command. An argument that contains a space is in single quotes. */
  run: string;
  /** The name of the program that plays its server. Without one, a shell or the stand-in runs its command. */
  program?: string;
  /** The names and paths of that server's executable, by which a command starts the program in any image. */
  executables?: string;
  /** Exposed ports, TCP unless they end in `/udp`. An image without any is not a server. */
  ports?: string;
  volumes?: string;
  env?: string;
  /** `USER`, if it is not root. */
  user?: string;
  /** `STOPSIGNAL`, if it is not `SIGTERM`. */
  stopSignal?: string;
  /** The signals on which its server finishes its requests before it exits. Any other stop cuts them. */
  finishesOn?: string;
  /** Seconds for which its server keeps an idle HTTP connection. Absent: for as long as the client does. */
  keepAlive?: number;
  /** Executables in addition to the base's and those of `run`. A `?` marks one that `alpine` and `slim` tags lack. */
  tools?: string;
  /** Architectures, if it is not built for both `amd64` and `arm64`. */
  platforms?: string;
  /** The highest major version that may be published. A tag such as `nginx:9.9` does not exist. */
  lastMajor?: number;
  /** Megabytes on disk. */
  size: number;
  /** Megabytes that its server needs to start and stay up. */
  memory?: number;
  /** Seconds until its server listens. A server with a program of its own sets the time there. */
  startup?: number;
  /** False if its main port does not speak HTTP. */
  http?: false;
  /** A port on which its stand-in speaks only TLS, with a self-signed certificate. */
  tlsPort?: number;
}

const ENTRY = 'docker-entrypoint.sh';
const NGINX = "/docker-entrypoint.sh | nginx -g 'daemon off;'";
const BUILD_TOOLS = 'curl? wget? git? ps? gcc? make? openssl? python3?';
const PHP_TOOLS = 'curl php openssl gcc? make?';
const NGINX_SERVER = { finishesOn: 'SIGQUIT', keepAlive: 65 } as const;
const APACHE_SERVER = { stopSignal: 'SIGWINCH', finishesOn: 'SIGWINCH', keepAlive: 5 } as const;
const NODE_SERVER = { keepAlive: 5 } as const;
/** An application on `php:apache`. Its `fpm` tags are in `TAG_VARIANTS`. */
const PHP = {
  base: 'debian',
  ports: '80',
  ...APACHE_SERVER,
  tools: `${PHP_TOOLS} ps`,
  memory: 48,
} as const;
const PHP_FPM = { program: '', ports: '9000', stopSignal: 'SIGQUIT', finishesOn: 'SIGQUIT', http: false } as const;
const HAPROXY: CatalogueEntry = {
  base: 'debian',
  run: `${ENTRY} | haproxy -f /usr/local/etc/haproxy/haproxy.cfg`,
  program: 'haproxy',
  finishesOn: 'SIGUSR1',
  size: 105,
  memory: 8,
};
const CONSUL: CatalogueEntry = {
  base: 'alpine',
  run: `${ENTRY} | agent -dev -client 0.0.0.0`,
  ports: '8300 8301 8301/udp 8302 8302/udp 8500 8600 8600/udp',
  volumes: '/consul/data',
  tools: 'consul curl',
  size: 215,
  memory: 32,
  startup: 1,
};
const POSTGRES: CatalogueEntry = {
  base: 'debian',
  run: `${ENTRY} | postgres`,
  program: 'postgres',
  executables: 'postgres',
  ports: '5432',
  volumes: '/var/lib/postgresql/data',
  stopSignal: 'SIGINT',
  env: 'LANG=en_US.utf8 PGDATA=/var/lib/postgresql/data',
  tools: 'bash psql pg_isready pg_dump pg_dumpall pg_restore pg_basebackup pg_ctl createdb createuser gosu openssl?',
  lastMajor: 20,
  size: 438,
  memory: 24,
};
const RED_HAT: CatalogueEntry = { base: 'rhel', run: '/bin/bash', size: 180 };
const WHOAMI: CatalogueEntry = {
  base: 'scratch',
  run: '/whoami |',
  program: 'whoami',
  executables: '/whoami',
  ports: '80',
  size: 7,
  memory: 3,
};
const PORTAINER: CatalogueEntry = {
  base: 'scratch',
  run: '/portainer |',
  ports: '8000 9000 9443',
  tlsPort: 9443,
  volumes: '/data',
  size: 290,
  memory: 24,
  startup: 1,
};
const VISUALIZER: CatalogueEntry = {
  base: 'alpine',
  run: '/sbin/tini -- | node server.js',
  program: 'visualizer',
  ...NODE_SERVER,
  ports: '8080',
  tools: 'npm',
  platforms: 'amd64',
  size: 118,
  memory: 32,
};
const VOTE: CatalogueEntry = {
  base: 'debian',
  run: 'gunicorn app:app -b 0.0.0.0:80 --log-file - --access-logfile - --workers 4 --keep-alive 0',
  program: 'vote',
  finishesOn: 'SIGTERM',
  ports: '80',
  tools: 'curl python python3 pip',
  size: 137,
  memory: 48,
};
const VOTE_WORKER: CatalogueEntry = {
  base: 'debian',
  run: 'java -XX:+UnlockExperimentalVMOptions -jar /worker-jar-with-dependencies.jar',
  program: 'vote-worker',
  size: 84,
  memory: 48,
};
const VOTE_RESULT: CatalogueEntry = {
  base: 'debian',
  run: 'node server.js',
  program: 'vote-result',
  ...NODE_SERVER,
  ports: '80',
  tools: 'curl npm',
  size: 250,
  memory: 32,
};

/**
 * Images whose command runs a program that is written for them, and shell images.
 * Simplified: nginx and redis have `nslookup`, like the images in the recordings, because saved lessons use it there.
 */
export const MODELLED_IMAGES: Readonly<Record<string, CatalogueEntry>> = {
  nginx: {
    base: 'debian',
    run: NGINX,
    program: 'nginx',
    executables: 'nginx nginx-debug',
    ports: '80',
    stopSignal: 'SIGQUIT',
    ...NGINX_SERVER,
    tools: 'curl envsubst openssl? nginx-debug nslookup',
    lastMajor: 1,
    size: 192,
    memory: 4,
  },
  'embair/swarm-demo': {
    base: 'alpine',
    run: 'node server.js',
    ports: '8080',
    ...NODE_SERVER,
    tools: 'npm',
    size: 96,
    memory: 24,
  },
  'student/blog-app': {
    base: 'alpine',
    run: 'node server.js',
    ports: '3000',
    ...NODE_SERVER,
    tools: 'npm',
    size: 164,
    memory: 24,
  },
  httpd: {
    base: 'debian',
    run: 'httpd-foreground',
    program: 'httpd',
    executables: 'httpd-foreground httpd',
    ports: '80',
    ...APACHE_SERVER,
    env: 'HTTPD_PREFIX=/usr/local/apache2',
    tools: 'apachectl htpasswd ab openssl?',
    lastMajor: 2,
    size: 148,
    memory: 6,
  },
  // Simplified: redis keeps `/data` in its own layer, like the image in the recordings.
  redis: {
    base: 'debian',
    run: `${ENTRY} | redis-server`,
    program: 'redis',
    executables: 'redis-server redis-sentinel',
    ports: '6379',
    tools: 'redis-cli redis-sentinel redis-benchmark gosu nslookup',
    lastMajor: 9,
    size: 117,
    memory: 4,
  },
  'valkey/valkey': {
    base: 'debian',
    run: `${ENTRY} | valkey-server`,
    program: 'redis',
    executables: 'valkey-server valkey-sentinel',
    ports: '6379',
    tools: 'valkey-cli valkey-sentinel redis-cli redis-server',
    size: 115,
    memory: 4,
  },
  postgres: POSTGRES,
  'postgis/postgis': { ...POSTGRES, platforms: 'amd64', size: 610 },
  'pgvector/pgvector': POSTGRES,
  'timescale/timescaledb': { ...POSTGRES, base: 'alpine', size: 1100 },
  mysql: {
    base: 'rhel',
    run: `${ENTRY} | mysqld`,
    program: 'mysql',
    executables: 'mysqld',
    ports: '3306 33060',
    volumes: '/var/lib/mysql',
    tools: 'mysql mysqladmin mysqldump mysqlsh gosu openssl',
    size: 586,
    memory: 200,
  },
  mariadb: {
    base: 'ubuntu',
    run: `${ENTRY} | mariadbd`,
    program: 'mysql',
    executables: 'mariadbd',
    ports: '3306',
    volumes: '/var/lib/mysql',
    env: 'LANG=C.UTF-8',
    tools:
      'mariadb mariadb-admin mariadb-dump healthcheck.sh mysqld mysql mysqladmin mysqldump gosu ip ss socat openssl',
    lastMajor: 13,
    size: 405,
    memory: 80,
  },
  drupal: {
    ...PHP,
    run: 'docker-php-entrypoint | apache2-foreground',
    program: 'drupal',
    tools: `${PHP.tools} composer`,
    size: 467,
  },
  elasticsearch: {
    base: 'ubuntu',
    run: '/docker-entrypoint.sh | elasticsearch',
    program: 'elasticsearch',
    executables: 'elasticsearch',
    ports: '9200 9300',
    tools: 'curl nc ps',
    size: 486,
    memory: 256,
  },
  'traefik/whoami': WHOAMI,
  'containous/whoami': WHOAMI,
  haproxy: { ...HAPROXY, user: 'haproxy', stopSignal: 'SIGUSR1', tools: 'socat' },
  'haproxytech/haproxy-alpine': { ...HAPROXY, base: 'alpine' },
  'haproxytech/haproxy-debian': HAPROXY,
  'haproxytech/haproxy-ubuntu': { ...HAPROXY, base: 'ubuntu' },
  traefik: {
    base: 'alpine',
    run: '/entrypoint.sh | traefik',
    program: 'traefik',
    finishesOn: 'SIGTERM SIGINT',
    keepAlive: 180,
    ports: '80',
    lastMajor: 4,
    size: 190,
    memory: 20,
  },
  'dockersamples/visualizer': VISUALIZER,
  'bretfisher/visualizer': VISUALIZER,
  'manomarks/visualizer': VISUALIZER,
  'bretfisher/examplevotingapp_vote': VOTE,
  'dockersamples/examplevotingapp_vote': VOTE,
  'bretfisher/examplevotingapp_worker': VOTE_WORKER,
  'dockersamples/examplevotingapp_worker': VOTE_WORKER,
  'bretfisher/examplevotingapp_result': VOTE_RESULT,
  'dockersamples/examplevotingapp_result': VOTE_RESULT,
  'polinux/stress': { base: 'alpine', run: '/bin/bash', tools: 'stress', platforms: 'amd64', size: 10 },
  'progrium/stress': { base: 'ubuntu', run: '/usr/bin/stress --verbose |', platforms: 'amd64', size: 282 },
  registry: {
    base: 'alpine',
    run: '/entrypoint.sh | /etc/distribution/config.yml',
    program: 'registry',
    ports: '5000',
    volumes: '/var/lib/registry',
    tools: 'registry',
    size: 26,
    memory: 8,
  },
  busybox: { base: 'busybox', run: 'sh', lastMajor: 1, size: 4 },
  alpine: { base: 'alpine', run: '/bin/sh', lastMajor: 3, size: 8 },
  debian: { base: 'debian', run: 'bash', size: 117 },
  ubuntu: { base: 'ubuntu', run: '/bin/bash', size: 78 },
  centos: { base: 'rhel', run: '/bin/bash', tools: 'ping ps top', size: 231 },
  fedora: RED_HAT,
  rockylinux: RED_HAT,
  almalinux: RED_HAT,
  amazonlinux: RED_HAT,
  'curlimages/curl': { base: 'alpine', run: 'docker-entrypoint.sh | curl', size: 21 },
  'nicolaka/netshoot': {
    base: 'alpine',
    run: 'bash',
    tools: 'curl dig drill host ss tcpdump iperf iperf3 nmap mtr socat ab jq openssl nsenter ipvsadm iptables',
    size: 550,
  },
  python: {
    base: 'debian',
    run: 'python3',
    env: 'LANG=C.UTF-8',
    tools: `python pip ${BUILD_TOOLS}`,
    lastMajor: 3,
    size: 1000,
  },
  node: { base: 'debian', run: `${ENTRY} | node`, ...NODE_SERVER, tools: `npm npx yarn ${BUILD_TOOLS}`, size: 1100 },
  php: { base: 'debian', run: 'docker-php-entrypoint | php -a', tools: PHP_TOOLS, size: 500 },
  ruby: { base: 'debian', run: 'irb', env: 'LANG=C.UTF-8', tools: `ruby gem bundle ${BUILD_TOOLS}`, size: 990 },
  golang: { base: 'debian', run: 'bash', env: 'GOPATH=/go', tools: `go ${BUILD_TOOLS}`, size: 820 },
  'hello-world': { base: 'scratch', run: '/hello', program: 'hello', executables: 'hello', size: 0.013256 },
};

/** Servers of which little more than the entry is known, so they may contain any file or tool. */
export const SERVER_IMAGES: Readonly<Record<string, CatalogueEntry>> = {
  consul: { ...CONSUL, size: 155 },
  'hashicorp/consul': CONSUL,
  'portainer/portainer-ce': PORTAINER,
  adminer: {
    base: 'alpine',
    run: 'entrypoint.sh docker-php-entrypoint | php -S [::]:8080 -t /var/www/html',
    ports: '8080',
    user: 'adminer',
    stopSignal: 'SIGINT',
    tools: 'curl',
    size: 118,
    memory: 12,
  },
  'apache/kafka': {
    base: 'alpine',
    run: '/__cacert_entrypoint.sh | /etc/kafka/docker/run',
    ports: '9092',
    tools: 'bash java kafka-topics.sh kafka-broker-api-versions.sh kafka-cluster.sh',
    size: 400,
    memory: 320,
    startup: 6,
    http: false,
  },
  caddy: {
    base: 'alpine',
    run: 'caddy run --config /etc/caddy/Caddyfile --adapter caddyfile',
    ports: '80 443 443/udp 2019',
    finishesOn: 'SIGTERM SIGINT',
    env: 'XDG_CONFIG_HOME=/config XDG_DATA_HOME=/data',
    tools: 'curl',
    size: 50,
    memory: 12,
  },
  cassandra: {
    base: 'ubuntu',
    run: 'docker-entrypoint.sh | cassandra -f',
    ports: '7000 7001 7199 9042 9160',
    volumes: '/var/lib/cassandra',
    env: 'CASSANDRA_HOME=/opt/cassandra',
    tools: 'cqlsh nodetool java python3 curl wget ip',
    size: 386,
    memory: 1024,
    startup: 40,
    http: false,
  },
  couchdb: {
    base: 'debian',
    run: 'tini -- /docker-entrypoint.sh | /opt/couchdb/bin/couchdb',
    ports: '4369 5984 9100',
    volumes: '/opt/couchdb/data',
    tools: 'curl',
    size: 265,
    memory: 64,
    startup: 3,
  },
  'docker/getting-started': {
    base: 'alpine',
    run: NGINX,
    ...NGINX_SERVER,
    ports: '80',
    tools: 'curl',
    size: 47,
    memory: 4,
  },
  'dockercloud/hello-world': {
    base: 'alpine',
    run: '/bin/sh -c /run.sh',
    ports: '80',
    tools: 'nginx php-fpm',
    platforms: 'amd64',
    size: 18,
    memory: 6,
  },
  'eclipse-mosquitto': {
    base: 'alpine',
    run: '/docker-entrypoint.sh | /usr/sbin/mosquitto -c /mosquitto/config/mosquitto.conf',
    ports: '1883',
    volumes: '/mosquitto/data /mosquitto/log',
    tools: 'mosquitto_sub mosquitto_pub mosquitto_passwd',
    size: 22,
    memory: 3,
    http: false,
  },
  'gcr.io/cadvisor/cadvisor': {
    base: 'alpine',
    run: '/usr/bin/cadvisor -logtostderr |',
    ports: '8080',
    size: 85,
    memory: 32,
    startup: 1,
  },
  ghost: {
    base: 'debian',
    run: 'docker-entrypoint.sh | node current/index.js',
    ports: '2368',
    volumes: '/var/lib/ghost/content',
    env: 'NODE_ENV=production',
    tools: 'bash npm ghost gosu',
    size: 570,
    memory: 128,
    startup: 5,
  },
  'gitea/gitea': {
    base: 'alpine',
    run: '/usr/bin/entrypoint | /bin/s6-svscan /etc/s6',
    ports: '22 3000',
    volumes: '/data',
    env: 'GITEA_CUSTOM=/data/gitea',
    tools: 'bash curl git gitea',
    size: 175,
    memory: 100,
    startup: 3,
  },
  'grafana/grafana': {
    base: 'alpine',
    run: '/run.sh |',
    ports: '3000',
    env: 'GF_PATHS_DATA=/var/lib/grafana',
    tools: 'bash curl grafana grafana-cli',
    size: 485,
    memory: 64,
    startup: 3,
  },
  'grafana/loki': {
    base: 'busybox',
    run: '/usr/bin/loki | -config.file=/etc/loki/local-config.yaml',
    ports: '3100',
    size: 115,
    memory: 48,
    startup: 2,
  },
  'hashicorp/vault': {
    base: 'alpine',
    run: 'docker-entrypoint.sh | server -dev',
    ports: '8200',
    volumes: '/vault/logs /vault/file',
    tools: 'vault',
    size: 460,
    memory: 48,
    startup: 1,
  },
  influxdb: {
    base: 'debian',
    run: '/entrypoint.sh | influxd',
    ports: '8086',
    volumes: '/var/lib/influxdb2 /etc/influxdb2',
    tools: 'bash curl influx',
    size: 390,
    memory: 64,
    startup: 2,
  },
  'jenkins/jenkins': {
    base: 'debian',
    run: '/usr/bin/tini -- /usr/local/bin/jenkins.sh |',
    ports: '8080 50000',
    volumes: '/var/jenkins_home',
    env: 'JENKINS_HOME=/var/jenkins_home',
    tools: 'bash curl git java ps',
    size: 470,
    memory: 256,
    startup: 15,
  },
  joomla: { ...PHP, run: '/entrypoint.sh | apache2-foreground', volumes: '/var/www/html', size: 700, startup: 2 },
  'jwilder/whoami': {
    base: 'alpine',
    run: '/app/http',
    ports: '8000',
    env: 'PORT=8000',
    platforms: 'amd64',
    size: 10,
    memory: 3,
  },
  kibana: {
    base: 'ubuntu',
    run: '/bin/tini -- | /usr/local/bin/kibana-docker',
    ports: '5601',
    tools: 'curl',
    size: 1100,
    memory: 512,
    startup: 25,
  },
  'kennethreitz/httpbin': {
    base: 'ubuntu',
    run: 'gunicorn -b 0.0.0.0:80 httpbin:app -k gevent',
    ports: '80',
    tools: 'python3',
    platforms: 'amd64',
    size: 534,
    memory: 40,
    startup: 1,
  },
  logstash: {
    base: 'ubuntu',
    run: '/usr/local/bin/docker-entrypoint |',
    ports: '5044 9600',
    tools: 'curl logstash',
    size: 850,
    memory: 512,
    startup: 20,
  },
  matomo: { ...PHP, run: '/entrypoint.sh | apache2-foreground', volumes: '/var/www/html', size: 530, startup: 2 },
  memcached: {
    base: 'debian',
    run: 'docker-entrypoint.sh | memcached',
    ports: '11211',
    user: 'memcache',
    size: 85,
    memory: 3,
    http: false,
  },
  'minio/minio': {
    base: 'rhel',
    run: '/usr/bin/docker-entrypoint.sh | minio',
    ports: '9000 9001',
    tools: 'mc',
    size: 160,
    memory: 96,
    startup: 1,
  },
  mongo: {
    base: 'ubuntu',
    run: 'docker-entrypoint.sh | mongod',
    ports: '27017',
    volumes: '/data/configdb /data/db',
    tools: 'mongosh mongo mongos mongodump mongorestore mongoimport mongoexport jq gosu',
    size: 850,
    memory: 100,
    startup: 2,
    http: false,
  },
  'mongo-express': {
    base: 'alpine',
    run: '/sbin/tini -- /docker-entrypoint.sh | mongo-express',
    ports: '8081',
    tools: 'bash node',
    size: 185,
    memory: 48,
    startup: 2,
  },
  nats: {
    base: 'scratch',
    run: '/nats-server | --config nats-server.conf',
    ports: '4222 6222 8222',
    size: 16,
    memory: 6,
    http: false,
  },
  neo4j: {
    base: 'debian',
    run: 'tini -g -- /startup/docker-entrypoint.sh | neo4j',
    ports: '7473 7474 7687',
    volumes: '/data /logs',
    env: 'NEO4J_HOME=/var/lib/neo4j',
    tools: 'cypher-shell neo4j-admin java wget',
    size: 600,
    memory: 400,
    startup: 10,
  },
  nextcloud: { ...PHP, run: '/entrypoint.sh | apache2-foreground', volumes: '/var/www/html', size: 1300, startup: 5 },
  'nginxdemos/hello': { base: 'alpine', run: NGINX, ...NGINX_SERVER, ports: '80', tools: 'curl', size: 42, memory: 4 },
  odoo: {
    base: 'ubuntu',
    run: '/entrypoint.sh | odoo',
    ports: '8069 8071 8072',
    volumes: '/mnt/extra-addons /var/lib/odoo',
    env: 'ODOO_RC=/etc/odoo/odoo.conf',
    tools: 'curl psql python3',
    size: 1700,
    memory: 150,
    startup: 5,
  },
  phpmyadmin: { ...PHP, run: '/docker-entrypoint.sh | apache2-foreground', size: 560, startup: 1 },
  'portainer/agent': { base: 'scratch', run: './agent |', ports: '9001', size: 170, memory: 12, startup: 1 },
  'prom/alertmanager': {
    base: 'busybox',
    run: '/bin/alertmanager | --config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager',
    ports: '9093',
    volumes: '/alertmanager',
    tools: 'amtool',
    size: 70,
    memory: 16,
  },
  'prom/node-exporter': {
    base: 'busybox',
    run: '/bin/node_exporter |',
    ports: '9100',
    user: 'nobody',
    size: 25,
    memory: 8,
  },
  'prom/prometheus': {
    base: 'busybox',
    run: '/bin/prometheus | --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus',
    ports: '9090',
    volumes: '/prometheus',
    user: 'nobody',
    tools: 'promtool',
    size: 300,
    memory: 32,
    startup: 1,
  },
  rabbitmq: {
    base: 'ubuntu',
    run: 'docker-entrypoint.sh | rabbitmq-server',
    ports: '4369 5671 5672 15691 15692 25672',
    volumes: '/var/lib/rabbitmq',
    env: 'RABBITMQ_DATA_DIR=/var/lib/rabbitmq',
    tools: 'bash rabbitmqctl rabbitmq-diagnostics rabbitmq-plugins gosu openssl',
    size: 220,
    memory: 100,
    startup: 6,
    http: false,
  },
  redmine: {
    base: 'debian',
    run: '/docker-entrypoint.sh | rails server -b 0.0.0.0',
    ports: '3000',
    volumes: '/usr/src/redmine/files',
    env: 'RAILS_ENV=production',
    tools: 'bash wget git ruby bundle rake',
    size: 600,
    memory: 180,
    startup: 10,
  },
  sonarqube: {
    base: 'ubuntu',
    run: '/opt/sonarqube/docker/entrypoint.sh |',
    ports: '9000',
    env: 'SONARQUBE_HOME=/opt/sonarqube',
    tools: 'curl wget java',
    size: 800,
    memory: 1500,
    startup: 40,
  },
  'sonatype/nexus3': {
    base: 'rhel',
    run: '/opt/sonatype/start-nexus-repository-manager.sh',
    ports: '8081',
    volumes: '/nexus-data',
    env: 'NEXUS_DATA=/nexus-data',
    tools: 'java',
    size: 600,
    memory: 1200,
    startup: 45,
  },
  solr: {
    base: 'ubuntu',
    run: 'docker-entrypoint.sh | solr-foreground',
    ports: '8983',
    volumes: '/var/solr',
    env: 'SOLR_HOME=/var/solr/data',
    tools: 'curl wget nc java solr solr-precreate',
    size: 580,
    memory: 400,
    startup: 6,
  },
  tomcat: {
    base: 'ubuntu',
    run: 'catalina.sh run',
    ports: '8080',
    env: 'CATALINA_HOME=/usr/local/tomcat',
    tools: 'curl wget java',
    size: 470,
    memory: 80,
    startup: 2,
  },
  'vaultwarden/server': {
    base: 'debian',
    run: '/start.sh',
    ports: '80',
    env: 'ROCKET_PORT=80',
    tools: 'curl healthcheck.sh',
    size: 220,
    memory: 16,
  },
  wordpress: {
    ...PHP,
    run: 'docker-entrypoint.sh | apache2-foreground',
    program: 'wordpress',
    volumes: '/var/www/html',
    size: 700,
  },
  zookeeper: {
    base: 'ubuntu',
    run: '/docker-entrypoint.sh | zkServer.sh start-foreground',
    ports: '2181 2888 3888 8080',
    volumes: '/data /datalog /logs',
    env: 'ZOO_CONF_DIR=/conf',
    tools: 'zkCli.sh java nc curl wget',
    size: 310,
    memory: 80,
    startup: 2,
    http: false,
  },
};

/** Tags that differ from their repository's entry: the repository, a pattern for the tag, and the fields that differ. */
export const TAG_VARIANTS: readonly (readonly [string, RegExp, Partial<CatalogueEntry>])[] = [
  ['drupal', /fpm/, { ...PHP_FPM, run: 'docker-php-entrypoint | php-fpm' }],
  [
    'embair/swarm-demo',
    /^api-gateway(-v\d+)?$/,
    { run: "nginx -g 'daemon off;'", program: 'demo-gateway', ports: '80', ...NGINX_SERVER },
  ],
  ['embair/swarm-demo', /^customers(-v\d+)?$/, { program: 'demo-customers' }],
  ['embair/swarm-demo', /^invoices(-v\d+)?$/, { program: 'demo-invoices' }],
  ['embair/swarm-demo', /^products(-v\d+)?$/, { program: 'demo-products' }],
  ['embair/swarm-demo', /^webapp(-v\d+)?$/, { program: 'demo-webapp', ports: '80' }],
  ['haproxy', /^(1|2\.[0-3])\b/, { user: '' }],
  ['joomla', /fpm/, { ...PHP_FPM, run: '/entrypoint.sh | php-fpm' }],
  ['matomo', /fpm/, { ...PHP_FPM, run: '/entrypoint.sh | php-fpm' }],
  ['nextcloud', /fpm/, { ...PHP_FPM, run: '/entrypoint.sh | php-fpm' }],
  ['node', /alpine/, { size: 170 }],
  ['node', /slim/, { size: 240 }],
  [
    'php',
    /apache/,
    {
      run: 'docker-php-entrypoint | apache2-foreground',
      ports: '80',
      ...APACHE_SERVER,
      tools: `${PHP_TOOLS} ps`,
    },
  ],
  ['phpmyadmin', /fpm/, { ...PHP_FPM, run: '/docker-entrypoint.sh | php-fpm' }],
  ['wordpress', /fpm/, { ...PHP_FPM, run: 'docker-entrypoint.sh | php-fpm' }],
  ['php', /fpm/, { ...PHP_FPM, run: 'docker-php-entrypoint | php-fpm' }],
  ['rabbitmq', /management/, { ports: '4369 5671 5672 15671 15672 15691 15692 25672' }],
  ['registry', /^2\b/, { run: '/entrypoint.sh | /etc/docker/registry/config.yml' }],
];

/** Tools of an entry that some of its versions lack: the repository, a pattern for the tag, and the tools. */
export const TOOLS_ABSENT_FROM_TAGS: readonly (readonly [string, RegExp, string])[] = [
  ['mariadb', /^(1[1-9]|[2-9]\d|latest|lts|noble)\b/, 'mysql mysqladmin mysqldump mysqld'],
  ['mariadb', /^(5|10\.[0-3])\b/, 'mariadb mariadb-admin mariadb-dump'],
  ['mongo', /^([6-9]|\d\d|latest|jammy|noble)\b/, 'mongo'],
  ['mongo', /^[1-4]\b/, 'mongosh'],
];
