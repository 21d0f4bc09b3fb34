/** The parameters, results and errors of `mysql2`. */
import { format, escape as literalOf } from 'sql-escaper';
import { gap } from '../gaps.ts';
import { countOf, dateOf, type Failure, type Success } from './sql-connection.ts';

export interface QueryOptions {
  sql?: string;
  values?: unknown;
  rowsAsArray?: boolean;
  namedPlaceholders?: boolean;
  dateStrings?: boolean;
  decimalNumbers?: boolean;
  jsonStrings?: boolean;
  typeCast?: unknown;
  nestTables?: unknown;
}

const CODES: Readonly<Record<string, string>> = {
  1007: 'DB_CREATE_EXISTS',
  1044: 'DBACCESS_DENIED_ERROR',
  1045: 'ACCESS_DENIED_ERROR',
  1046: 'NO_DB_ERROR',
  1048: 'BAD_NULL_ERROR',
  1049: 'BAD_DB_ERROR',
  1050: 'TABLE_EXISTS_ERROR',
  1051: 'BAD_TABLE_ERROR',
  1052: 'NON_UNIQ_ERROR',
  1054: 'BAD_FIELD_ERROR',
  1055: 'WRONG_FIELD_WITH_GROUP',
  1060: 'DUP_FIELDNAME',
  1061: 'DUP_KEYNAME',
  1062: 'DUP_ENTRY',
  1064: 'PARSE_ERROR',
  1067: 'INVALID_DEFAULT',
  1075: 'WRONG_AUTO_KEY',
  1111: 'INVALID_GROUP_FUNC_USE',
  1136: 'WRONG_VALUE_COUNT_ON_ROW',
  1140: 'MIX_OF_GROUP_FUNC_AND_FIELDS',
  1146: 'NO_SUCH_TABLE',
  1170: 'BLOB_KEY_WITHOUT_LENGTH',
  1210: 'WRONG_ARGUMENTS',
  1213: 'LOCK_DEADLOCK',
  1242: 'SUBQUERY_NO_1_ROW',
  1264: 'WARN_DATA_OUT_OF_RANGE',
  1292: 'TRUNCATED_WRONG_VALUE',
  1305: 'SP_DOES_NOT_EXIST',
  1364: 'NO_DEFAULT_FOR_FIELD',
  1366: 'TRUNCATED_WRONG_VALUE_FOR_FIELD',
  1406: 'DATA_TOO_LONG',
  1451: 'ROW_IS_REFERENCED_2',
  1452: 'NO_REFERENCED_ROW_2',
  3140: 'INVALID_JSON_TEXT',
  3780: 'FK_INCOMPATIBLE_COLUMNS',
  3819: 'CHECK_CONSTRAINT_VIOLATED',
};

export function errorOf({ mysql, message }: Pick<Failure, 'mysql' | 'message'>): Error {
  const [, number = '1105', sqlState = 'HY000', sqlMessage = message] =
    /^(\d+) \((\w+)\): (.*)$/s.exec(mysql ?? '') ?? [];
  const code = number === '1265' ? 'WARN_DATA_TRUNCATED' : CODES[number] && `ER_${CODES[number]}`;
  return Object.assign(new Error(sqlMessage), { code, errno: Number(number), sqlState, sqlMessage });
}

/** Finds the placeholders outside of quotes. */
const PLACEHOLDERS = /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`|(\?)|:([a-z]\w*)/gis;

/** Simplified: `execute` also puts its values into the text, but by the rules of a prepared statement. */
export function textOf({ sql = '', values, namedPlaceholders }: QueryOptions, isPrepared: boolean): string {
  if (namedPlaceholders && typeof values === 'object' && values !== null && !Array.isArray(values)) {
    const listed: unknown[] = [];
    const text = sql.replace(PLACEHOLDERS, (token, _, name?: string) =>
      name && listed.push(Reflect.get(values, name)) ? '?' : token,
    );
    return textOf({ sql: text, values: listed }, isPrepared);
  }
  if ([values].flat().some(ArrayBuffer.isView)) gap('binary values in SQL');
  if (!isPrepared) return format(sql, values === undefined ? [] : (values as []));
  const list = values ?? [];
  if (!Array.isArray(list))
    throw new TypeError('Bind parameters must be array if namedPlaceholders parameter is not enabled');
  if (list.includes(undefined))
    throw new TypeError('Bind parameters must not contain undefined. To pass SQL NULL specify JS null');
  let count = 0;
  const text = sql.replace(PLACEHOLDERS, (token, mark: string | undefined, _, at: number) => {
    if (!mark) return token;
    const value = list[count++];
    if (/^\d+$/.test(value) && /\b(LIMIT|OFFSET)\s*(\?\s*,\s*)?$/i.test(sql.slice(0, at))) return String(value);
    return literalOf(
      typeof value === 'object' && value !== null && !(value instanceof Date) ? JSON.stringify(value) : value,
    );
  });
  if (count !== list.length)
    throw errorOf({ message: '', mysql: '1210 (HY000): Incorrect arguments to mysqld_stmt_execute' });
  return text;
}

class ResultSetHeader {
  fieldCount = 0;
  affectedRows = 0;
  insertId = 0;
  info = '';
  serverStatus = 2;
  warningStatus = 0;
  changedRows = 0;
}

function jsValueOf(cell: string | number | null, type: string, options: QueryOptions): unknown {
  if (typeof cell !== 'string') return cell;
  if (type === 'date' || type === 'timestamp') return options.dateStrings ? cell : dateOf(cell);
  if (type.startsWith('json') && !options.jsonStrings) return JSON.parse(cell);
  return type === 'numeric' && options.decimalNumbers ? Number(cell) : cell;
}

/** Returns the rows and the fields, or the header of a statement without rows. */
export function resultOf(outcome: Success, options: QueryOptions): [unknown, { name: string }[] | undefined] {
  const { columns, types = [], rows, insertId = 0, changed } = outcome;
  if (columns.length === 0) {
    const affectedRows = countOf(outcome) ?? 0;
    const info = changed === undefined ? '' : `Rows matched: ${affectedRows}  Changed: ${changed}  Warnings: 0`;
    return [
      Object.assign(new ResultSetHeader(), { affectedRows, insertId, info, changedRows: changed ?? 0 }),
      undefined,
    ];
  }
  const objects = rows.map((row) => {
    const values = row.map((cell, i) => jsValueOf(cell, types[i] ?? '', options));
    return options.rowsAsArray ? values : Object.fromEntries(columns.map((name, i) => [name, values[i]]));
  });
  return [objects, columns.map((name) => ({ name }))];
}
