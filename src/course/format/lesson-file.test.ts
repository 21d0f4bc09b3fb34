import { describe, expect, it } from 'vitest';
import { writeFault } from '../../protocol/fault-syntax.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { resolveFault, toLessonFault } from './fault-text.ts';
import type { Lesson } from './lesson.ts';
import { readLesson, writeLesson } from './lesson-file.ts';
import { writeMove } from './markdown/write-markdown.ts';
import { isMove, parseMove } from './move.ts';

const step = { title: 'One', text: ['Look: [node1: docker node ls]'] };
const file = (change: object) =>
  JSON.stringify({ swarmscopeLesson: 1, title: 'T', about: '', start: 'first-swarm', steps: [step], ...change });
const withCheck = (check: unknown) => file({ steps: [{ ...step, goals: [{ say: 'g', check }] }] });

describe('a lesson file', () => {
  it('keeps goals, hints, a question, a solution and a view', () => {
    const full = {
      ...step,
      goals: [
        { say: 'g', check: { all: [{ service: 'web', running: { min: 2 } }, { not: { leader: 'nobody' } }] } },
        { say: 'h', check: { happened: 'raft.leader', where: { term: 3 }, times: 1 } },
      ],
      hints: [{ when: { held: { typed: 'node ls', on: 'node4' }, seconds: 5 }, say: 'Ask a manager.' }],
      predict: { question: 'Who?', answers: ['a', 'b'], right: 1, because: 'So.' },
      solution: ['!power-off node1', 'wait 30'],
    };
    expect(readLesson(file({ steps: [{ ...full, [SAVED_VIEW_KEY]: 'raft' }] }), 'own-a').steps).toEqual([
      { ...full, view: 'raft' },
    ]);
  });

  it('survives a round trip', () => {
    const lesson: Lesson = { ...readLesson(withCheck({ leader: 'node1' }), 'own-a'), view: 'raft', moment: '1.abc' };
    expect(readLesson(writeLesson(lesson), 'own-a')).toEqual(lesson);
  });

  it.each<[string, string, string]>([
    ['no JSON', '{"a', 'not valid JSON'],
    ['something else', '{"swarmscope":1}', 'not a Swarmscope lesson'],
    ['a later form', file({ swarmscopeLesson: 2 }), 'different version'],
    ['very much', ' '.repeat(2_000_001), 'too large'],
    ['no steps', file({ steps: [] }), 'no steps'],
    ['too many steps', file({ steps: Array(61).fill(step) }), 'a list that is too long: steps'],
    ['a world of a million tasks', file({ start: '1000x1000000' }), 'an unknown scenario'],
    ['a title that is none', file({ title: { toString: 'x' } }), 'missing a required field: title'],
    [
      'a button that does nothing',
      file({ steps: [{ ...step, text: ['[<b>x</b>]'] }] }),
      'Step 1 has an invalid button',
    ],
    ['a wait without end', file({ steps: [{ ...step, text: ['[wait 99999999]'] }] }), 'Step 1 has an invalid button'],
    ['an unknown check', withCheck({ eval: 'alert(1)' }), 'an unknown check: {"eval"'],
    ['a check with more than it has', withCheck({ leader: 'node1', script: '1' }), 'unknown check'],
    ['a check that lacks something', withCheck({ tasks: 'web' }), 'unknown check'],
    ['a check by the name of what all objects have', withCheck({ constructor: 'x' }), 'unknown check'],
    ['an expression that takes for ever', withCheck({ typed: '(a+)+$' }), 'unknown check'],
    ['many blanks, which take for ever, too', withCheck({ typed: `a${' '.repeat(40)}b` }), 'unknown check'],
    [
      'a check of thousands',
      withCheck({ all: Array(10).fill({ all: Array(10).fill({ leader: 'somebody' }) }) }),
      'unknown check',
    ],
    [
      'a right answer that is none',
      file({ steps: [{ ...step, predict: { answers: ['a'], right: 1 } }] }),
      'no answer is marked',
    ],
  ])('is rejected with a message when it has %s', (_, text, words) => {
    expect(() => readLesson(text, 'own-a')).toThrow(words);
  });

  it('may have unfinished buttons while it is being written', () => {
    const text = file({
      steps: [
        { ...step, text: ['[node1'] },
        { ...step, text: ['[nod]'] },
      ],
    });
    expect(readLesson(text, 'own-a', true).steps).toHaveLength(2);
  });
});

describe('faults in a lesson', () => {
  it.each([
    '!power-off node1',
    '!disk-full node2',
    '!disk-slow node2 500',
    '!clock-jump node2 -3600',
    '!clock-rate node2 1.5',
    '!link-cut node1 node3',
    '!link-quality node1 node3 delayMs=200 loss=0.1',
    '!partition node1 node2',
    '!links-mend node1 node2 node3',
    '!port-close node2 4789/udp',
    '!container-crash node4 web 137',
  ])('%s', (text) => {
    const move = parseMove(text);
    expect(move.kind === 'fault' && `!${writeFault(move.fault)}`).toBe(text);
  });

  it.each([
    '!power-off',
    '!power-off node1 node2',
    '!explode node1',
    '!constructor node1',
    '!clock-rate node1 fast',
    '!link-quality node1 node2',
    '!port-close node1 4789',
  ])('%s is rejected', (text) => {
    expect(() => parseMove(text)).toThrow(TypeError);
  });

  it('name a container in a way that works in every cluster', () => {
    const container = { id: 'ab12', name: 'web.2.xyz', state: 'running', taskId: 't1' };
    const cluster = {
      machines: [{ name: 'node1', containers: [container] }],
      tasks: [{ id: 't1', serviceName: 'web' }],
    };
    const snapshot = cluster as unknown as Snapshot;
    const fault = { kind: 'container-crash', machine: 'node1', container: 'ab12', exitCode: 1 } as const;
    const told = toLessonFault(fault, snapshot);
    expect(writeFault(told)).toBe('container-crash node1 web 1');
    expect(resolveFault(told, snapshot)).toEqual(fault);
  });
});

describe('a request from outside', () => {
  it.each(['request node1:80', 'request {{host:web}}:65535'])('%s is read and written again', (text) => {
    expect(isMove(text) && writeMove(parseMove(text))).toBe(text);
  });

  it.each(['request node1', 'request node1:0', 'request node1:65536', 'request :80'])('%s is no action', (text) => {
    expect(isMove(text)).toBe(false);
  });
});
