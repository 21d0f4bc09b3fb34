import { withPromise } from '../callbacks.ts';
import { constants, operations } from './operations.ts';

export default {
  ...Object.fromEntries(Object.entries(operations).map(([name, operation]) => [name, withPromise(operation)])),
  constants,
};
