/** `swarmscope check`: the failure test for a terminal or a CI job. Only the report goes to standard output. */

import type { FailureTestProgress } from '../../protocol/failure-test.ts';
import { formatReport, junitError } from '../../stacks/report/report-formats.ts';
import { InputError } from '../library/read-stack-files.ts';
import { runReportCommand, showStatus } from '../serve/report-command.ts';
import { asksForJunit, readArguments, USAGE } from './arguments.ts';
import { checkStack } from './check-stack.ts';

const showProgress = ({ done, total, isRemedy }: FailureTestProgress): void =>
  showStatus(`${isRemedy ? 'Remedy' : 'Experiment'} ${Math.min(done + 1, total)} of ${total}`);

async function check(args: string[]): Promise<number> {
  const options = readArguments(args);
  showStatus('Deploying');
  const report = await checkStack(options, process.env, showProgress).finally(() => showStatus(''));
  process.stdout.write(formatReport(report, options.format, options.isVerbose));
  return report.passed ? 0 : 1;
}

await runReportCommand({ name: 'check', usage: USAGE }, () => {
  const args = process.argv.slice(2);
  return check(args).catch((error: unknown) => {
    // A CI server shows the report, and would only say that an empty one is invalid.
    if (error instanceof InputError && asksForJunit(args)) process.stdout.write(junitError(error.message));
    throw error;
  });
});
