/** Converts a service's regular fields (`docker/service-fields.ts`) to and from Docker's JSON. */
import type { FieldGroup, FieldGroups, FieldKind } from '../../../docker/service-fields.ts';
import { STORED_FIELDS, type StoredFields } from '../../store/stored-fields.ts';
import { fromNanos, nanos } from './time.ts';

function converted(value: unknown, kind: FieldKind, convertDuration: (span: number) => number): unknown {
  if (value === null || value === undefined) return undefined;
  if (kind === 'duration') return convertDuration(value as number);
  return Array.isArray(value) ? [...value] : value;
}

export function fieldsFrom<Group extends FieldGroup>(
  group: Group,
  given: Partial<FieldGroups[Group]>,
): StoredFields<Group> {
  const stored: Record<string, unknown> = {};
  for (const { name, engine, kind, zero } of STORED_FIELDS[group])
    stored[engine] = converted((given as Record<string, unknown>)[name], kind, fromNanos) ?? zero;
  return stored as StoredFields<Group>;
}

/** The result still has its empty fields, which `encode` leaves out. */
export function fieldsJson<Group extends FieldGroup>(
  group: Group,
  stored: StoredFields<Group>,
): Partial<FieldGroups[Group]> {
  const json: Record<string, unknown> = {};
  for (const { name, engine, kind } of STORED_FIELDS[group])
    json[name] = converted((stored as Record<string, unknown>)[engine], kind, nanos);
  return json as Partial<FieldGroups[Group]>;
}
