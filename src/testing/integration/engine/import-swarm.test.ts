/** Imports a swarm from its own inspect output, and expects the same hosts, services, networks and constraints. */

import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../images/clusters.ts';
import type { Start } from '../../../protocol/start.ts';
import { scenarioFromDocker } from '../../../stacks/docker-output/scenario-from-docker.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';

const inspect = async (world: ShellWorld, command: string) => JSON.parse(await world.run('node1', command)) as unknown;

async function original() {
  const world = new ShellWorld({ machines: 5, managers: 3 });
  await world.all(
    'node1',
    'docker node update --label-add zone=a node4',
    'docker node update --availability drain node5',
    'docker network create -d overlay --attachable back',
    'echo hunter2 | docker secret create pw -',
    'echo hi | docker config create site -',
    'docker service create -q --name web --replicas 3 -p 8080:80 --network back --secret pw --config source=site,target=/etc/site --update-order start-first --update-delay 5s nginx:1.25',
    'docker service create -q --name db --constraint node.labels.zone==a --mount type=volume,source=data,target=/data --network back redis:7',
    'docker service create -q --name agent --mode global --restart-condition on-failure busybox:1.36 sleep 10000',
    `docker service create -q -d --name here --constraint node.id==$(docker node inspect -f '{{.ID}}' node2) nginx:1.25`,
  );
  return {
    nodes: await inspect(world, 'docker node inspect $(docker node ls -q)'),
    services: await inspect(world, 'docker service inspect $(docker service ls -q)'),
    networks: await inspect(world, 'docker network inspect $(docker network ls -q)'),
  };
}

function stand(start: Start) {
  const world = createCluster(start);
  const { nodes, services, tasks } = world.snapshot();
  const running = tasks.filter(({ state }) => state === 'running');
  return {
    nodes: nodes
      .map(({ machine, role, availability, labels }) => `${machine} ${role} ${availability} ${JSON.stringify(labels)}`)
      .sort(),
    services: services
      .map(({ name, mode, running, desired, image }) => `${name} ${mode} ${running}/${desired} ${image}`)
      .sort(),
    places: (service: string) =>
      running.filter(({ serviceName }) => serviceName === service).map(({ machine }) => machine),
    refused: [...world.events()].filter(({ kind }) => kind === 'start.refused').map(({ data }) => data),
  };
}

describe('importing a swarm', () => {
  it('reproduces it', async () => {
    const result = scenarioFromDocker(await original());
    expect(result.notes).toEqual([
      'Docker does not reveal secrets, so these get placeholder values: pw.',
      'These configs were not described, so they get placeholder contents: site.',
    ]);
    const { nodes, services, places, refused } = stand(result.start);
    expect(refused).toEqual([]);
    expect(nodes).toEqual([
      'node1 manager active {}',
      'node2 manager active {}',
      'node3 manager active {}',
      'node4 worker active {"zone":"a"}',
      'node5 worker drain {}',
    ]);
    expect(services).toEqual([
      'agent global 4/4 busybox:1.36',
      'db replicated 1/1 redis:7',
      'here replicated 1/1 nginx:1.25',
      'web replicated 3/3 nginx:1.25',
    ]);
    expect([places('db'), places('here')]).toEqual([['node4'], ['node2']]);
  });

  it.each([
    ['nothing', {}, 'No nodes were found'],
    ['text', { nodes: 'Error' }, 'No nodes were found'],
    ['workers only', { nodes: [{ ID: 'a', Spec: { Role: 'worker' } }] }, 'None of the nodes is a manager'],
    [
      'prototypes',
      { nodes: JSON.parse('[{"__proto__": {"ID": "a"}, "ID": "<b>"}]') as unknown },
      'No nodes were found',
    ],
  ])('from %s says what is missing', (_, objects, message) => {
    expect(() => scenarioFromDocker({ nodes: undefined, ...objects })).toThrow(message);
  });

  it('skips invalid objects and keeps the valid ones', () => {
    const nodes = [
      null,
      { ID: 'a', Spec: { Role: 'manager', Labels: 7 }, Description: { Hostname: '<img onerror=x>.example.org' } },
      { ID: 'b', Description: { Hostname: 'IP-10.internal', Resources: { NanoCPUs: 'many' } } },
    ];
    const services = [
      {
        ID: 's',
        Spec: {
          Name: 'b@d',
          TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
          Mode: { Replicated: { Replicas: 1 } },
        },
      },
    ];
    const result = scenarioFromDocker({ nodes, services });
    expect(result.start.hosts.map(({ name }) => name)).toEqual(['img-onerror-x', 'ip-10']);
    const world = stand(result.start);
    expect(world.services).toEqual([]);
    expect(world.refused[0]).toMatchObject({ message: expect.stringContaining('DNS name component') });
  });
});
