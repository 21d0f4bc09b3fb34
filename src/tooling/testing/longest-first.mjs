// Starts the files of unit tests that take minutes first, so that no worker ends the run alone with one of them.
import { BaseSequencer } from 'vitest/node';

/** Vitest judges by size until it has timed a file, and these are small: they play tables that stand elsewhere. */
const LONGEST = /src\/(testing\/(mutants|runner|lessons|classroom)|stacks\/failure-test)\//;

export class LongestFirst extends BaseSequencer {
  /**
   * @override
   * @type {BaseSequencer['sort']}
   */
  sort = async (files) =>
    (await super.sort(files)).toSorted((a, b) => Number(LONGEST.test(b.moduleId)) - Number(LONGEST.test(a.moduleId)));
}
