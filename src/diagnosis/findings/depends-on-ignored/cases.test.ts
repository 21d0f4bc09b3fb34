// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a stack file orders its services',
    moves: [
      `node1: echo 'services: { db: { image: redis }, app: { image: nginx, depends_on: [db] } }' > s.yml`,
      docker('stack deploy -d -c s.yml s'),
      'wait 2',
    ],
    says: /ignores depends_on, so s_app does not wait for db/,
  },
]);
