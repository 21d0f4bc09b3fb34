// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a health check calls its own service',
    moves: [
      docker('network create -d overlay net'),
      docker('service create -d --name app --network net --health-cmd "curl -f http://app" --health-interval 2s nginx'),
      'wait 20',
    ],
    says: /The health check of app looks up app.*call localhost/,
  },
]);
