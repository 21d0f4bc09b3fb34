// @module-tag slow
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { CaptionReader } from '../../../testing/fixtures/ui/caption-reader.ts';

test('no caption calls the swarm recovered while a problem is listed', async () => {
  const reader = await CaptionReader.of(
    scenarioNamed('first-swarm')!,
    '!power-off node4',
    'wait 45',
    'node1: docker node update --label-add a=b node5 || true',
    'wait 12',
  );
  expect(reader.verdict.findings).toContainEqual(expect.objectContaining({ code: 'node-down', severity: 'problem' }));
  expect(reader.transcript).not.toMatch(/recovered/i);
  expect(reader.transcript).toMatch(/All services run normally without node4\./);
});
