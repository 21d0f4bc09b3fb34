/** Tells whether a task of Traefik reads Docker's API. */
import type { ContainerInspect } from '../../docker/engine-api.ts';
import { isOn, staticSettings } from '../../images/proxies/traefik/settings.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import { textsAt } from './read-store.ts';

/** `docker` is the provider of version 1. */
const PROVIDERS = ['providers.docker', 'providers.swarm', 'docker'];

export function hasDockerProvider(trial: Trial, node: string, { Id, Config, Mounts = [] }: ContainerInspect): boolean {
  if (!/(^|\/)traefik:/.test(Config.Image)) return false;
  const read = (path: string): string | null => textsAt(trial, node, Id, resolvePath('/', path))[0]![1];
  const { settings } = staticSettings({ files: { read }, config: { env: Config.Env ?? [] } }, Config.Cmd ?? []);
  // Without the configuration file, the socket shows what it would say.
  if (Object.keys(settings).every((key) => key === 'configfile'))
    return Mounts.some(({ Destination }) => Destination.endsWith('docker.sock'));
  return PROVIDERS.some((key) => isOn(settings, key));
}
