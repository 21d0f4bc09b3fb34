import { expect, test } from 'vitest';
import { HuePicker } from './hue-picker.ts';

const huesOf = (names, stack?) => {
  const picker = new HuePicker();
  return Object.fromEntries(names.map((name) => [name, picker.hueOf(name, stack ? `${stack}_${name}` : name, stack)]));
};

test('a service has the same hue in any order of creation, and in any stack', () => {
  const names = ['vote', 'redis', 'db', 'worker', 'result'];
  expect(huesOf(names.toReversed(), 'voteapp')).toEqual(huesOf(names));
  expect(huesOf(['vote']).vote).toBe(huesOf(names).vote);
});

test('no two services share a hue, and the first seven are bright', () => {
  const hues = Object.values(huesOf(Array.from({ length: 30 }, (_, index) => `service${index}`)));
  expect(new Set(hues).size).toBe(30);
  expect(hues.slice(0, 7).sort()).toEqual([0, 1, 2, 3, 4, 5, 6]);
});

test('blue and green get a blue and a green, even after another service has taken the bright one', () => {
  expect(huesOf(['green', 'blue'])).toEqual({ green: 3, blue: 1 });
  expect(huesOf(['redis', 'db', 'shop_blue', 'shop-green'])).toMatchObject({ shop_blue: 7, 'shop-green': 10 });
});

test('a service keeps its second choice, and a removed one frees its hue', () => {
  const picker = new HuePicker();
  const [first, second] = [picker.hueOf('a', 'web'), picker.hueOf('b', 'shop_web', 'shop')];
  picker.retainOnly((id) => id === 'b');
  expect([picker.hueOf('b', 'shop_web', 'shop'), picker.hueOf('c', 'web')]).toEqual([second, first]);
  expect(second).not.toBe(first);
});
