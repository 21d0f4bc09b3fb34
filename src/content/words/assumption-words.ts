/** Puts the assumptions of an import into words, for the page and for the failure test's report. */
import { t } from '@lingui/core/macro';
import type { Assumption } from '../../protocol/import.ts';

/** One whole sentence. */
export function describeAssumption({ kind, name, value }: Assumption): string {
  switch (kind) {
    case 'variable':
      return value === '' ? t`The variable ${name} is empty.` : t`The variable ${name} is "${value}".`;
    case 'file':
      return t`The file ${name} was not among your files, so its content is assumed.`;
    case 'external':
      return describeExternal(name);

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

function describeExternal(kindAndName: string): string {
  const [kind] = kindAndName.split(' ');
  const name = kindAndName.slice(kindAndName.indexOf(' ') + 1);
  if (kind === 'network') return t`The external network ${name} exists, as an overlay network.`;
  if (kind === 'secret') return t`The external secret ${name} exists, and its content is assumed.`;
  if (kind === 'config') return t`The external config ${name} exists, and its content is assumed.`;
  return t`The external volume ${name} is a local volume, so each node has its own.`;
}
