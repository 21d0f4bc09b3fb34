/**
 * Metadata of well-known Docker Hub images, from their Dockerfiles: ports, commands and volumes. Sizes are approximate.
 */
import type { Image } from './container.ts';

export interface ImageMetadata {
  exposed: readonly string[];
  entrypoint: readonly string[];
  command: readonly string[];
  /**
   * The `VOLUME`s of its Dockerfile. Simplified: redis keeps `/data` in its own layer, like the image in the
   * recordings.
   */
  volumes?: readonly string[];
  sizeBytes: number;
}

const MB = 1_000_000;

/** Images with a simulated program of their own, and shell images. */
const SIMULATED_IMAGES: Readonly<Record<string, ImageMetadata>> = {
  nginx: {
    exposed: ['80/tcp'],
    entrypoint: ['/docker-entrypoint.sh'],
    command: ['nginx', '-g', 'daemon off;'],
    sizeBytes: 192 * MB,
  },
  httpd: { exposed: ['80/tcp'], entrypoint: [], command: ['httpd-foreground'], sizeBytes: 148 * MB },
  redis: {
    exposed: ['6379/tcp'],
    entrypoint: ['docker-entrypoint.sh'],
    command: ['redis-server'],
    sizeBytes: 117 * MB,
  },
  postgres: {
    exposed: ['5432/tcp'],
    entrypoint: ['docker-entrypoint.sh'],
    command: ['postgres'],
    volumes: ['/var/lib/postgresql/data'],
    sizeBytes: 438 * MB,
  },
  mysql: {
    exposed: ['3306/tcp', '33060/tcp'],
    entrypoint: ['docker-entrypoint.sh'],
    command: ['mysqld'],
    volumes: ['/var/lib/mysql'],
    sizeBytes: 586 * MB,
  },
  drupal: {
    exposed: ['80/tcp'],
    entrypoint: ['docker-php-entrypoint'],
    command: ['apache2-foreground'],
    sizeBytes: 467 * MB,
  },
  elasticsearch: {
    exposed: ['9200/tcp', '9300/tcp'],
    entrypoint: ['/docker-entrypoint.sh'],
    command: ['elasticsearch'],
    sizeBytes: 486 * MB,
  },
  'traefik/whoami': { exposed: ['80/tcp'], entrypoint: ['/whoami'], command: [], sizeBytes: 7 * MB },
  mariadb: {
    exposed: ['3306/tcp'],
    entrypoint: ['docker-entrypoint.sh'],
    command: ['mariadbd'],
    volumes: ['/var/lib/mysql'],
    sizeBytes: 405 * MB,
  },
  'dockersamples/visualizer': {
    exposed: ['8080/tcp'],
    entrypoint: ['/sbin/tini', '--', 'node'],
    command: ['server.js'],
    sizeBytes: 118 * MB,
  },
  'bretfisher/examplevotingapp_vote': {
    exposed: ['80/tcp'],
    entrypoint: [],
    command: [
      'gunicorn',
      'app:app',
      '-b',
      '0.0.0.0:80',
      '--log-file',
      '-',
      '--access-logfile',
      '-',
      '--workers',
      '4',
      '--keep-alive',
      '0',
    ],
    sizeBytes: 137 * MB,
  },
  'bretfisher/examplevotingapp_worker': {
    exposed: [],
    entrypoint: [],
    command: ['java', '-XX:+UnlockExperimentalVMOptions', '-jar', '/worker-jar-with-dependencies.jar'],
    sizeBytes: 84 * MB,
  },
  'bretfisher/examplevotingapp_result': {
    exposed: ['80/tcp'],
    entrypoint: [],
    command: ['node', 'server.js'],
    sizeBytes: 250 * MB,
  },
  registry: {
    exposed: ['5000/tcp'],
    entrypoint: ['/entrypoint.sh'],
    command: ['/etc/docker/registry/config.yml'],
    volumes: ['/var/lib/registry'],
    sizeBytes: 26 * MB,
  },
  busybox: { exposed: [], entrypoint: [], command: ['sh'], sizeBytes: 4 * MB },
  alpine: { exposed: [], entrypoint: [], command: ['/bin/sh'], sizeBytes: 8 * MB },
  debian: { exposed: [], entrypoint: [], command: ['bash'], sizeBytes: 117 * MB },
  ubuntu: { exposed: [], entrypoint: [], command: ['/bin/bash'], sizeBytes: 78 * MB },
  python: { exposed: [], entrypoint: [], command: ['python3'], sizeBytes: 1000 * MB },
  node: { exposed: [], entrypoint: ['docker-entrypoint.sh'], command: ['node'], sizeBytes: 1100 * MB },
  php: { exposed: [], entrypoint: ['docker-php-entrypoint'], command: ['php', '-a'], sizeBytes: 500 * MB },
  ruby: { exposed: [], entrypoint: [], command: ['irb'], sizeBytes: 990 * MB },
  golang: { exposed: [], entrypoint: [], command: ['bash'], sizeBytes: 820 * MB },
  'hello-world': { exposed: [], entrypoint: [], command: ['/hello'], sizeBytes: 13_256 },
};

