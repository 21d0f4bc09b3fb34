/** The keys that a service's regular fields (`docker/service-fields.ts`) have in stack files, and their conversion. */
import {
  COMPOSE_PATHS,
  collectFields,
  FIELD_GROUPS,
  type FieldGroup,
  type FieldGroups,
  type FieldKind,
  fieldsOf,
  type RowOf,
  type ServiceField,
  type ValueOf,
} from '../../docker/service-fields.ts';
import { orThrow } from '../../lib/go-template/parse-result.ts';
import { parseNanoCpus } from '../opts/nano-cpus.ts';
import { replaceByLatest } from './merge.ts';
import { listOf as listRule, type Properties, type } from './schema-builders.ts';
import {
  bool,
  bytes,
  duration,
  integer,
  listOf,
  optional,
  ratio,
  type Shape,
  text,
  transformed,
  unsigned,
} from './shape.ts';
import { durationNanos, memoryAmount } from './transforms.ts';
import type { Rule } from './validate.ts';

/** An optional number such as `replicas`. A later file overrides it even with zero. */
export const count = replaceByLatest(optional(unsigned));
export const time = transformed(duration, durationNanos);
export const size = transformed(bytes, memoryAmount);

const KEY_TYPES: Record<FieldKind, { rule: Rule; shape: Shape<unknown> }> = {
  string: { rule: type('string'), shape: text },
  bool: { rule: type('boolean'), shape: bool },
  int: { rule: type('integer'), shape: integer },
  uint: { rule: type('integer'), shape: unsigned },
  count: { rule: type('integer'), shape: count },
  ratio: { rule: type('number'), shape: ratio },
  duration: { rule: { types: ['string'], format: 'duration' }, shape: time },
  cpus: { rule: type('string'), shape: text },
  bytes: { rule: type('string'), shape: size },
  list: { rule: listRule(type('string')), shape: listOf(text) },
};

type KeyedField = ServiceField & { compose: string };

const keyedFields = (group: FieldGroup): KeyedField[] =>
  fieldsOf(group)
    .map(([, field]) => field)
    .filter((field): field is KeyedField => field.compose !== undefined);

/** Returns the schema's rules for a group's keys in version 3.`minor`. */
export function fieldRules(group: FieldGroup, minor: number): Properties {
  const fields = keyedFields(group).filter(({ since = 0 }) => minor >= since);
  return Object.fromEntries(fields.map(({ compose, kind }) => [compose, KEY_TYPES[kind].rule]));
}

type FileValue<Row> = Row extends { kind: 'cpus' }
  ? string
  : ValueOf<Row> | (Row extends { kind: 'count' | 'list' } ? null : never);

type FieldShapes<Group extends FieldGroup> = {
  [Row in RowOf<Group> as Row extends { compose: infer Key extends string } ? Key : never]: Shape<FileValue<Row>>;
};

/** Returns the shapes of a group's keys. */
export function fieldShapes<Group extends FieldGroup>(group: Group): FieldShapes<Group> {
  const shapes = keyedFields(group).map(({ compose, kind, isOptional }) => {
    const { shape } = KEY_TYPES[kind];
    return [compose, isOptional ? optional(shape) : shape];
  });
  return Object.fromEntries(shapes);
}

/** The keys whose variables are cast to the key's type, as paths inside a service. */
export const castKeys: readonly (readonly [path: string, kind: FieldKind])[] = FIELD_GROUPS.flatMap((group) =>
  keyedFields(group)
    .filter(({ isUncast }) => !isUncast)
    .map(({ compose, kind }) => [[...COMPOSE_PATHS[group], compose].join('.'), kind] as const),
);

/** Returns the fields of a group that a loaded service sets. Throws a `ParseError` for an invalid number of CPUs. */
export function convertFields<Group extends FieldGroup>(group: Group, service: object): Partial<FieldGroups[Group]> {
  return collectFields(group, ({ compose, kind }) => {
    if (compose === undefined) return undefined;
    let value: unknown = service;
    for (const key of [...COMPOSE_PATHS[group], compose]) value = (value as Record<string, unknown> | null)?.[key];
    return kind === 'cpus' && value ? orThrow(parseNanoCpus(String(value))) : (value ?? undefined);
  });
}
