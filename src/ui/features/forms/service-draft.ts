/** The fields of the Add service form: presets, validation, and the command that they stand for. */
import { t } from '@lingui/core/macro';
import { freeName } from '../../../lib/free-name.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { isOnNetwork, overlaysOf } from './attachments.ts';
import { nameErrors } from './names.ts';

export interface ServiceDraft {
  name: string;
  image: string;
  isGlobal: boolean;
  replicas: string;
  /** `8080:80`, or empty for none. */
  port: string;
  /** The arguments after the image. Only presets set them. */
  args: string;
  /** The name of an overlay network. A preset leaves it as it is. */
  network?: string;
}

export type DraftErrors = Partial<Record<'name' | 'image' | 'replicas' | 'port', string>>;

type ExistingServices = readonly Pick<ServiceView, 'name' | 'ports'>[];

export interface Preset {
  label: string;
  draft: ServiceDraft;
}

const MAX_REPLICAS = 1000;
export const MAX_PORT = 65_535;

export const PLAIN_API_IMAGE = 'traefik/whoami';
/** The products API of the microservices example. It reads the Redis at `REDIS_HOST` for each request. */
export const CACHED_API_IMAGE = 'embair/swarm-demo:products';

const namesOf = (services: ExistingServices): string[] => services.map(({ name }) => name);

const servicePublishing = (port: number, services: ExistingServices) =>
  services.find(({ ports }) => ports.some(({ published, protocol }) => published === port && protocol === 'tcp'));

/** Returns the presets, with names and ports that no service uses yet. */
export function presetsFor(services: ExistingServices): Preset[] {
  let published = 8080;
  while (servicePublishing(published, services)) published++;
  const port = `${published}:80`;
  const draft = (name: string, image: string, rest: Partial<ServiceDraft>): ServiceDraft => ({
    name: freeName(name, namesOf(services)),
    image,
    isGlobal: false,
    replicas: '1',
    port: '',
    args: '',
    ...rest,
  });
  return [
    { label: t`Web server`, draft: draft('web', 'nginx:1.26', { replicas: '3', port }) },
    { label: t`API`, draft: draft('api', PLAIN_API_IMAGE, { replicas: '2', port }) },
    { label: t`Cache`, draft: draft('cache', 'redis:7', {}) },
    { label: t`Agent`, draft: draft('agent', 'alpine', { isGlobal: true, args: 'sleep infinity' }) },
  ];
}

/** Switches the API preset between its two images, which listen on different ports. */
export const apiDraft = ({ port }: ServiceDraft, callsCache: boolean): Partial<ServiceDraft> => ({
  image: callsCache ? CACHED_API_IMAGE : PLAIN_API_IMAGE,
  port: port.replace(/:\d+$/, callsCache ? ':8080' : ':80'),
});

/** Picks the Redis for the API: one on its network, else one outside a stack, else the Cache preset's name. */
export function cacheFor(snapshot: Snapshot, network: string | undefined): { name: string; isReached: boolean } {
  const overlay = overlaysOf(snapshot).find(({ name }) => name === network);
  const caches = snapshot.services.filter(({ image }) => /^redis([:@]|$)/.test(image));
  const reachableCache = caches.find((cache) => overlay && isOnNetwork(cache, overlay));
  const name =
    (reachableCache ?? caches.find(({ stack }) => !stack))?.name ?? freeName('cache', namesOf(snapshot.services));
  return { name, isReached: reachableCache !== undefined };
}

export const imageErrors = (image: string): DraftErrors =>
  /^[a-z\d][\w./:@-]*$/.test(image) ? {} : { image: t`Enter an image, such as nginx:1.26.` };

export function validate(
  { name, image, isGlobal, replicas, port }: ServiceDraft,
  services: ExistingServices,
): DraftErrors {
  const errors: DraftErrors = { ...nameErrors(name, namesOf(services)), ...imageErrors(image) };
  if (!isGlobal && !(/^\d+$/.test(replicas) && Number(replicas) <= MAX_REPLICAS))
    errors.replicas = t`Replicas must be a whole number from 0 to ${MAX_REPLICAS}.`;
  if (port === '') return errors;
  const numbers = /^\d+:\d+$/.test(port) ? port.split(':').map(Number) : [0];
  const [published = 0] = numbers;
  const owner = servicePublishing(published, services)?.name;
  if (numbers.some((number) => number < 1 || number > MAX_PORT))
    errors.port = t`Enter the published port and the container's port, such as 8080:80.`;
  else if (owner) errors.port = t`${owner} already publishes port ${published}.`;
  return errors;
}

export function createCommand(
  { name, image, isGlobal, replicas, port, args, network }: ServiceDraft,
  cache?: string,
): string {
  const mode = isGlobal ? '--mode global' : `--replicas ${replicas.replace(/^0+(?=\d)/, '')}`;
  return [
    'docker service create -d --name',
    name,
    mode,
    port && `-p ${port}`,
    network && `--network ${network}`,
    cache && `-e REDIS_HOST=${cache}`,
    image,
    args,
  ]
    .filter(Boolean)
    .join(' ');
}
