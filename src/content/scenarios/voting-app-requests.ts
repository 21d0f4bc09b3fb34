/** The Engine API requests that create Docker's example voting app: two overlay networks, five services and one volume. */
import type { StartRequest } from '../../protocol/start.ts';

interface ServiceOptions {
  replicas?: number;
  /** Published on the routing mesh and forwarded to port 80. */
  published?: number;
  container?: Readonly<Record<string, unknown>>;
}

function overlay(name: string): StartRequest {
  return { method: 'POST', path: '/networks/create', body: { Name: name, Driver: 'overlay' } };
}

function service(name: string, image: string, networks: readonly string[], options: ServiceOptions = {}): StartRequest {
  const { replicas = 1, published, container } = options;
  const port = { Protocol: 'tcp', TargetPort: 80, PublishedPort: published, PublishMode: 'ingress' };
  const body = {
    Name: name,
    Labels: {},
    TaskTemplate: {
      ContainerSpec: { Image: image, ...container },
      Networks: networks.map((network) => ({ Target: network })),
    },
    Mode: { Replicated: { Replicas: replicas } },
    EndpointSpec: { Mode: 'vip', ...(published !== undefined && { Ports: [port] }) },
  };
  return { method: 'POST', path: '/services/create', body };
}

/** Each image has a tag, as the docker client would send it. Otherwise the first `service scale` would add one, and so update the service. */
export const votingAppRequests: readonly StartRequest[] = [
  overlay('frontend'),
  overlay('backend'),
  service('vote', 'bretfisher/examplevotingapp_vote:latest', ['frontend'], { replicas: 2, published: 80 }),
  service('redis', 'redis:3.2', ['frontend']),
  service('db', 'postgres:9.4', ['backend'], {
    container: {
      Env: ['POSTGRES_HOST_AUTH_METHOD=trust'],
      Mounts: [{ Type: 'volume', Source: 'db-data', Target: '/var/lib/postgresql/data' }],
    },
  }),
  service('worker', 'bretfisher/examplevotingapp_worker:java', ['frontend', 'backend']),
  service('result', 'bretfisher/examplevotingapp_result:latest', ['backend'], { published: 5001 }),
];
