/** Puts the assumptions of an import into words, for the page and for the failure test's report. */
import { t } from '@lingui/core/macro';
import type { Assumption } from '../../protocol/import.ts';

/** One whole sentence. */
export function describeAssumption({ kind, name, value }: Assumption): string {
  switch (kind) {
    case 'override':
      return describeOverride(name, value);
    case 'variable':
      return value === '' ? t`The variable ${name} is empty.` : t`The variable ${name} is "${value}".`;
    case 'file':
      return t`The file ${name} is missing, too large or not readable as text, so its content is assumed.`;
    case 'external':
      return describeExternal(name, value);
    case 'bind':
      if (value === 'missing') return t`${name} exists on no node.`;
      return value === 'shared'
        ? t`${name} is on shared storage, so all nodes see the same files.`
        : t`${name} exists on every node, and each node has its own copy.`;
    case 'label': {
      const nodes = value.replaceAll(',', ', ');
      return nodes === '' ? t`No node has ${name}.` : t`${name} is set on ${nodes}.`;
    }
    case 'hostname':
      if (value === name) return t`${name} is the simulated node of that name.`;
      return value === '' ? t`No node is named ${name}.` : t`${value} is named ${name}.`;
    case 'driver':
      if (value === 'missing') return t`${name} is not available to the nodes.`;
      if (value === 'installed') return t`The log driver ${name} is installed on every node.`;
      return value === 'shared'
        ? t`All nodes see the same files in the volumes of ${name}.`
        : t`The driver ${name} keeps separate volumes on each node.`;
    case 'hardware':
      return describeHardware(name, value);
  }
}

function describeOverride(name: string, value: string): string {
  if (value === '') return t`${name} stays as your files have it.`;
  if (!name.startsWith('services.')) {
    const object = name.replace(/\.\w+$/, '');
    return name.endsWith('.external')
      ? t`Docker refuses your files, because ${object} is not declared or its file is empty. It is taken to be external.`
      : t`Docker refuses a bridge network for services, so ${object} gets the driver ${value}.`;
  }
  if (name.endsWith('.image'))
    return t`${name} is ${value}, because your image name has a blank, or its current version refuses your options.`;
  return t`${name} is "${value}", because the service would not start as written.`;
}

function describeHardware(name: string, value: string): string {
  if (name === 'cpus') return t`The number of CPUs on each node is ${value}.`;
  if (name === 'memory') return t`Each node has ${value} of memory.`;
  if (name !== 'nodes') return t`Each node offers ${value} of the resource ${name}.`;
  return t`The swarm has ${value} nodes (managers + workers).`;
}

function describeExternal(kindAndName: string, value: string): string {
  const [kind] = kindAndName.split(' ');
  const name = kindAndName.slice(kindAndName.indexOf(' ') + 1);
  if (kind === 'network') return t`The external network ${name} exists, as an overlay network.`;
  if (kind === 'secret') return t`The external secret ${name} exists, and its content is assumed.`;
  if (kind === 'config') return t`The external config ${name} exists, and its content is assumed.`;
  if (kind === 'image')
    return value === 'missing' ? t`The image ${name} is on no node.` : t`The image ${name} is on every node.`;
  if (value === 'shared') return t`The external volume ${name} is on shared storage, so all nodes see the same files.`;
  return t`The external volume ${name} is a local volume, so each node has its own.`;
}
