/**
 * Reconstructs a project from the labels of its containers, networks and volumes, for commands that get a project name
 * but no file.
 * Source: `compose: pkg/compose/compose.go` (`projectFromName`, `actualNetworks`, `actualVolumes`).
 */

import type { Network, VolumeList } from '../../../docker/engine-api.ts';
import { networksShape, type Project, servicesShape, volumesShape } from '../../compose/project/project.ts';
import { decode } from '../../compose/shape.ts';
import { type Mapping, mappingOf, type Value } from '../../compose/value.ts';
import { type DockerClient, filtersQuery, orFail } from '../client.ts';
import { containersOf, serviceOf } from './containers.ts';
import { composeLabels } from './labels.ts';

export async function projectFromLabels(api: DockerClient, name: string): Promise<Project> {
  const services = new Map<string, Value>();
  for (const container of await containersOf(api, name, { all: true })) {
    const dependencies = (container.Labels[composeLabels.dependencies] ?? '').split(',').filter((one) => one !== '');
    const dependsOn = dependencies.map((text): [string, Value] => {
      const [other = '', condition = 'service_started', restart = 'true'] = text.split(':');
      return [other, mappingOf({ condition, restart: restart === 'true', required: false })];
    });
    services.set(serviceOf(container), mappingOf({ image: container.Image, depends_on: new Map(dependsOn) }));
  }
  const filters = filtersQuery({ label: [`${composeLabels.project}=${name}`] });
  const networks = await api.get<Network[]>('/networks', { filters });
  const { Volumes } = await api.get<VolumeList>('/volumes', { filters });
  const byKey = (
    objects: readonly { Name: string; Labels?: Record<string, string> | null }[],
    label: string,
  ): Mapping => new Map(objects.map(({ Name, Labels }) => [Labels?.[label] ?? Name, mappingOf({ name: Name })]));
  return {
    name,
    workingDirectory: '/',
    files: [],
    services: orFail(decode(servicesShape, services)),
    disabled: new Map(),
    networks: orFail(decode(networksShape, byKey(networks, composeLabels.network))),
    volumes: orFail(decode(volumesShape, byKey(Volumes ?? [], composeLabels.volume))),
    secrets: new Map(),
    configs: new Map(),
    extras: new Map(),
    variable: () => undefined,
  };
}
