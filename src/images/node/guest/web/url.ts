/** The `URL` of core-js, with Node's error and printing. */

import CoreUrl from 'core-js-pure/actual/url/index.js';
import URLSearchParams from 'core-js-pure/actual/url-search-params/index.js';
import { coded, inspect } from '../core/errors.ts';

const INSPECT = Symbol.for('nodejs.util.inspect.custom');
const FIELDS = 'href origin protocol username password host hostname port pathname search searchParams hash';

class URL extends CoreUrl {
  constructor(input: string, base?: string) {
    try {
      super(input, base);
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      throw coded('ERR_INVALID_URL', 'Invalid URL', TypeError, { input: String(input) });
    }
  }

  [INSPECT](): string {
    return `URL ${inspect(Object.fromEntries(FIELDS.split(' ').map((name) => [name, Reflect.get(this, name)])))}`;
  }
}

Object.defineProperty(URLSearchParams.prototype, INSPECT, {
  value(this: URLSearchParams): string {
    const pairs = [...this].map(([name, value]) => `${inspect(name)} => ${inspect(value)}`);
    return pairs.length === 0 ? 'URLSearchParams {}' : `URLSearchParams { ${pairs.join(', ')} }`;
  },
});

export default { URL, URLSearchParams };
