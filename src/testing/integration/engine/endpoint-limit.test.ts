import { beforeAll, describe, expect, it } from 'vitest';
import { mixedScenario } from '../../../content/scenarios/scenarios.ts';
import type { Service } from '../../../docker/engine-api.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { seconds } from '../../../engine/kernel/time.ts';
import { createCluster } from '../../../images/clusters.ts';
import type { ApiRequest, ApiResponse } from '../../../protocol/api.ts';

const NODES = 51;
const TaskTemplate = { ContainerSpec: { Image: 'nginx:1.26' } };
const EndpointSpec = { Ports: [{ TargetPort: 80, PublishedPort: 8080 }] };
const replicated = (Replicas: number) => ({ Replicated: { Replicas } });
const REFUSAL = /room for 2000000 network entries \(nodes x tasks .*\), not for 2040000/;

let cluster: Cluster;

function ask(request: ApiRequest): ApiResponse {
  const id = cluster.request(cluster.start.hosts[0]!.name, request);
  const limit = cluster.now + seconds(10);
  while (cluster.now < limit) {
    cluster.advance(limit, { stopOnReply: true });
    for (const reply of cluster.takeReplies()) if (reply.type === 'response' && reply.id === id) return reply.response;
  }
  throw new Error(`no response to ${request.path}`);
}

const create = (body: object): ApiResponse => ask({ method: 'POST', path: '/services/create', body });

describe('the endpoint limit of a prebuilt cluster', () => {
  // The 100 endpoints that the scenario's nodes share do not count.
  beforeAll(() => {
    cluster = createCluster(mixedScenario(NODES, 100));
  });

  it('refuses to attach too many tasks to an overlay', () => {
    ask({ method: 'POST', path: '/networks/create', body: { Name: 'back', Driver: 'overlay' } });
    const attached = { ...TaskTemplate, Networks: [{ Target: 'back' }] };
    const { body } = create({ Name: 'api', TaskTemplate: attached, Mode: replicated(40_000) });
    expect(JSON.stringify(body)).toMatch(REFUSAL);
  });

  it('accepts a small published service, and leaves it unchanged when it is scaled too far', () => {
    expect(create({ Name: 'web', TaskTemplate, EndpointSpec, Mode: replicated(2) }).status).toBe(201);
    cluster.advance(cluster.now + seconds(1));
    const inspect = () => ask({ method: 'GET', path: '/services/web' }).body as Service;
    const { Spec, Version } = inspect();
    const query = { version: String(Version?.Index) };
    const { body } = ask({
      method: 'POST',
      path: '/services/web/update',
      query,
      body: { ...Spec, Mode: replicated(40_000) },
    });
    expect(JSON.stringify(body)).toMatch(REFUSAL);
    expect(inspect().Spec).toEqual(Spec);
  });
});
