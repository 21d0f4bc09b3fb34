/** Recreates on real hosts the registry that serves a stack here, so that what the checklist says of it stays true. */
import type { Network, Service, ServiceSpec } from '../../../docker/engine-api.ts';
import { imageOf, quoted, serviceFlags } from '../../recreate/swarm-commands.ts';
import { registryCommand } from './builds.ts';
import { simulatedShare, withNodeLabels } from './simulated-names.ts';

/** What runs in the simulation. */
export interface SimulatedSwarm {
  /** The names and addresses of the hosts and file servers that exist only here. */
  names: readonly string[];
  services: readonly Service[];
  networks: readonly Network[];
  /** The services whose real programs do not run. */
  standIns: readonly string[];
}

export interface Registry {
  /** It waits until the registry runs. ADDRESS stands for the NFS server. */
  command: string;
  /** Its folders on that server. */
  directories: string[];
  constraints: readonly string[];
  needsLogin: boolean;
  /** The objects that it uses. */
  external: Record<'networks' | 'secrets' | 'configs', string[]>;
}

/** If none runs here, the registry stays on the manager that creates it. */
export function registryOn(port: number, { names, services, networks }: SimulatedSwarm): Registry {
  const running = services.find(({ Spec }) => Spec.EndpointSpec?.Ports?.some((one) => one.PublishedPort === port));
  const spec: ServiceSpec | undefined = structuredClone(running?.Spec);
  const { ContainerSpec: container, Placement: placement, Networks: attached = [] } = spec?.TaskTemplate ?? {};
  const directories = (container?.Mounts ?? []).flatMap(({ VolumeOptions }) => {
    const options = VolumeOptions?.DriverConfig?.Options ?? {};
    const share = simulatedShare(options, names, () => 'ADDRESS');
    if (share) options.o = share.options;
    return share?.directory ?? [];
  });
  if (placement?.Constraints) placement.Constraints = placement.Constraints.map((one) => withNodeLabels(one, names));
  const words = spec && [...serviceFlags(spec, networks), imageOf(spec), ...(container?.Args ?? []).map(quoted)];
  return {
    command: words ? `docker service create ${words.join(' ')}` : registryCommand(port, { node: '$(hostname)' }),
    directories,
    constraints: placement?.Constraints ?? [],
    needsLogin: container?.Env?.some((variable) => variable.startsWith('REGISTRY_AUTH')) ?? false,
    external: {
      networks: networks.flatMap(({ Id, Name }) => (attached.some(({ Target }) => Target === Id) ? Name : [])),
      secrets: (container?.Secrets ?? []).flatMap(({ SecretName }) => SecretName ?? []),
      configs: (container?.Configs ?? []).flatMap(({ ConfigName }) => ConfigName ?? []),
    },
  };
}
