/** Works out what kind of server a service runs, and on which port a client that names no port would find it. */

import { behaviourOf, definesApplication } from '../../docker/behaviour/labels.ts';
import type { Behaviour } from '../../docker/behaviour/settings.ts';
import type { Image } from '../../engine/runtime/container.ts';
import type { ServiceFacts } from '../../engine/runtime/wiring.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { metadataOfImage } from '../catalogue/metadata.ts';
import { MAIN_SHELL } from '../launch.ts';
import { programFor } from '../programs.ts';
import { tcpPorts } from '../servers/http-server.ts';
import { configuredPorts, exposedByUser, proxiedPorts } from '../servers/own-ports.ts';
import { standIn } from '../servers/stand-in.ts';

export interface Server {
  readonly behaviour: Behaviour;
  readonly isStandIn: boolean;
  /** A stand-in whose real ports nobody knows, so it opens whichever it is addressed by. */
  readonly isOpen: boolean;
  /** A proxy or a defined application, whose answer can tell of a failure behind it. */
  readonly relays: boolean;
  /** The TCP ports that it is known to serve, the likeliest first. */
  readonly ports: readonly number[];
  /** A job, or a program that has not opened a port. */
  readonly isDeaf: boolean;
  /** Its name, image or command is that of a worker or a one-off task, or it publishes only UDP. */
  readonly seemsDeaf: boolean;
}

/** The default ports of products, by a word in a URL's scheme, an image's name or a variable's name. */
const USUAL_PORTS: readonly (readonly [RegExp, number])[] = [
  [/postgres|postgis|pgsql|pgbouncer|pgpool|timescale|patroni|spilo|(^|[^a-z])pg/, 5432],
  [/mysql|maria|percona|galera/, 3306],
  [/sentinel/, 26_379],
  [/redis|valkey|keydb|dragonfly/, 6379],
  [/mongo/, 27_017],
  [/amqp|rabbit/, 5672],
  [/mssql|sqlserver/, 1433],
  [/memcache/, 11_211],
  [/elastic|opensearch/, 9200],
  [/zookeeper/, 2181],
  [/kafka/, 9092],
  [/cassandra|scylla/, 9042],
  [/mqtt|mosquitto/, 1883],
  [/(^|[^a-z])nats/, 4222],
  [/^bolt|neo4j/, 7687],
  [/consul/, 8500],
  [/minio/, 9000],
  [/^ldap/, 389],
  [/smtp|postfix/, 25],
  [/^(https|wss)$/, 443],
  [/^(http|ws)$/, 80],
];

export function usualPort(word: string): number | undefined {
  const text = word.toLowerCase();
  return USUAL_PORTS.find(([pattern]) => pattern.test(text))?.[1];
}

const WORKER =
  /(^|[^a-z])(workers?|consumers?|celery\w*|sidekiq|resque|horizon|beat|cron\w*|scheduler|jobs?|migrat\w+|flyway|liquibase|init|setup|seed(er)?|bootstrap|backups?|queue:\w+)([^a-z]|$)/i;
/** A product's name with one of these is a tool for it. */
const TOOL = /export|admin|express|commander|insight|ui$|backup|manager|connect|rest|registry/;
const RELAYS = new Set(['nginx', 'haproxy', 'traefik']);

/** By the service's spec. A change to one service has all of them wired again, in every copy of the cluster. */
const knownServers = new WeakMap<object, { inputs: unknown; server: Server }>();

export function serverOf(facts: ServiceFacts): Server {
  const { spec } = facts.service;
  const image = facts.image();
  const inputs = [image, facts.seen, facts.isEarlier];
  const known = knownServers.get(spec);
  if (known && deepEqual(known.inputs, inputs)) return known.server;
  const server = inferServer(facts, image);
  // A host changes its images in place.
  knownServers.set(spec, { inputs: structuredClone(inputs), server });
  return server;
}

function inferServer(facts: ServiceFacts, image: Image | null): Server {
  const { seen } = facts;
  const { spec } = facts.service;
  const { container, restart } = spec.task;
  const behaviour = definedBehaviour(facts, image);
  const isDefined = definesApplication(behaviour);
  const launch = image && programFor(image, container.command, container.args, container.mounts);
  const program = launch?.program.name ?? standIn.name;
  const isStandIn = !isDefined && !seen?.isOwnPage && (program === standIn.name || (seen?.isStandIn ?? false));
  const metadata = image && !image.history ? metadataOfImage(image) : undefined;
  const declared = facts.isEarlier ? null : exposedByUser(image);
  const isOpen = isStandIn && !metadata?.exposed.length && !declared && !behaviour.ports;
  const published = spec.endpoint?.ports ?? [];
  const imageName = container.image
    .split(/[:@][^/]*$/)[0]!
    .split('/')
    .at(-1)!;
  const product = TOOL.test(imageName) ? undefined : usualPort(imageName);
  // An unknown image is only assumed to expose port 80.
  const exposed = declared ?? (metadata || image?.history ? tcpPorts(image!.exposed) : []);
  const guessed = [
    ...proxiedPorts(spec.annotations.labels, container.env),
    ...published.flatMap(({ protocol, targetPort }) => (protocol === 'tcp' ? targetPort : [])),
    ...configuredPorts({ env: container.env, health: container.health }, []),
    ...exposed,
    ...(product === undefined ? [] : [product]),
  ];
  const real = seen?.ports.length ? seen.ports : program === MAIN_SHELL && !isDefined ? [] : exposed;
  const all = behaviour.ports ?? (isOpen ? guessed : isDefined && !seen ? [...guessed, 80] : real);
  const ports = product !== undefined && all.includes(product) ? [product, ...all] : all;
  const words = [
    spec.annotations.name.replace(`${stackOf(spec)}_`, ''),
    imageName,
    ...container.command,
    ...container.args,
  ];
  return {
    behaviour,
    isStandIn,
    isOpen,
    relays: isDefined || RELAYS.has(program),
    ports,
    isDeaf: spec.mode.kind.endsWith('job') || (!isOpen && ports.length === 0),
    seemsDeaf:
      ports.length === 0 && (published.length > 0 || restart.condition === 'none' || WORKER.test(words.join(' '))),
  };
}

export function stackOf({ annotations }: ServiceFacts['service']['spec']): string | undefined {
  return annotations.labels['com.docker.stack.namespace'];
}

export function definedBehaviour(facts: ServiceFacts, image = facts.image()): Server['behaviour'] {
  const { annotations, task } = facts.service.spec;
  return behaviourOf({ ...image?.labels, ...annotations.labels, ...task.container.labels });
}
