/** The part of a service's spec that comes from the rows of `docker/service-fields.ts` which have an `engine` name. */
import {
  FIELD_GROUPS,
  type FieldGroup,
  type FieldKind,
  fieldsOf,
  type RowOf,
  type ServiceField,
  type ValueOf,
} from '../../docker/service-fields.ts';

/** Durations are in microseconds. */
export type StoredFields<Group extends FieldGroup> = {
  readonly [Row in RowOf<Group> as Row extends { engine: infer Name extends string } ? Name : never]: ValueOf<Row>;
};

export interface StoredField {
  /** Its name in the API. */
  name: string;
  engine: string;
  kind: FieldKind;
  /** Its value if the client leaves it out. */
  zero: unknown;
}

const ZEROS: Partial<Record<FieldKind, unknown>> = { string: '', bool: false, list: [] };

function storedField([name, { engine, kind, isOptional }]: [string, ServiceField]): StoredField[] {
  return engine === undefined ? [] : [{ name, engine, kind, zero: isOptional ? null : (ZEROS[kind] ?? 0) }];
}

export const STORED_FIELDS = Object.fromEntries(
  FIELD_GROUPS.map((group) => [group, fieldsOf(group).flatMap(storedField)]),
) as Readonly<Record<FieldGroup, StoredField[]>>;

/** Returns a group's fields as a spec has them that sets none. */
export function unsetFields<Group extends FieldGroup>(group: Group): StoredFields<Group> {
  return Object.fromEntries(STORED_FIELDS[group].map(({ engine, zero }) => [engine, zero])) as StoredFields<Group>;
}
