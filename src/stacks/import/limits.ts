/** Refuses a stack that would take minutes or gigabytes to load, before that work begins. */
import { t } from '@lingui/core/macro';
import { MAX_EXPANDED } from '../../cli/compose/project/dot-env.ts';
import { substitutedVariables } from '../../cli/compose/stack-references.ts';
import type { Lookup } from '../../cli/compose/substitute.ts';
import { isMapping, type Mapping } from '../../cli/compose/value.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Project } from './project.ts';

const MAX_SERVICES = 200;
const MAX_VARIABLES = 1000;
const MAX_ASSIGNMENTS = 5000;

export function checkStackSize({ files, stackFiles }: Project, configs: readonly Mapping[], known: Lookup): void {
  const file = stackFiles.join(' + ');
  const services = configs.map((config) => config.get('services')).filter(isMapping);
  if (new Set(services.flatMap((byName) => [...byName.keys()])).size > MAX_SERVICES)
    throw new CallError(t`${file} has more than ${MAX_SERVICES} services.`);
  const uses = stackFiles.flatMap((key) => substitutedVariables(files.get(key)!));
  checkVariables(file, new Set(uses).size, MAX_VARIABLES);
  if (uses.reduce((sum, name) => sum + (known(name)?.length ?? 0), 0) > MAX_EXPANDED)
    throw new CallError(t`The variables in ${file} expand to more than ${MAX_EXPANDED} characters.`);
}

/** Returns the text of `.env` or an `env_file`. */
export function checkedEnvFile(file: string, text: string): string {
  checkVariables(file, text.match(/^[^#=\n]+=/gm)?.length ?? 0);
  return text;
}

export function checkVariables(file: string, count: number, limit = MAX_ASSIGNMENTS): void {
  if (count > limit) throw new CallError(t`${file} has more than ${limit} variables.`);
}
