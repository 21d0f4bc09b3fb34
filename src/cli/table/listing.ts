/**
 * Renders rows as a table, as JSON or through a template (`--format`, `-q`). A listing defines a row's fields and
 * headers, and templates see each row as docker's Go type.
 * Source: `docker/cli: cli/command/formatter/formatter.go, reflect.go`.
 */

import { jsonString } from '../../lib/go-template/go-json.ts';
import {
  boolValue,
  type GoMethod,
  type GoStruct,
  type GoType,
  type GoValue,
  goString,
  intValue,
  stringValue,
} from '../../lib/go-template/go-value.ts';
import { type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';
import { createTemplate } from '../../lib/go-template/template.ts';
import { alignTabs } from './tab-writer.ts';

/** A row field that templates can use. */
export interface ListingField<Row> {
  /** Name above its column; absent where docker has none. */
  header?: string;
  value(row: Row): string | boolean | number | null;
}

/** A kind of listing. */
export interface Listing<Row> {
  /** Go's type of a row, as error lines name it: `*service.serviceContext`. */
  typeName: string;
  /** By the name templates use. */
  fields: Readonly<Record<string, ListingField<Row>>>;
  /** `{{.Label "name"}}`: fields that take one argument. */
  lookups?: Readonly<Record<string, (row: Row, argument: string) => string>>;
  /** The template for plain `table`, with fields separated by real tabs. */
  table: string;
  /** The template for `-q`. */
  quiet?: string;
  /** The multi-line template for `--format raw`. `-q` keeps only the first line. */
  raw?: string;
}

/** Options from the command line. */
export interface ListingOptions {
  /** `--format`; empty = table. */
  format?: string;
  quiet?: boolean;
}

/** Renders the whole listing. An error message begins with `template parsing error: `. */
export function renderListing<Row>(
  listing: Listing<Row>,
  rows: readonly Row[],
  options: ListingOptions = {},
): ParseResult<string> {
  const format = resolveFormat(listing, options);
  const template = createTemplate(format.template);
  if (!template.ok) return unparsable(`template parsing error: ${template.message}`);
  const type = rowType(listing);
  let text = '';
  for (const row of rows) {
    const line = template.template.execute({ type, value: row });
    if (!line.ok) return unparsable(`template parsing error: ${line.message}`);
    text += `${line.text}\n`;
  }
  if (!format.isTable) return parsed(text);
  // Errors in the header are ignored, as in docker.
  const header = template.template.execute(headerValue(listing), { header: true });
  return parsed(alignTabs(`${header.text}\n${text}`));
}

function resolveFormat<Row>(
  listing: Listing<Row>,
  { format = '', quiet }: ListingOptions,
): { template: string; isTable: boolean } {
  if (format === '' || format === 'table') {
    return quiet
      ? { template: listing.quiet ?? '{{.ID}}', isTable: false }
      : { template: listing.table, isTable: true };
  }
  if (format === 'raw' && listing.raw !== undefined) {
    return { template: quiet ? listing.raw.split('\n')[0]! : listing.raw, isTable: false };
  }
  if (format === 'json') return { template: '{{json .}}', isTable: false };
  const isTable = format.startsWith('table');
  const body = (isTable ? format.slice('table'.length) : format).replace(/^ +| +$/g, '');
  return { template: withControls(body), isTable };
}

/** `\\t` and `\\n` as people write them in a shell's quotes. */
export function withControls(template: string): string {
  return template.replaceAll('\\t', '\t').replaceAll('\\n', '\n');
}

/** The type that templates see a row as. */
export function rowType<Row>(listing: Listing<Row>): GoStruct {
  const methods: Record<string, GoMethod> = {};
  for (const [name, field] of Object.entries(listing.fields)) {
    methods[name] = { parameters: 0, call: (row) => toGoValue(field.value(row as Row)) };
  }
  for (const [name, lookup] of Object.entries(listing.lookups ?? {})) {
    methods[name] = { parameters: 1, call: (row, [argument = '']) => stringValue(lookup(row as Row, argument)) };
  }
  return { kind: 'struct', name: listing.typeName, fields: [], methods, json: (row) => rowJson(listing, row as Row) };
}

function rowJson<Row>(listing: Listing<Row>, row: Row): string {
  const members = Object.keys(listing.fields)
    .sort()
    .map((name) => {
      const value = listing.fields[name]!.value(row);
      return `${jsonString(name)}:${typeof value === 'string' ? jsonString(value, true) : String(value)}`;
    });
  return `{${members.join(',')}}`;
}

function headerValue<Row>(listing: Listing<Row>): GoValue {
  const headers: Record<string, string> = {};
  for (const [name, field] of Object.entries(listing.fields))
    if (field.header !== undefined) headers[name] = field.header;
  const lookups = Object.keys(listing.lookups ?? {});
  const label: GoMethod = { parameters: 1, call: (_row, [name = '']) => stringValue(labelHeader(name)) };
  const type: GoType = {
    kind: 'map',
    element: goString,
    methods: Object.fromEntries(lookups.map((name) => [name, label])),
  };
  return { type, value: headers };
}

/** The header of a label's column: what follows its last dot, as words. */
function labelHeader(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1).replace(/[-_]/g, ' ');
}

function toGoValue(value: string | boolean | number | null): GoValue {
  if (value === null) return { type: { kind: 'pointer', to: goString }, value: null };
  if (typeof value === 'boolean') return boolValue(value);
  return typeof value === 'number' ? intValue(value) : stringValue(value);
}
