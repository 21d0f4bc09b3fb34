/**
 * Lists, creates, updates and removes secrets and configs, together called files. They differ only in their size limit
 * and in that a secret's data is never returned. Their data is immutable; changing it takes a new object.
 * `swarmkit: manager/controlapi/secret.go`, `config.go`
 */
import { type Config, NO_META, type Secret, type Service } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { type ControlFailure, invalid, outOfSequence, refuse } from './control-errors.ts';
import type { ControlRequest, ControlResult, Filters } from './control-request.ts';
import { hasLabels, startsWith } from './list-filters.ts';
import { validateFileAnnotations } from './validate-annotations.ts';
import type { WriteContext } from './write-context.ts';

export type FileKind = 'secret' | 'config';
type FileObject = Secret | Config;
type Update = Extract<ControlRequest, { op: 'secret.update' | 'config.update' }>;

/** The size in bytes at which the data is too large. */
export const TOO_LARGE: Record<FileKind, number> = { secret: 512_000, config: 1_024_000 };

export function listFiles(reader: StoreReader, kind: FileKind, filters: Filters): Secret[] | Config[] {
  const files = [...reader.all(kind)].filter((file) => matches(file, filters));
  return files.map(readable) as Secret[] | Config[];
}

/** Names, name prefixes and id prefixes are alternatives here, unlike in other lists. */
function matches(file: FileObject, filters: Filters): boolean {
  const { name, labels } = file.spec.annotations;
  const givenKeys = ['names', 'name', 'id'].filter((key) => filters[key]?.length);
  const matchesNameOrId =
    givenKeys.length === 0 ||
    Boolean(filters.names?.includes(name)) ||
    (givenKeys.includes('name') && startsWith(filters, 'name', name)) ||
    (givenKeys.includes('id') && startsWith(filters, 'id', file.id));
  return matchesNameOrId && hasLabels(filters, 'label', labels);
}

/** Returns the object as clients may see it, without a secret's data. */
export function readable(file: FileObject): FileObject {
  return file.kind === 'secret' ? { ...file, spec: { ...file.spec, data: '' } } : file;
}

export function createFile(
  { tx, leader }: WriteContext,
  kind: FileKind,
  spec: Secret['spec'] | Config['spec'],
): ControlResult {
  const error = validateFileAnnotations(spec.annotations) ?? validateData(kind, spec);
  if (error) return error;
  const { name } = spec.annotations;
  if (tx.byName(kind, name)) return refuse('AlreadyExists', `${kind} ${name} already exists`);
  const id = leader.newId(`${kind} ${name}`);
  leader.begin(`${kind}.created`, [`${kind}:${id}`], { name });
  tx.create({ kind, id, meta: NO_META, spec } as FileObject);
  return { ok: true, value: { id } };
}

function validateData(kind: FileKind, spec: Secret['spec'] | Config['spec']): ControlFailure | null {
  if ('driver' in spec && spec.driver) return spec.driver.Name ? null : invalid('secret driver must have a name');
  const size = base64Size(spec.data);
  if (size < 1 || size >= TOO_LARGE[kind])
    return invalid(`${kind} data must be larger than 0 and less than ${TOO_LARGE[kind]} bytes`);
  return null;
}

/** Returns the decoded size of a base64 text. */
function base64Size(text: string): number {
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0;
  return Math.floor((text.length * 3) / 4) - padding;
}

export function updateFile({ tx, leader }: WriteContext, old: FileObject, { version, spec }: Update): ControlResult {
  const { kind } = old;
  const isChanged =
    spec.annotations.name !== old.spec.annotations.name || (spec.data !== '' && spec.data !== old.spec.data);
  if (isChanged) return invalid('only updates to Labels are allowed');
  if (version !== old.meta.version) return outOfSequence();
  leader.begin(`${kind}.updated`, [`${kind}:${old.id}`], { name: old.spec.annotations.name });
  const annotations = { ...old.spec.annotations, labels: spec.annotations.labels };
  tx.update({ ...old, spec: { ...old.spec, annotations } } as FileObject);
  return { ok: true, value: null };
}

export function removeFile({ tx, leader }: WriteContext, { kind, id, spec }: FileObject): ControlResult {
  const { name } = spec.annotations;
  const users = [...tx.all('service')].filter((service) => references(service, kind, id));
  if (users.length > 0) {
    const names = users.map((service) => service.spec.annotations.name).join(', ');
    const services = users.length === 1 ? 'service' : 'services';
    return invalid(`${kind} '${name}' is in use by the following ${services}: ${names}`);
  }
  leader.begin(`${kind}.removed`, [`${kind}:${id}`], { name });
  tx.remove(kind, id);
  return { ok: true, value: null };
}

function references(service: Service, kind: FileKind, id: string): boolean {
  const { secrets, configs } = service.spec.task.container;
  return (kind === 'secret' ? secrets : configs).some((reference) => reference.id === id);
}
