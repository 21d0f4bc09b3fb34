// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the task of a global service ends on a paused node',
    moves: [
      docker('service create -d --name g --mode global nginx'),
      'wait 10',
      docker('node update --availability pause node4'),
      docker('kill $(docker ps -qf name=^g)', 4),
      'wait 15',
    ],
    says: /node4 is paused\..* global services/,
  },
]);
