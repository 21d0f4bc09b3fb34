/** `git`. Simplified: no repository can be reached or created, so it points to the example projects. */
import { t } from '@lingui/core/macro';
import { exampleNames } from '../../content/examples/example-files.ts';
import type { Program } from '../../shell/process.ts';

const FATAL = 128;

export const git: Program = async ({ args, stderr }) => {
  const url = args.includes('clone') ? args.find((word) => /^(\w+:\/\/|[\w.-]+@)/.test(word)) : undefined;
  const host = /^(?:\w+:\/\/)?(?:[^@/]*@)?([^/:]*)/.exec(url ?? '')?.[1];
  if (url !== undefined) stderr.write(`fatal: unable to access '${url}': Could not resolve host: ${host}\n`);
  const names = exampleNames.join(', ');
  stderr.write(
    `swarmscope: ${t`There is no internet here, and git is not simulated. The projects in ~/examples are: ${names}`}\n`,
  );
  return FATAL;
};
