// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a stack file binds a port to localhost',
    moves: [
      `node1: echo 'services: { db: { image: redis }, app: { image: nginx, ports: ["127.0.0.1:81:80"] } }' > s.yml`,
      docker('stack deploy -d -c s.yml s'),
      'wait 2',
    ],
    says: /Port 81 of s_app is published on every node, not only on 127\.0\.0\.1/,
  },
]);
