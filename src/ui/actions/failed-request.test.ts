import { expect, test } from 'vitest';
import { failedRequest, withFailedRequest } from './failed-request.ts';

const SECOND = 1e6;
const snapshot = ({ status = 500, port = 80, since = 0, power = true } = {}) => ({
  commands: { file: { stack: 'shop', at: 0 } },
  services: [{ id: 's', name: 'shop_web', stack: 'shop', ports: [{ published: 80 }] }],
  tasks: [{ serviceId: 's', state: 'running', desiredState: 'running', since, machine: 'node1' }],
  machines: [{ name: 'node1', power, cable: true }],
  typedRequest: { status, flow: { openedAt: 60 * SECOND, target: { port } } },
});

test('a server error of the undisturbed stack breaks the first promise', () => {
  const checklist = { stack: 'shop', verdicts: [{ id: 'answers', state: 'kept' }] };
  expect(withFailedRequest(checklist, failedRequest(snapshot())).verdicts).toMatchObject([
    { state: 'broken', note: 'web answered your request with HTTP 500.' },
  ]);
});

test.each([{ status: 404 }, { port: 81 }, { since: 55 * SECOND }, { power: false }])('it does not with %j', (other) => {
  expect(failedRequest(snapshot(other))).toBeNull();
});
