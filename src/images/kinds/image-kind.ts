/** Classifies an image by its program, which determines the icon of its tasks. The page reads it too, so it imports nothing. */

/** For each kind, the words that identify it in a repository's name or a tag. The first kind with a match wins. */
const WORDS = {
  monitor:
    'visualizer portainer grafana loki prometheus alertmanager exporter cadvisor kibana logstash matomo adminer phpmyadmin express',
  worker: 'worker jenkins stress cron',
  proxy: 'haproxy traefik gateway proxy envoy',
  database:
    'postgres postgis pgvector timescaledb mysql mariadb mongo cassandra couchdb influxdb neo4j elasticsearch solr minio registry nexus3 vault',
  queue: 'redis valkey memcached rabbitmq kafka nats mosquitto zookeeper consul',
  web: 'nginx httpd caddy whoami hello httpbin drupal wordpress joomla ghost nextcloud gitea odoo redmine sonarqube tomcat vaultwarden started vote result webapp blog',
  code: 'node python php ruby golang api customers products invoices',
  shell: 'busybox alpine debian ubuntu centos fedora rockylinux almalinux amazonlinux curl netshoot',
} as const;

export type ImageKind = keyof typeof WORDS | 'other';

const KINDS = Object.entries(WORDS).map(([kind, words]) => ({ kind: kind as ImageKind, words: words.split(' ') }));

function kindIn(text: string): ImageKind | undefined {
  const textWords = text.split(/[^a-z\d]+/);
  return KINDS.find(({ words }) => words.some((word) => textWords.includes(word)))?.kind;
}

/**
 * Classifies by the repository's last part, else by the part before it, else by the tag, because some publishers put
 * several programs into one repository. `bitnami/redis:7` is a `queue`.
 */
export function imageKind(reference: string): ImageKind {
  const path = reference.replace(/@.*/, '').toLowerCase().split('/');
  const [name = '', tag = ''] = path.at(-1)!.split(':');
  const ofTag = kindIn(tag);
  // A tag such as `alpine` names only the base.
  return kindIn(name) ?? kindIn(path.at(-2) ?? '') ?? (ofTag === 'shell' ? undefined : ofTag) ?? 'other';
}

/** Returns true for the image of a registry, which serves the nodes and is no part of an application. */
export const isRegistryImage = (reference: string): boolean => /(^|\/)registry(:[^/]*)?(@.*)?$/.test(reference);
