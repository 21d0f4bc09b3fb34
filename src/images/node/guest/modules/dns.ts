import { fillRealNames } from '../real-names.ts';
import { PROMISIFIED, withCallback } from './callbacks.ts';
import promises from './dns-promises.ts';

const lookup = withCallback(promises.lookup, (found) => (Array.isArray(found) ? [found] : Object.values(found!)));

export default {
  promises: fillRealNames('dns/promises', promises),
  lookup: Object.assign(lookup, { [PROMISIFIED]: promises.lookup }),
  resolve: withCallback(promises.resolve),
  resolve4: withCallback(promises.resolve4),
  setDefaultResultOrder: promises.setDefaultResultOrder,
};
