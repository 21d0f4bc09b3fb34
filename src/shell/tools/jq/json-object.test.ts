import { describe, expect, test } from 'vitest';
import { JsonObject } from './json-object.ts';

const shown = (object: JsonObject): string => [...object].map(([name, value]) => `${name}${value}`).join(' ');

describe('a JSON object', () => {
  test('keeps its members when another version of it changes', () => {
    const first = JsonObject.of({ b: 1 });
    const second = first.with('a', 2);
    const third = second.with('b', 3);
    const other = second.with('c', 4);
    expect([first, second, third, other].map(shown)).toEqual(['b1', 'b1 a2', 'b3 a2', 'b1 a2 c4']);
    expect([other, third, second, first].map(shown)).toEqual(['b1 a2 c4', 'b3 a2', 'b1 a2', 'b1']);
  });

  test('keeps insertion order and accepts any key', () => {
    const object = new JsonObject([['10', 1]]).with('9', 2).with('__proto__', 3);
    expect(object.keys()).toEqual(['10', '9', '__proto__']);
    expect(object.has('constructor')).toBe(false);
    expect(shown(object.without('9'))).toBe('101 __proto__3');
    expect(object.size).toBe(3);
  });
});
