import { fillGaps } from '../gaps.ts';
import { fillRealNames } from '../real-names.ts';
import { PROMISIFIED, withCallback } from './callbacks.ts';
import { ERROR_CODES, OTHER_METHODS } from './dns-names.ts';
import promises from './dns-promises.ts';

const lookup = withCallback(promises.lookup, (found) => (Array.isArray(found) ? [found] : Object.values(found!)));

const resolve = withCallback(promises.resolve);
const resolve4 = withCallback(promises.resolve4);

class Resolver {
  resolve = resolve;
  resolve4 = resolve4;
  constructor() {
    fillGaps(this, 'dns.Resolver.', OTHER_METHODS);
  }
}

export default {
  promises: fillRealNames('dns/promises', promises),
  lookup: Object.assign(lookup, { [PROMISIFIED]: promises.lookup }),
  resolve,
  resolve4,
  Resolver,
  ...ERROR_CODES,
  setDefaultResultOrder: promises.setDefaultResultOrder,
};
