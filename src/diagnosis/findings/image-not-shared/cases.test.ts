// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const BUILT = [
  "node1: echo 'FROM nginx' > Dockerfile; docker build -q -t kiosk .",
  docker('service create -d --name app --replicas 3 kiosk'),
];

testSentences([
  {
    name: 'the other nodes reject their tasks',
    start: '1+2',
    moves: [...BUILT, 'wait 12'],
    says: /^.*node1 has the image kiosk/,
  },
  {
    name: 'all replicas have ended on the node with the image',
    start: '1+2',
    moves: [...BUILT, 'wait 130'],
    says: /^.*node1 has the image kiosk:latest, but node2 and node3 could not pull it/,
  },
  {
    name: 'the service has another image by now',
    start: '1+2',
    moves: [...BUILT, 'wait 130', docker('service update -d --image nginx app'), 'wait 60'],
    says: /^(?!.*could not pull)/s,
  },
]);
