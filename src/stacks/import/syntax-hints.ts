/** Names what editors, documents and chat programs leave in a stack file, which Docker's own error does not name. */

import { t } from '@lingui/core/macro';
import { readYaml } from '../../cli/compose/read-yaml.ts';
import { NO_BREAK_SPACE, TAB_INDENTATION, withoutTabs } from '../../cli/compose/slips.ts';
import { isMapping } from '../../cli/compose/value.ts';
import { slipText } from '../../diagnosis/words/mismatches/slip-text.ts';
import { isFence } from '../docker-output/pasted-text.ts';

/** Returns the hints for a text that Docker has refused. `before` is the number of lines above it in a paste. */
export function syntaxHints(text: string, before = 0): string[] {
  const lines = text.split(/\r?\n/);
  const hint = (matches: (line: string) => boolean, say: (line: number) => string): string[] => {
    const index = lines.findIndex(matches);
    return index < 0 ? [] : [say(before + index + 1)];
  };
  const spaces = hint(
    (line) => NO_BREAK_SPACE.test(line),
    (line) => slipText('no-break-space', line).join(' '),
  );
  const problem = syntaxProblem(lines);
  if (problem === null) return spaces;
  // A script or a README in a block scalar may have tabs and fences. Those are the cause only if the error depends on them.
  const isCause = (repair: (line: string) => string): boolean => syntaxProblem(lines.map(repair)) !== problem;
  const unindented = lines.some((line) => isFence(line) && !/^\s/.test(line));
  const hasFence = unindented || isCause((line) => (isFence(line) ? '' : line));
  const hasTabs = isCause(withoutTabs);
  return [
    ...hint(
      (line) => hasFence && isFence(line) && !(unindented && /^\s/.test(line)),
      (line) => t`Line ${line} is a Markdown code fence. Remove the fences, and any text outside them.`,
    ),
    ...hint(
      (line) => hasTabs && TAB_INDENTATION.test(line),
      (line) => slipText('tab', line).join(' '),
    ),
    ...spaces,
  ];
}

function syntaxProblem(lines: readonly string[]): string | null {
  const yaml = readYaml(lines.join('\n'));
  if (!yaml.ok) return yaml.message;
  return isMapping(yaml.value) ? null : 'not a mapping';
}
