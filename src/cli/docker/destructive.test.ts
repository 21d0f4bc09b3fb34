import { expect, it } from 'vitest';
import { isDestructive } from './destructive.ts';

it.each([
  'docker service rm web',
  'docker  stack rm shop',
  'docker node update --availability drain node2',
  'docker node update --availability=pause node2',
  'docker node demote node3',
  'docker swarm leave --force',
  'docker service scale web=1',
  'docker service update --image nginx:1.27 web',
  'docker rm -f $(docker ps -aq)',
  'docker ps -q | xargs docker kill',
  'echo go && docker volume rm store',
  'docker system prune -f',
  'docker -H tcp://192.168.99.102:2376 service rm web',
  'docker-machine kill node1',
  'docker compose -f shop.yaml down -v',
  'docker-compose stop web',
])('%s is destructive', (line) => {
  expect(isDestructive(line)).toBe(true);
});

it.each([
  'docker service ls',
  'docker node update --availability active node2',
  'docker node ps',
  'rm notes.txt',
  'docker service create nginx',
  'echo docker service rm web',
  'docker run --rm nginx',
  '',
])('%s is not destructive', (line) => {
  expect(isDestructive(line)).toBe(false);
});