/**
 * Servers that are known only by their ports: `[ports, command, megabytes, volumes]`. Ports default to TCP. The entry
 * point precedes a `|`.
 */
const SERVERS: Readonly<Record<string, readonly [string, string, number, string?]>> = {
  adminer: ['8080', 'entrypoint.sh | php -S [::]:8080 -t /var/www/html', 118],
  'apache/kafka': ['9092', '/__cacert_entrypoint.sh | /etc/kafka/docker/run', 400],
  caddy: ['80 443 443/udp 2019', 'caddy run --config /etc/caddy/Caddyfile --adapter caddyfile', 50],
  cassandra: ['7000 7001 7199 9042 9160', 'docker-entrypoint.sh | cassandra -f', 386, '/var/lib/cassandra'],
  consul: [
    '8300 8301 8301/udp 8302 8302/udp 8500 8600 8600/udp',
    'docker-entrypoint.sh | agent -dev -client 0.0.0.0',
    155,
    '/consul/data',
  ],
  couchdb: ['4369 5984 9100', 'tini -- /docker-entrypoint.sh | /opt/couchdb/bin/couchdb', 265, '/opt/couchdb/data'],
  'docker/getting-started': ['80', '/docker-entrypoint.sh | nginx -g daemon off;', 47],
  'dockercloud/hello-world': ['80', '/bin/sh -c /run.sh', 18],
  'eclipse-mosquitto': [
    '1883',
    '/docker-entrypoint.sh | /usr/sbin/mosquitto -c /mosquitto/config/mosquitto.conf',
    22,
    '/mosquitto/data /mosquitto/log',
  ],
  'gcr.io/cadvisor/cadvisor': ['8080', '/usr/bin/cadvisor -logtostderr |', 85],
  ghost: ['2368', 'docker-entrypoint.sh | node current/index.js', 570, '/var/lib/ghost/content'],
  'gitea/gitea': ['22 3000', '/usr/bin/entrypoint | /bin/s6-svscan /etc/s6', 175, '/data'],
  'grafana/grafana': ['3000', '/run.sh |', 485],
  'grafana/loki': ['3100', '/usr/bin/loki | -config.file=/etc/loki/local-config.yaml', 115],
  'hashicorp/consul': [
    '8300 8301 8301/udp 8302 8302/udp 8500 8600 8600/udp',
    'docker-entrypoint.sh | agent -dev -client 0.0.0.0',
    215,
    '/consul/data',
  ],
  'hashicorp/vault': ['8200', 'docker-entrypoint.sh | server -dev', 460, '/vault/logs /vault/file'],
  influxdb: ['8086', '/entrypoint.sh | influxd', 390, '/var/lib/influxdb2 /etc/influxdb2'],
  'jenkins/jenkins': ['8080 50000', '/usr/bin/tini -- /usr/local/bin/jenkins.sh |', 470, '/var/jenkins_home'],
  joomla: ['80', '/entrypoint.sh | apache2-foreground', 700, '/var/www/html'],
  'jwilder/whoami': ['8000', '/app/http', 10],
  kibana: ['5601', '/bin/tini -- | /usr/local/bin/kibana-docker', 1100],
  'kennethreitz/httpbin': ['80', 'gunicorn -b 0.0.0.0:80 httpbin:app -k gevent', 534],
  logstash: ['5044 9600', '/usr/local/bin/docker-entrypoint |', 850],
  matomo: ['80', '/entrypoint.sh | apache2-foreground', 530, '/var/www/html'],
  memcached: ['11211', 'docker-entrypoint.sh | memcached', 85],
  'minio/minio': ['9000 9001', '/usr/bin/docker-entrypoint.sh | minio', 160],
  mongo: ['27017', 'docker-entrypoint.sh | mongod', 850, '/data/configdb /data/db'],
  'mongo-express': ['8081', '/sbin/tini -- /docker-entrypoint.sh | mongo-express', 185],
  nats: ['4222 6222 8222', '/nats-server | --config nats-server.conf', 16],
  neo4j: ['7473 7474 7687', 'tini -g -- /startup/docker-entrypoint.sh | neo4j', 600, '/data /logs'],
  nextcloud: ['80', '/entrypoint.sh | apache2-foreground', 1300, '/var/www/html'],
  'nginxdemos/hello': ['80', '/docker-entrypoint.sh | nginx -g daemon off;', 42],
  odoo: ['8069 8071 8072', '/entrypoint.sh | odoo', 1700, '/mnt/extra-addons /var/lib/odoo'],
  phpmyadmin: ['80', '/docker-entrypoint.sh | apache2-foreground', 560],
  'portainer/agent': ['9001', './agent |', 170],
  'portainer/portainer-ce': ['8000 9000 9443', '/portainer |', 290, '/data'],
  'prom/alertmanager': [
    '9093',
    '/bin/alertmanager | --config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager',
    70,
    '/alertmanager',
  ],
  'prom/node-exporter': ['9100', '/bin/node_exporter |', 25],
  'prom/prometheus': [
    '9090',
    '/bin/prometheus | --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus',
    300,
    '/prometheus',
  ],
  rabbitmq: ['4369 5671 5672 15691 15692 25672', 'docker-entrypoint.sh | rabbitmq-server', 220, '/var/lib/rabbitmq'],
  redmine: ['3000', '/docker-entrypoint.sh | rails server -b 0.0.0.0', 600, '/usr/src/redmine/files'],
  sonarqube: ['9000', '/opt/sonarqube/docker/entrypoint.sh |', 800],
  'sonatype/nexus3': ['8081', '/opt/sonatype/start-nexus-repository-manager.sh', 600, '/nexus-data'],
  solr: ['8983', 'docker-entrypoint.sh | solr-foreground', 580, '/var/solr'],
  tomcat: ['8080', 'catalina.sh run', 470],
  traefik: ['80', '/entrypoint.sh | traefik', 190],
  'vaultwarden/server': ['80', '/start.sh', 220],
  wordpress: ['80', 'docker-entrypoint.sh | apache2-foreground', 700, '/var/www/html'],
  zookeeper: [
    '2181 2888 3888 8080',
    '/docker-entrypoint.sh | zkServer.sh start-foreground',
    310,
    '/data /datalog /logs',
  ],
};

