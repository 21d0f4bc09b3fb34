/** Puts the assumptions of an import into words, for the page and for the failure test's report. */
import { t } from '@lingui/core/macro';
import type { Assumption } from '../../protocol/import.ts';

/** One whole sentence. */
export function describeAssumption({ kind, name, value }: Assumption): string {
  switch (kind) {
    case 'variable':
      return t`The variable ${name} is "${value}".`;
    case 'file':
      return t`The file ${name} has placeholder content.`;
    case 'external':
      return t`The external ${name} exists.`;

    case 'bind':
      return t`${name} exists on every node.`;
    case 'label':
      return t`${name} holds for ${value}.`;
    case 'hostname':
      return t`${value} is named ${name}.`;
    case 'driver':
      return t`The storage of ${name} is there.`;
    case 'hardware':
      return t`The nodes' ${name} is ${value}.`;
  }
}
