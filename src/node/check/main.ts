/** `swarmscope check`: the failure test for a terminal or a CI job. Only the report goes to standard output. */
import { formatReport } from '../../content/words/report-formats.ts';
import type { FailureTestProgress } from '../../protocol/failure-test.ts';
import { InputError } from '../library/read-stack-files.ts';
import { runCommand } from '../serve/command.ts';
import { readArguments, USAGE } from './arguments.ts';
import { checkStack } from './check-stack.ts';

/** Replaces the terminal's last line. */
function showStatus(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text.slice(0, (process.stderr.columns || 80) - 1)}`);
}

const showProgress = ({ done, total }: FailureTestProgress): void =>
  showStatus(`Experiment ${Math.min(done + 1, total)} of ${total}`);

async function main(): Promise<void> {
  // npm runs a script in the package's folder, wherever the user is.
  if (process.env.npm_lifecycle_event === 'check' && process.env.npm_package_name === 'swarmscope')
    process.chdir(process.env.INIT_CWD ?? '.');
  // A reader such as `head` may leave early.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  try {
    const options = readArguments(process.argv.slice(2));
    showStatus('Deploying');
    const report = await checkStack(options, process.env, showProgress).finally(() => showStatus(''));
    process.stdout.write(formatReport(report, options.format));
    process.exitCode = report.passed ? 0 : 1;
  } catch (error) {
    console.error(error instanceof InputError ? error.message : error);
    // Node's own status for an exception is 1, which would blame the stack.
    process.exitCode = error instanceof InputError ? 2 : 3;
  }
}

await runCommand({ name: 'check', usage: USAGE }, main);
