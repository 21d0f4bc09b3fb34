/** A word that Docker has looked for in vain names nothing in the cluster, so it may be a misplaced password. */
import { fieldsOf } from '../../protocol/fields-of.ts';

const NOT_FOUND = /no such [a-z ]+: (\S+)|(\S+) not found|not found(?: in \w+)?: (\S+)/gi;

/** Returns the words that the errors among a history's inputs say so about. */
export const missingNamesIn = (inputs: readonly unknown[]): string[] =>
  inputs.flatMap((input) => {
    const { message = '' } = fieldsOf(fieldsOf(fieldsOf(input).report).error);
    return [...String(message).matchAll(NOT_FOUND)].map(([, ...words]) => words.join('').replace(/^"|"$/g, ''));
  });
