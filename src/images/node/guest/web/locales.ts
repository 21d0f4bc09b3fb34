/** QuickJS has no `Intl`, and its own `toLocaleString` and `localeCompare` differ from Node's. */

import { library } from '../core/host.ts';

type Formats = typeof import('./formats.ts').default;

const formats = (): Formats => library('part/formats');

function replace(prototype: object, methods: object): void {
  for (const [name, value] of Object.entries(methods)) Object.defineProperty(prototype, name, { value });
}

function dateMethod(parts: 'date' | 'time' | 'both'): (this: Date, locale?: string, options?: object) => string {
  return function (locale, options) {
    return formats().formatDate(this, parts, locale, options);
  };
}

replace(Date.prototype, {
  toLocaleString: dateMethod('both'),
  toLocaleDateString: dateMethod('date'),
  toLocaleTimeString: dateMethod('time'),
});

for (const name of ['toString', 'toTimeString'] as const) {
  const withoutZone = Date.prototype[name];
  replace(Date.prototype, {
    [name](this: Date): string {
      return withoutZone.call(this) + (Number.isNaN(this.getTime()) ? '' : ' (Coordinated Universal Time)');
    },
  });
}

replace(Number.prototype, {
  toLocaleString(this: number, locale?: string, options?: object): string {
    return formats().formatNumber(Number(this), locale, options);
  },
});

replace(String.prototype, {
  localeCompare(this: string, other: string, _locale?: string, options?: object): number {
    return formats().compare(String(this), String(other), options);
  },
});
