import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { writeMove } from '../format/markdown/write-markdown.ts';
import { testedFailureOf } from './tested-failure.ts';

test.each([
  [
    '{ all: [{ service: a }, { after: ["!power-off node1", "wait 9", "!power-on node1", "wait 60"], then: { service: a } }] }',
    ['!power-off node1', 'wait 9', '!power-on node1'],
  ],
  ['{ keepsData: db, path: /data }', ['!container-crash {{host:db}} db 137']],
  ['{ after: ["node1: docker service logs a"], then: { printed: a } }', []],
  ['{ not: { after: ["!power-off node1"], then: { service: a } } }', []],
])('the proof of %s', (check, moves) => {
  expect(testedFailureOf([{ say: '', check: parse(check) }]).map(writeMove)).toEqual(moves);
});
