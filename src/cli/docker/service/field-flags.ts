/** The flags of a service's regular fields (`docker/service-fields.ts`), and the values that they give those fields. */

import {
  collectFields,
  FIELD_GROUPS,
  type FieldGroup,
  type FieldGroups,
  type FieldKind,
  fieldsOf,
  type ServiceField,
} from '../../../docker/service-fields.ts';
import { formatDuration, parseDuration, parsePositiveDuration } from '../../../lib/go-template/go-duration.ts';
import { parseMemoryBytes } from '../../../lib/memory-bytes.ts';
import { type Flag, type FlagOptions, listFlag, parsed, valueFlag } from '../../flags/flag.ts';
import type { ParsedFlags } from '../../flags/flag-set.ts';
import { boolFlag, intFlag, stringFlag, stringListFlag, uintFlag } from '../../flags/flag-types.ts';
import { parseFloat32 } from '../../opts/go-number.ts';
import { parseDnsSearch, parseIpAddress } from '../../opts/host-entry.ts';
import { parseNanoCpus } from '../../opts/nano-cpus.ts';

type Named = Pick<FlagOptions<never>, 'name' | 'description' | 'shorthand' | 'values'>;

const listOf = (options: Named, { check }: ServiceField): Flag<readonly string[]> =>
  listFlag({
    ...options,
    parse: check === 'ip-address' ? parseIpAddress : check === 'domain' ? parseDnsSearch : parsed,
  });

const FLAG_TYPES: Record<FieldKind, (options: Named, field: ServiceField) => Flag<unknown>> = {
  string: stringFlag,
  bool: boolFlag,
  int: intFlag,
  uint: uintFlag,
  count: uintFlag,
  ratio: (options) => valueFlag({ ...options, valueWord: 'float', default: 0, parse: parseFloat32 }),
  duration: (options, { check }) =>
    valueFlag<number | null>({
      ...options,
      valueWord: 'duration',
      default: null,
      parse: check === 'positive' ? parsePositiveDuration : parseDuration,
    }),
  cpus: (options) => valueFlag({ ...options, valueWord: 'decimal', default: 0, parse: parseNanoCpus }),
  bytes: (options) => valueFlag({ ...options, valueWord: 'bytes', default: 0, parse: parseMemoryBytes }),
  list: listOf,
};

function flagOf(field: ServiceField): Flag<unknown> {
  const { flag: name, shorthand, kind, help: description, values } = field;
  return FLAG_TYPES[kind]({ name, description, ...(shorthand && { shorthand }), ...(values && { values }) }, field);
}

function listChangeFlags(field: ServiceField): [add: Flag<readonly string[]>, remove: Flag<readonly string[]>] {
  const [add, remove] = field.helpToChange ?? [field.help, field.help];
  return [
    listOf({ name: `${field.flag}-add`, description: add }, field),
    stringListFlag({ name: `${field.flag}-rm`, description: remove }),
  ];
}

function defaultText({ kind, usual }: ServiceField): string {
  if (usual === undefined) return '';
  return kind === 'duration' ? formatDuration(Number(usual)) : JSON.stringify(usual);
}

const allFields = FIELD_GROUPS.flatMap((group) => fieldsOf(group).map(([, field]) => field));

export const fieldCreateFlags: readonly Flag<unknown>[] = allFields.map((field) => ({
  ...flagOf(field),
  defaultText: defaultText(field),
}));

/** These show no defaults, since a flag that is left out keeps its field as it is. */
export const fieldUpdateFlags: readonly Flag<unknown>[] = allFields.flatMap((field) =>
  field.kind === 'list' ? listChangeFlags(field) : flagOf(field),
);

/** Returns the fields of a group that a `service create` command sets. */
export function createdFields<Group extends FieldGroup>(group: Group, flags: ParsedFlags): Partial<FieldGroups[Group]> {
  return collectFields(group, (field) => (flags.changed(field.flag) ? flags.get(flagOf(field)) : undefined));
}

/** Returns the fields of a group that a `service update` command changes. A list that changes is sorted. */
export function updatedFields<Group extends FieldGroup>(
  group: Group,
  flags: ParsedFlags,
  before?: FieldGroups[Group],
): Partial<FieldGroups[Group]> {
  return collectFields(group, (field, name) => {
    if (field.isIgnoredByUpdate) return undefined;
    if (field.kind !== 'list') return flags.changed(field.flag) ? flags.get(flagOf(field)) : undefined;
    const [add, remove] = listChangeFlags(field);
    if (!flags.changed(add) && !flags.changed(remove)) return undefined;
    const entries = (before as Record<string, string[] | undefined> | undefined)?.[name] ?? [];
    return [...entries, ...flags.get(add)].filter((entry) => !flags.get(remove).includes(entry)).sort();
  });
}
