// A reporter for Vitest that names each failure at once, since the slow tests take long. `step` opens the descriptor.
import { writeSync } from 'node:fs';

const PROGRESS = 3;
const MOST_CHARACTERS = 200;

export default class EarlyFailures {
  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const { state, errors } = test.result();
    if (state !== 'failed') return;
    const [reason = ''] = errors[0]?.message.split('\n') ?? [];
    writeSync(
      PROGRESS,
      `failing ${test.module.relativeModuleId}: ${test.fullName}: ${reason.slice(0, MOST_CHARACTERS)}\n`,
    );
  }
}
