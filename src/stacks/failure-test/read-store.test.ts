// @module-tag slow
import { expect, it } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { ContainerInspect } from '../../docker/engine-api.ts';
import { createCluster } from '../../images/clusters.ts';
import { localPlatform } from '../../node/library/local-session.ts';
import { SECOND, Trial } from '../../sandbox/copy/trial.ts';
import { readStore } from './read-store.ts';

const copy = Trial.of(createCluster(scenarioNamed('first-swarm')!), localPlatform).freeze();
const args = (line: string) => ({ Args: line.split(' ') });
const shell = (script: string) => ({ Args: ['sh', '-c', script] });
const mount = (Target: string) => ({ Mounts: [{ Type: 'volume', Source: 'data', Target }] });

it.each<[image: string, spec: object, store: object | null, file?: [string, string]]>([
  ['nginx', {}, null],
  ['postgres:16', {}, { folder: '/var/lib/postgresql/data', cluster: null }],
  ['postgres:16', { Env: ['PGDATA=/pg/'] }, { folder: '/pg' }],
  ['postgres', mount('/var/lib/postgresql'), { folder: '/var/lib/postgresql/18/docker' }],
  ['postgres:16', shell('pg_dump -U postgres; sleep 99'), null],
  ['postgres:16', shell('export PGDATA=/x; exec postgres'), { folder: null }],
  [
    'bitnamilegacy/postgresql',
    { Env: ['POSTGRESQL_REPLICATION_MODE=slave'] },
    { mountAt: '/bitnami/postgresql', isCopy: true },
  ],
  ['redis', {}, { folder: '/data', isCache: true }],
  ['redis', shell('echo hi && exec redis-server --appendonly yes'), { folder: '/data', isCache: false }],
  ['redis', args('redis-server /r.conf'), { folder: '/x', isCopy: true }, ['/r.conf', 'dir /x\nreplicaof a 6379']],
  ['redis', args('redis-server /r.conf'), { folder: null }, ['/r.conf', '# placeholder\n']],
  ['redis', args('sh /go.sh'), { folder: '/y' }, ['/go.sh', 'exec redis-server \\\n --dir /y']],
  ['bitnami/redis-sentinel', {}, { folder: null, cluster: { name: 'sentinel' } }],
  ['mongo', args('mongos'), null],
  ['mongo', args('--configsvr --replSet c'), { folder: '/data/configdb', cluster: { name: 'c' } }],
  ['rabbitmq', { Hostname: 'mq' }, { folder: '/var/lib/rabbitmq/mnesia/rabbit@mq', mountAt: '/var/lib/rabbitmq' }],
  ['minio/minio', args('server http://m{1...4}/d{1...2}'), { folder: '/d1', cluster: { needs: 'majority' } }],
  [
    'quay.io/coreos/etcd:v3.5.15',
    { Env: ['ETCD_DATA_DIR=/d', 'ETCD_INITIAL_CLUSTER=a,b'] },
    { folder: '/d', cluster: { name: '' } },
  ],
  ['wurstmeister/zookeeper', {}, { folder: null }],
  ['hashicorp/consul', args('agent -retry-join a'), null],
  ['hashicorp/consul', args('agent -server'), { folder: '/consul/data' }],
  ['prom/prometheus', {}, { folder: '/prometheus' }],
  ['neo4j', {}, { mountAt: '/data' }],
  ['mysql', { Labels: { 'swarmscope.data': 'none' } }, { family: 'mysql', folder: null }],
  [
    'acme/db',
    { Labels: { 'swarmscope.data': '/db/', 'swarmscope.cluster': 'a' } },
    { folder: '/db', isExclusive: true, cluster: { name: 'a' } },
  ],
])('reads %s with %j', async (...[Image, spec, store, file]) => {
  const trial = copy();
  trial.write('node1', 'POST', '/configs/create', {}, { Name: 'c', Data: btoa(file?.[1] ?? 'unused') });
  await trial.advance(SECOND);
  const ConfigID = trial.get<{ ID: string }>('node1', '/configs/c')!.ID;
  const Configs = file && [{ ConfigID, ConfigName: 'c', File: { Name: file[0], UID: '0', GID: '0', Mode: 0o555 } }];
  const TaskTemplate = {
    ContainerSpec: { Image, Configs, ...spec },
    Placement: { Constraints: ['node.hostname==node4'] },
  };
  trial.write('node1', 'POST', '/services/create', {}, { Name: 'store', TaskTemplate });
  await trial.advance(30 * SECOND);
  const { containers } = trial.world.snapshot().machines.find(({ name }) => name === 'node4')!;
  const { id, behaviour } = containers.findLast(({ name }) => name.startsWith('store'))!;
  const details = trial.get<ContainerInspect>('node4', `/containers/${id}/json`)!;
  const hash = trial.world.eventHash;
  expect({ store: readStore(trial, 'node4', details) }).toMatchObject({ store });
  expect([behaviour, trial.world.eventHash]).toEqual([undefined, hash]);
});
