// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const STACK = [`node1: echo 'services: {api: {image: nginx}}' > s.yml`, docker('stack deploy -d -c s.yml shop')];

testSentences([
  {
    name: 'a service is removed as a stack',
    moves: [docker('stack rm web'), 'wait 1'],
    says: /^docker stack rm did nothing: “Nothing found in stack: web”\. web is a service.*docker service rm web/,
  },
  {
    name: 'a service is listed as a stack',
    moves: [docker('stack services web')],
    says: /^.*Nothing found.*service ls/,
  },
  {
    name: 'the tasks of a service are listed as those of a stack',
    moves: [docker('stack ps web || true')],
    says: /^docker stack ps failed.* web is a service.*docker service ps web/,
  },
  {
    name: 'a stack is misspelled',
    moves: [...STACK, docker('stack rm shops')],
    says: /^.*Nothing found.*did you mean shop/,
  },
  {
    name: 'one of two stacks exists',
    moves: [...STACK, 'wait 10', docker('stack rm none shop')],
    says: /^The leader has removed the service shop_api/,
  },
  {
    name: 'a manager is promoted',
    moves: [docker('node promote node2')],
    says: /^docker node promote did nothing: “Node \w+ is already a manager”\. node2 /,
  },
  { name: 'a worker is demoted', moves: [docker('node demote node5')], says: /^.*is already a worker”\. node5 / },
  ...['container', 'image', 'volume', 'system', 'builder'].map((kind) => ({
    name: `no ${kind} is pruned`,
    moves: [docker(`${kind} prune -f`)],
    says: /^docker \w+ prune did nothing: “Total reclaimed space: 0B”/,
  })),
  { name: 'no network is pruned', moves: [docker('network prune -f')], says: /^docker network prune did nothing on/ },
  {
    name: 'an empty volume is pruned',
    moves: [docker('volume create data'), docker('volume prune -af')],
    says: /^A swarm of/,
  },
  {
    name: 'a running container is started',
    moves: [docker('run -d --name solo nginx'), docker('start solo')],
    says: /^docker start did nothing on node1\. The container was already running/,
  },
  {
    name: 'a project that does not run is taken down',
    moves: [STACK[0]!, docker('compose -f s.yml down')],
    says: /^docker compose down did nothing: “Warning: No resource found/,
  },
  { name: 'the next command works', moves: [docker('stack rm web'), docker('service ls')], says: /^A swarm of/ },
]);
