import copy from 'path-browserify';
import { wrongType } from '../core/errors.ts';

/** Throws Node's error for a part that is no string, which is often a variable that is not set. */
function checked(combine: (...parts: string[]) => string, name: (index: number) => string): typeof combine {
  return (...parts) => {
    const index = parts.findIndex((part) => typeof part !== 'string');
    if (index >= 0) throw wrongType(name(index), 'of type string', parts[index]);
    return combine(...parts);
  };
}

export default Object.assign(copy, {
  join: checked(copy.join, () => 'path'),
  resolve: checked(copy.resolve, (index) => `paths[${index}]`),
});
