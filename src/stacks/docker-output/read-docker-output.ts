/**
 * Parses pasted terminal output about nodes, services, tasks, networks and configs, in any order and any mix of inspect JSON,
 * `--pretty` pages, tables and JSON lines. Objects are recognised by their fields. Prompts between them are skipped.
 */
import { plural, t } from '@lingui/core/macro';
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';
import { inner, text } from '../../protocol/untrusted.ts';
import { jsonDocuments } from './json-documents.ts';
import { objectOfJsonLine, objectOfRow } from './listings.ts';
import { cleanPastedText } from './pasted-text.ts';
import { objectsOfPrettyPages } from './pretty-pages.ts';

/** Longer texts are refused. */
const MAX_PASTED = 20_000_000;

type Kind = 'nodes' | 'services' | 'networks' | 'configs' | 'tasks';

export type ReadOutput =
  { ok: true; objects: Record<Kind, Fields[]>; notes: string[] } | { ok: false; message: string };

export function readDockerOutput(pasted: string): ReadOutput {
  const millions = MAX_PASTED / 1e6;
  if (pasted.length > MAX_PASTED)
    return { ok: false, message: t`The text is longer than ${millions} million characters.` };
  const documents = jsonDocuments(cleanPastedText(pasted));
  if (!documents.ok) return documents;
  const values = documents.values.flat().map(fieldsOf);
  const lines = documents.rest.split('\n');
  const inspected = values.filter((value) => kindOf(value) !== null);
  const others = values.filter((value) => kindOf(value) === null).map(objectOfJsonLine);
  const pretty = objectsOfPrettyPages(lines);
  const listed = [...others, ...lines.map(objectOfRow)].filter((object) => object !== null);
  // The most detailed description of an object comes first.
  const all = distinct([...inspected, ...pretty, ...listed]);
  const ofKind = (kind: Kind, from = all): Fields[] => from.filter((object) => kindOf(object) === kind);
  const objects = {
    nodes: ofKind('nodes'),
    services: ofKind('services'),
    networks: ofKind('networks'),
    configs: ofKind('configs'),
    tasks: ofKind('tasks'),
  };
  if (objects.nodes.length + objects.services.length === 0)
    return {
      ok: false,
      message: t`This text describes no node and is not a Compose file. Paste the output of docker node inspect $(docker node ls -q).`,
    };
  const servicesFrom = (source: Fields[]): string =>
    ofKind('services', source)
      .filter((service) => all.includes(service))
      .map(nameOf)
      .join(', ');
  const notes = notesOn(servicesFrom(listed), servicesFrom(pretty), others.filter((object) => object === null).length);
  if (lines.some((line) => /DESIRED STATE\s+CURRENT STATE/.test(line)))
    notes.push(t`The list of tasks is not used. The scheduler places every task again.`);
  return { ok: true, objects, notes };
}

function notesOn(listed: string, pretty: string, unknown: number): string[] {
  return [
    listed &&
      t`A service list shows only mode, replicas, image and ports, so these services get default settings otherwise: ${listed}.`,
    pretty &&
      t`The --pretty output leaves out some settings, such as the restart policy, so these services get the defaults: ${pretty}.`,
    unknown > 0 &&
      plural(unknown, {
        one: '# JSON value is not a node, service, network or config, and was skipped.',
        other: '# JSON values are not nodes, services, networks or configs, and were skipped.',
      }),
  ].filter((note): note is string => Boolean(note));
}

function kindOf(fields: Fields): Kind | null {
  const spec = inner(fields, 'Spec');
  if (Object.hasOwn(spec, 'TaskTemplate')) return 'services';
  if (Object.hasOwn(fields, 'ServiceID') && Object.hasOwn(fields, 'DesiredState')) return 'tasks';
  if (Object.hasOwn(fields, 'Description') && Object.hasOwn(spec, 'Role')) return 'nodes';
  if (Object.hasOwn(spec, 'Data')) return 'configs';
  return Object.hasOwn(fields, 'Driver') && Object.hasOwn(fields, 'IPAM') ? 'networks' : null;
}

const nameOf = (object: Fields): string =>
  text(inner(object, 'Description'), 'Hostname') || text(inner(object, 'Spec'), 'Name') || text(object, 'Name');

/** Keeps the first description of each object. Nodes with different ids may share a host name. */
function distinct(objects: readonly Fields[]): Fields[] {
  const seen = new Set<string>();
  return objects.filter((object) => {
    const kind = kindOf(object);
    const name = `${kind} ${nameOf(object)}`;
    const key = (kind === 'nodes' || kind === 'tasks') && text(object, 'ID') ? `id ${text(object, 'ID')}` : name;
    const isNew = !seen.has(key);
    seen.add(key).add(name);
    return isNew;
  });
}
