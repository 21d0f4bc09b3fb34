import { expect, test } from 'vitest';
import type { Experiment, ExperimentKind, Failure } from '../../../protocol/failure-test.ts';
import { cardsOf, passedGroupsOf } from './group-experiments.ts';

function failure(service: string, remedy: string): Failure {
  return { is: 'tasks-missing', service, callers: [], symptom: '', cause: '', remedy, finding: null, place: null };
}

function experiment(kind: ExperimentKind, subject: string, more: Partial<Experiment> = {}): Experiment {
  return {
    id: `${kind}:${subject}`,
    kind,
    subject,
    title: `${kind} ${subject}`,
    passed: !more.failures,
    failures: [],
    recoverySeconds: 5,
    interruptionSeconds: 0,
    requests: { sent: 10, lost: 0 },
    summary: 'back in 5 s',
    ...more,
  };
}

const idsOf = (experiments: readonly Experiment[]): string[][] =>
  cardsOf(experiments).map((card) => [card, ...card.alike].map((one) => one.experiment.id));

const pinned = failure('shop_db', 'Give a second node the label.');

test('experiments that one change would cure share a card, even if it is made to different services', () => {
  const experiments = [
    experiment('node', 'node4', { failures: [pinned] }),
    experiment('update', 'shop_web', { failures: [failure('shop_web', 'Give web a health check.')] }),
    experiment('crash', 'shop_web'),
    experiment('drain', 'node4', { failures: [pinned] }),
    experiment('update', 'shop_api', { failures: [failure('shop_api', 'Give api a health check.')] }),
  ];
  expect(idsOf(experiments)).toEqual([
    ['node:node4', 'drain:node4'],
    ['update:shop_web', 'update:shop_api'],
  ]);
});

test('an experiment with a new reason has its own card, which refers to the reasons that were told', () => {
  const first = experiment('node', 'node4', { failures: [pinned] });
  const second = experiment('node', 'node5', { failures: [pinned, failure('shop_search', 'Reserve less memory.')] });
  const cards = cardsOf([first, second]);
  expect(cards.map(({ failures }) => failures.map(({ toldIn }) => toldIn))).toEqual([[null], [first, null]]);
});

test('a failed experiment without a known reason is not dropped', () => {
  expect(idsOf([experiment('start', '', { failures: [] })])).toEqual([['start:']]);
});

test('passed experiments of one kind are summed up by their longest recovery and all their lost requests', () => {
  const groups = passedGroupsOf([
    experiment('leader', 'node1'),
    experiment('node', 'node2', { recoverySeconds: 18.2, requests: { sent: 50, lost: 4 } }),
    experiment('node', 'node3', { requests: { sent: 50, lost: 3 } }),
    experiment('node', 'node4', { failures: [pinned] }),
  ]);
  expect(groups.map(({ title, summary }) => [title, summary])).toEqual([
    ['leader node1', 'back in 5 s'],
    ['2 nodes fail in turn', 'back within 19\u00a0s, 7 requests lost in all'],
  ]);
});

test('a group says if one of its experiments leaves no leader', () => {
  const [group] = passedGroupsOf([experiment('node', 'node3', { isLeaderless: true }), experiment('node', 'node4')]);
  expect(group.summary).toBe('back within 5\u00a0s, no request lost, no leader is left after node3');
});
