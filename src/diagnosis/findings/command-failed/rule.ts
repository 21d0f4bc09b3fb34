/** The latest command failed, and only its error or exit status is known. This rule reports that as a finding. */
import { shortErrorOf } from '../command-refused/refusals.ts';
import { lastFailure } from '../last-failure.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const commandFailed: Rule<'command-failed'> = (situation, found) => {
  const failed = lastFailure(situation).command;
  const machine = failed && situation.machineNamed(failed.host);
  if (!machine || failed.hadNoEffect || found.withCode('command-refused').length > 0) return [];
  const { command, message, exit = null, at } = failed;
  const figures = { command, message: shortErrorOf(message), exit };
  return [{ severity: 'note', subject: machineSubject(machine), since: at, figures }];
};
