/** `htpasswd` on a host, for the users of a registry. */
import { htpasswd as run } from '../../lib/htpasswd.ts';
import { readAll } from '../../shell/os/line-reader.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import type { Program } from '../../shell/process.ts';
import { note } from '../../shell/tools/tool-input.ts';
import { writeTextFile } from '../write-file.ts';

export const htpasswd: Program = async (process) => {
  const { args, cwd, host, stdin, stdout, stderr, signal } = process;
  const unsupportedOption = args.find((word) => /^-.*[^bicnmBC\d]/.test(word));
  if (unsupportedOption !== undefined) return note(process, `htpasswd ${unsupportedOption} is not simulated.`, 2);
  const input = args.some((word) => /^-\w*i/.test(word)) ? await readAll(stdin, signal) : '';
  const { code, out, err } = run(args, input, {
    read: (path) => host.files.read(resolvePath(cwd, path)),
    write: (path, text) => writeTextFile(process, path, text) === null,
  });
  stdout.write(out);
  stderr.write(err);
  return code;
};