const KNOWN: ReadonlyMap<string, ImageMetadata> = new Map([
  ...Object.entries(SIMULATED_IMAGES),
  ...Object.entries(SERVERS).map(([name, info]) => [name, serverMetadata(info)] as const),
]);

/** Returns the metadata of a repository by its familiar name (`grafana/grafana`). */
export function metadataOf(repository: string): ImageMetadata | undefined {
  return KNOWN.get(repository);
}

/** The name of an image without its tag. */
export function repositoryOf(image: Image): string {
  return (image.tags[0] ?? '').replace(/:[^/]*$/, '');
}

/** Repositories that are known by name. */
export function knownRepositories(): string[] {
  return [...KNOWN.keys()];
}

/** Returns true for a server that is known only by its ports. */
export function isPlainServer(repository: string): boolean {
  return Object.hasOwn(SERVERS, repository);
}

function serverMetadata([ports, argv, size, volumes]: (typeof SERVERS)[string]): ImageMetadata {
  const [entrypoint, command] = argv.includes('|') ? argv.split('|') : ['', argv];
  return {
    exposed: ports.split(' ').map((port) => (port.includes('/') ? port : `${port}/tcp`)),
    entrypoint: words(entrypoint),
    command: words(command),
    ...(volumes && { volumes: words(volumes) }),
    sizeBytes: size * MB,
  };
}

function words(text = ''): string[] {
  return text.split(' ').filter((word) => word !== '');
}
