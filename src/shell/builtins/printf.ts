/** `printf`: with `-v` into a variable, else to the output. */

import { formatArguments } from '../../lib/text-tools/printf.ts';
import { assignTo } from '../interpreter/assignments.ts';
import type { Builtin } from '../interpreter/builtin.ts';
import { reportError } from './builtin-support.ts';

export const printfBuiltin: Builtin = async (call) => {
  const args = [...call.args];
  let target: string | null = null;
  if (args[0]?.startsWith('-v')) {
    const option = args.shift()!;
    target = option.length > 2 ? option.slice(2) : (args.shift() ?? '');
    if (!/^[A-Za-z_]\w*(\[.+\])?$/.test(target)) return reportError(call, `\`${target}': not a valid identifier`, 2);
  }
  if (args[0] === '--') args.shift();
  const format = args.shift();
  if (format === undefined) {
    call.io.stderr.write('printf: usage: printf [-v var] format [arguments]\n');
    return 2;
  }
  const { text, errors } = formatArguments(format, args, call.shell.services.host.clock.now());
  for (const error of errors) reportError(call, error);
  if (target === null) call.io.stdout.write(text);
  else await assignTo(target, text, call.shell.scope(call.io));
  return errors.length > 0 ? 1 : 0;
};
