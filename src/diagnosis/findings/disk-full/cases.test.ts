// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  { name: "a worker's disk is full", moves: ['!disk-full node4'], says: /is full/, never: /manager stops/ },
  {
    name: 'a manager restarts on a full disk',
    moves: ['!disk-full node2', '!daemon-restart node2', 'wait 60'],
    says: /The disk of node2 is full/,
    never: /\d{2}\.\d {2}node2 is back/,
  },
  {
    name: 'the disk of a host without power is full',
    moves: ['!power-off node4', '!disk-full node4', 'wait 30'],
    says: /The disk of node4 is full/,
    never: /Running containers go on/,
  },
  {
    name: 'a manager that has stopped is demoted',
    moves: [
      '!disk-full node2',
      docker('node update --label-add a=b node1'),
      'wait 10',
      docker('node demote node2'),
      'wait 30',
    ],
    says: /^(?!.*keeps trying to start the manager).*disk of node2 is full/s,
  },
]);
