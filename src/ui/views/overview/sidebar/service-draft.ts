/** The fields of the Add service form: presets, validation, and the command that they stand for. */
import { t } from '@lingui/core/macro';
import type { ServiceView } from '../../../../protocol/snapshot.ts';

export interface ServiceDraft {
  name: string;
  image: string;
  isGlobal: boolean;
  replicas: string;
  /** `8080:80`, or empty for none. */
  port: string;
  /** The arguments after the image. Only presets set them. */
  args: string;
}

export type DraftErrors = Partial<Record<'name' | 'image' | 'replicas' | 'port', string>>;

type Existing = readonly Pick<ServiceView, 'name' | 'ports'>[];

export interface Preset {
  label: string;
  draft: ServiceDraft;
}

const MAX_REPLICAS = 1000;
const MAX_PORT = 65_535;

const ownerOf = (port: number, services: Existing) =>
  services.find(({ ports }) => ports.some(({ published, protocol }) => published === port && protocol === 'tcp'));

/** Returns the presets, with names and ports that no service uses yet. */
export function presetsFor(services: Existing): Preset[] {
  const freeName = (base: string): string => {
    let name = base;
    for (let number = 2; services.some((service) => service.name === name); number++) name = `${base}${number}`;
    return name;
  };
  let published = 8080;
  while (ownerOf(published, services)) published++;
  const port = `${published}:80`;
  const draft = (name: string, image: string, rest: Partial<ServiceDraft>): ServiceDraft => ({
    name: freeName(name),
    image,
    isGlobal: false,
    replicas: '1',
    port: '',
    args: '',
    ...rest,
  });
  return [
    { label: t`Web server`, draft: draft('web', 'nginx:1.26', { replicas: '3', port }) },
    { label: t`API`, draft: draft('api', 'traefik/whoami', { replicas: '2', port }) },
    { label: t`Cache`, draft: draft('cache', 'redis:7', {}) },
    { label: t`Agent`, draft: draft('agent', 'alpine', { isGlobal: true, args: 'sleep infinity' }) },
  ];
}

export function validate({ name, image, isGlobal, replicas, port }: ServiceDraft, services: Existing): DraftErrors {
  const errors: DraftErrors = {};
  if (name === '') errors.name = t`Enter a name.`;
  else if (!/^[a-z\d]([\w-]{0,61}[a-z\d])?$/i.test(name))
    errors.name = t`Use up to 63 letters, digits, - and _, and begin and end with a letter or digit.`;
  else if (services.some((service) => service.name.toLowerCase() === name.toLowerCase()))
    errors.name = t`A service named ${name} already exists.`;
  if (!/^[a-z\d][\w./:@-]*$/.test(image)) errors.image = t`Enter an image, such as nginx:1.26.`;
  if (!isGlobal && !(/^\d+$/.test(replicas) && Number(replicas) <= MAX_REPLICAS))
    errors.replicas = t`Replicas must be a whole number from 0 to ${MAX_REPLICAS}.`;
  if (port === '') return errors;
  const numbers = /^\d+:\d+$/.test(port) ? port.split(':').map(Number) : [0];
  const [published = 0] = numbers;
  const owner = ownerOf(published, services)?.name;
  if (numbers.some((number) => number < 1 || number > MAX_PORT))
    errors.port = t`Enter the published port and the container's port, such as 8080:80.`;
  else if (owner) errors.port = t`${owner} already publishes port ${published}.`;
  return errors;
}

export function createCommand({ name, image, isGlobal, replicas, port, args }: ServiceDraft): string {
  const mode = isGlobal ? '--mode global' : `--replicas ${replicas.replace(/^0+(?=\d)/, '')}`;
  return ['docker service create -d --name', name, mode, port && `-p ${port}`, image, args].filter(Boolean).join(' ');
}
