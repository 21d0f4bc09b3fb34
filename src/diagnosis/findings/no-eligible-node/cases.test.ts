// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the only node of a global service is off',
    moves: [
      docker('service create -d --name g --mode global --constraint node.hostname==node4 nginx'),
      'wait 6',
      '!power-off node4',
      'wait 30',
    ],
    says: /g runs nowhere.*Make node4/,
    finding: { code: 'no-eligible-node', figures: { unavailable: 'node4' } },
  },
  {
    name: 'a node gets the label that a global job asked for',
    moves: [
      docker('service create -d --name j --mode global-job --constraint node.labels.a==b alpine true'),
      'wait 5',
      docker('node update --label-add a=b node4'),
      'wait 5',
    ],
    says: /picks its nodes when it starts.*--force j/,
    never: /there is none/,
  },
  {
    name: 'a global service loses its label before its node',
    moves: [
      docker('service create -d --name g --mode global --constraint node.labels.x==1 nginx'),
      docker('node update --label-add x=1 node4'),
      'wait 5',
      '!cable-cut node4',
      docker('node update --label-rm x node4'),
      'wait 30',
    ],
    says: /meets its constraints/,
  },
  {
    name: 'the drained node of a global service loses its label',
    moves: [
      docker('node update --label-add a=b node4'),
      docker('service create -d --name g --mode global --constraint node.labels.a==b nginx'),
      'wait 10',
      docker('node update --availability drain node4'),
      'wait 10',
      docker('node update --label-rm a node4'),
      'wait 5',
    ],
    says: /g runs nowhere.*One node has to meet all constraints/,
  },
  {
    name: 'the only task of a global service never ran',
    moves: [
      '!power-off node5',
      docker('service create -d --name g --mode global --constraint node.hostname==node5 nginx'),
      'wait 25',
    ],
    says: /g runs nowhere.*Make node5/,
  },
  {
    name: 'the only node of a global service returns paused',
    moves: [
      docker('service create -d --name g --mode global --constraint node.hostname==node4 nginx'),
      'wait 15',
      '!power-off node4',
      'wait 30',
      docker('node update --availability pause node4'),
      '!power-on node4',
      'wait 30',
    ],
    says: /g runs nowhere.*Make node4 Ready and Active\.$/m,
  },
]);
