/** Parses the arguments of `swarmscope check`. */
import { parseArgs } from 'node:util';
import type { FailureTestOptions } from '../../protocol/failure-test.ts';
import type { ImportRequest } from '../../protocol/import.ts';
import { REPORT_FORMATS, type ReportFormat } from '../../stacks/report/report-formats.ts';
import { InputError } from '../library/read-stack-files.ts';
import { readOptions } from '../serve/report-command.ts';

export interface CheckOptions extends Pick<ImportRequest, 'nodes' | 'seed'>, FailureTestOptions {
  paths: readonly string[];
  format: ReportFormat;
  isVerbose: boolean;
  /** The file that gets the exact diff of the remedies. */
  patch?: string;
  choices: Readonly<Record<string, string>>;
}

export const USAGE = `usage: swarmscope check FILE... [--nodes 3+2] [--seed N] [--format text|json|junit] [--assume ID=VALUE]...

Deploys a stack on a simulated swarm, and tests whether it survives failures. No real image runs.

  FILE               stack files, merged as by docker stack deploy -c; or a folder that holds them, whose
                     override file is left out; or a file with the output of docker node inspect and
                     docker service inspect
  --nodes M+W        M managers and W workers (default 3+2)
  --seed N           the random seed; the same input and seed give the same report
  --format F         text (default), json or junit
  --patch FILE       writes the remedies to FILE as one diff, with the comments and values that the report masks
  --verbose          also lists the experiments that passed
  --fail-on LEVEL    risk (default), or error, with which risks are reported and pass
  --max-outage N     the seconds for which a service may have no running task (default 120)
  --assume ID=VALUE  replaces an assumption, as in variable:TAG=1.4, bind:/srv/data=shared
                     or label:node.labels.disk=ssd=node4,node5
  --help, --version

Variables come from the environment, then from .env beside the first file. The report does not show their values.
A stack may have 200 services and 1000 variables, in files of up to 500 kB.
The exit status is 0 if no problem is found, 1 for an error or a risk, 2 for input that cannot be read, and 3 for an
error of Swarmscope itself.

In a checkout: npm run -s check "--" FILE... [OPTION...]`;

const OPTIONS = {
  nodes: { type: 'string' },
  seed: { type: 'string' },
  format: { type: 'string' },
  'max-outage': { type: 'string' },
  'fail-on': { type: 'string' },
  patch: { type: 'string' },
  verbose: { type: 'boolean' },
  assume: { type: 'string', multiple: true },
} as const;

/** Throws an `InputError` if they are invalid. */
export function readArguments(args: string[]): CheckOptions {
  const { values, positionals } = readOptions(
    () => parseArgs({ args, options: OPTIONS, allowPositionals: true }),
    USAGE,
  );
  if (positionals.length === 0) throw invalid('name a stack file');
  const format = REPORT_FORMATS.find((one) => one === (values.format ?? 'text'));
  if (!format) throw invalid('--format must be text, json or junit');
  const outage = values['max-outage'];
  if (outage !== undefined && !/^\d+s?$/.test(outage)) throw invalid('--max-outage must be a number of seconds');
  const failOn = values['fail-on'] ?? 'risk';
  if (failOn !== 'error' && failOn !== 'risk') throw invalid('--fail-on must be error or risk');
  return {
    failOn,
    isVerbose: values.verbose ?? false,
    ...(outage && { maxOutage: Number.parseInt(outage, 10) }),
    ...(values.patch !== undefined && { patch: values.patch }),
    paths: positionals,
    format,
    choices: Object.fromEntries((values.assume ?? []).map(choiceOf)),
    ...(values.nodes !== undefined && { nodes: nodesOf(values.nodes) }),
    ...(values.seed !== undefined && { seed: seedOf(values.seed) }),
  };
}

/** Returns true for `--format junit`, even if other arguments are invalid, so that their error is reported as JUnit. */
export const asksForJunit = (args: string[]): boolean =>
  parseArgs({ args, options: OPTIONS, strict: false }).values.format === 'junit';

const invalid = (message: string): InputError => new InputError(`${message}\n\n${USAGE}`);

function nodesOf(text: string): { managers: number; workers: number } {
  const [, managers, workers] = /^(\d+)\+(\d+)$/.exec(text) ?? [];
  if (!managers) throw invalid('--nodes must be MANAGERS+WORKERS, such as 3+2 or 1+0');
  return { managers: Number(managers), workers: Number(workers) };
}

function seedOf(text: string): number {
  if (!/^\d+$/.test(text) || Number(text) > 0xffff_ffff) throw invalid('--seed must be a whole number below 2^32');
  return Number(text);
}

function choiceOf(text: string): [string, string] {
  // The id of a label has an equals sign of its own.
  const at = text.startsWith('label:') ? text.lastIndexOf('=') : text.indexOf('=');
  if (at < 1) throw invalid('--assume needs ID=VALUE, such as variable:TAG=1.4');
  return [text.slice(0, at), text.slice(at + 1)];
}
