// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const deploy = (app: string, db: string): string[] => [
  `node1: echo '{ services: { db: { image: redis, ${db} }, app: { image: nginx, depends_on: [db], ${app} } }, networks: { a: {}, b: {} } }' > s.yml`,
  docker('stack deploy -d -c s.yml s'),
  'wait 30',
];

testSentences([
  {
    name: 'a service has left the default network of its dependency',
    moves: deploy('networks: [a]', ''),
    says: /^s_app depends on db, but they share no network.*default network.*--network-add s_default s_app/s,
  },
  {
    name: 'each has a network of its own',
    moves: deploy('networks: [a]', 'networks: [b]'),
    says: /share no network.*--network-add s_b s_app/s,
    never: /default network/,
  },
  {
    name: 'one common network is enough',
    moves: deploy('networks: [a, b]', 'networks: [b]'),
    says: /ignores depends_on/,
    never: /share no network/,
  },
]);
