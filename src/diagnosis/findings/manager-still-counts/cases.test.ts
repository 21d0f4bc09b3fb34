// @module-tag slow
import { docker, join, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const PROMOTE = docker('node promote node4');

testSentences([
  {
    name: 'a worker is promoted in place of a dead manager',
    start: '3+2',
    moves: ['!power-off node3', 'wait 20', PROMOTE, 'wait 10'],
    says: /^node4 is a manager now, but node3 still counts.*3 of 4, so no other manager may fail.*node demote node3/s,
  },
  {
    name: 'a new manager joins instead',
    start: '3+2',
    moves: [docker('swarm leave', 5), '!cable-cut node3', 'wait 20', join('manager', 5), 'wait 20'],
    says: /^node5 is a manager now, but node3 still counts/,
  },
  {
    name: 'the dead manager is demoted afterwards',
    start: '3+2',
    moves: ['!power-off node3', 'wait 20', PROMOTE, 'wait 10', docker('node demote node3'), 'wait 2'],
    says: /^node3 no longer counts as a manager\. .*2 of 3 managers, so one may fail(?!.*still counts)/s,
  },
  {
    name: 'a manager fails after the promotion',
    start: '3+2',
    moves: [PROMOTE, 'wait 4', '!power-off node3', 'wait 2'],
    says: /node3 is powered off/,
    neverShows: { code: 'manager-still-counts' },
  },
]);
