/** What the scenario `my-app` has beyond its nodes: a project to build and deploy, a registry, and a file server. */
import type { Start, StartRequest } from '../../protocol/start.ts';
import { notesFiles } from '../examples/notes.ts';

export const MY_APP = 'my-app';

/** It is outside the swarm, so no node takes it down. */
export const FILE_SERVER = '192.168.99.50';

/** Its images are on the file server. In a local volume, they would be lost with the registry's node. */
const registry = {
  Name: 'registry',
  Labels: {},
  TaskTemplate: {
    ContainerSpec: {
      Image: 'registry:3',
      Mounts: [
        {
          Type: 'volume',
          Source: 'images',
          Target: '/var/lib/registry',
          VolumeOptions: {
            DriverConfig: { Name: 'local', Options: { type: 'nfs', o: `addr=${FILE_SERVER}`, device: ':/srv/images' } },
          },
        },
      ],
    },
  },
  Mode: { Replicated: { Replicas: 1 } },
};

export function registryRequest(port = 5000): StartRequest {
  const Ports = [{ Protocol: 'tcp', TargetPort: 5000, PublishedPort: port, PublishMode: 'ingress' }];
  return { method: 'POST', path: '/services/create', body: { ...registry, EndpointSpec: { Mode: 'vip', Ports } } };
}

export const myApp: Pick<Start, 'files' | 'provisions' | 'requests'> = {
  files: notesFiles,
  provisions: { fileServers: [FILE_SERVER] },
  requests: [registryRequest()],
};
