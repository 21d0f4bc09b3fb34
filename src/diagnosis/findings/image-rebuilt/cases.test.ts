// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'an image is built again under the same name',
    start: 'blank',
    moves: [
      docker('swarm init'),
      `node1: printf 'FROM nginx\\nENV V=1\\n' > Dockerfile; docker build -t own .`,
      docker('service create -q --name app own'),
      `node1: printf 'FROM nginx\\nENV V=2\\n' > Dockerfile; docker build -t own .`,
    ],
    says: /tasks of app still run the old image.*--image IMAGE:TAG app/,
  },
]);
