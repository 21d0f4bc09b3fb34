import { expect, test } from 'vitest';
import { withShownWords } from './label-in-name.ts';

test('a name stays as it is if it has the shown words, whatever their case and punctuation', () => {
  expect(withShownWords('shop_api.1, Running', 'api.1', '', false, 'running')).toBe('shop_api.1, Running');
  expect(withShownWords('Kill node1', '×', undefined)).toBe('Kill node1');
});

test('shown words follow a name that lacks them, splits them or has them only inside other words', () => {
  expect(withShownWords('web.6, Running', 'web.6', 'new')).toBe('web.6, Running; web.6 new');
  expect(withShownWords('web, 12 tasks', 'web\ntasks')).toBe('web, 12 tasks; web tasks');
  expect(withShownWords('node1 starten', 'Start')).toBe('node1 starten; Start');
});
