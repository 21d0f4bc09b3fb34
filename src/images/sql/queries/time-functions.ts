/** The functions on dates and times. */
import { formatDate } from '../../../lib/text/date-format.ts';
import type { Cell, Type } from '../data.ts';
import { NotSimulated } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import {
  calendarAt,
  combined,
  DAY,
  dayAt,
  floorTo,
  intervalOf,
  lengthOf,
  SECOND,
  UNITS,
  unitNamed,
} from '../values/times.ts';
import {
  BIGINT,
  DATE,
  DATETIME,
  FLOAT,
  INTERVAL,
  isNumber,
  NUMERIC,
  TEXT,
  TIMESTAMP,
  TIMESTAMPTZ,
} from '../values/types.ts';
import { operation } from './operators.ts';
import { binary, type Definition, type Definitions, nullary, typed, unary } from './signatures.ts';
import { cast, constant, strict, type Term, volatile } from './terms.ts';

/** In PostgreSQL, the time stands still during a transaction. */
export function now(session: Session): Term {
  if (isMysql(session)) return constant(floorTo(session.now, SECOND), DATETIME);
  return constant(session.connection.transaction?.startedAt ?? session.now, TIMESTAMPTZ);
}

function fieldOf(field: string, micros: number): number {
  const { year, month, day, hour, minute, weekday, yearDay } = calendarAt(micros);
  const second = (micros - floorTo(micros, 60 * SECOND)) / SECOND;
  const fields = {
    year,
    month: month + 1,
    day,
    hour,
    minute,
    second,
    dow: weekday,
    doy: yearDay,
    epoch: micros / SECOND,
  };
  const value = new Map(Object.entries(fields)).get(unitNamed(field));
  if (value === undefined) throw new NotSimulated(`the part ${field} of a date`);
  return value;
}

const datePart = binary((session, field, of) => {
  if (of.type.kind !== 'interval') return typed([TEXT, TIMESTAMP], FLOAT, fieldOf)(session, [field, of]);
  return strict(session, FLOAT, [field, of], (name: string, span: string) => {
    if (/^(epoch|days?)$/i.test(name))
      return /^e/i.test(name) ? lengthOf(intervalOf(span)) / SECOND : intervalOf(span)[1];
    throw new NotSimulated(`the part ${name} of an interval`);
  });
});

function truncated(name: string, micros: number): number {
  const unit = unitNamed(name);
  const { year, month, weekday } = calendarAt(micros);
  if (unit === 'year' || unit === 'month') return dayAt(year, unit === 'year' ? 0 : month, 1);
  if (unit === 'week') return floorTo(micros, DAY) - ((weekday + 6) % 7) * DAY;
  if (!UNITS.has(unit)) throw new NotSimulated(`the unit ${name}`);
  return floorTo(micros, lengthOf(UNITS.get(unit)!));
}

/** Formats a moment. `signs` gives `strftime`'s sign for each of the server's own. */
const formatting = (pattern: RegExp, signs: Record<string, string>): Definition =>
  binary((session, moment, format) => {
    if (isNumber(moment.type) || moment.type.kind === 'interval')
      throw new NotSimulated('formatting anything but a date');
    return typed([TIMESTAMP, TEXT], TEXT, (micros: number, text: string) =>
      text.replace(pattern, (sign) => {
        if (sign[0] === '"') return sign.slice(1, -1);
        if (!Object.hasOwn(signs, sign)) throw new NotSimulated(`${sign} in the format of a date`);
        return formatDate(Math.floor(micros / 1000), signs[sign]!);
      }),
    )(session, [moment, format]);
  });

const sleeping = (type: Type, result: Cell): Definition =>
  unary((session, time) =>
    volatile(session, type, [cast(session, time, FLOAT)], (seconds) => {
      session.sleep += Math.max(0, Number(seconds));
      return result;
    }),
  );

const mysqlPart = (field: string): Definition => typed([DATETIME], BIGINT, (micros: number) => fieldOf(field, micros));

export const TIME_FUNCTIONS: Definitions = {
  shared: { now: nullary(now), date: unary((session, moment) => cast(session, moment, DATE)) },
  postgres: {
    'clock_timestamp statement_timestamp': nullary((session) => constant(session.now, TIMESTAMPTZ)),
    date_part: datePart,
    extract: (session, args) => {
      const part = datePart(session, args);
      const hasFraction = /^(epoch|second)/.test(String(args[0]?.value)) && args[1]?.type.kind !== 'date';
      return part && cast(session, part, { ...NUMERIC, length: 30, scale: hasFraction ? 6 : 0 });
    },
    date_trunc: (session, args) =>
      typed([TEXT, TIMESTAMP], args[1]?.type.kind === 'timestamp' ? TIMESTAMP : TIMESTAMPTZ, truncated)(session, args),
    to_char: formatting(/"[^"]*"|YYYY|HH24|Mon(th)?|[A-Z]{2}|[a-z]/gi, {
      YYYY: '%Y',
      MM: '%m',
      DD: '%d',
      HH24: '%H',
      HH: '%I',
      MI: '%M',
      SS: '%S',
      Mon: '%b',
    }),
    pg_sleep: sleeping(TEXT, ''),
  },
  mysql: {
    'utc_timestamp sysdate': nullary(now),
    'curdate utc_date': nullary((session) => cast(session, now(session), DATE)),
    year: mysqlPart('year'),
    month: mysqlPart('month'),
    'day dayofmonth': mysqlPart('day'),
    hour: mysqlPart('hour'),
    minute: mysqlPart('minute'),
    extract: binary((session, field, of) => mysqlPart(String(field.value))(session, [of])),
    unix_timestamp: (session, args) => mysqlPart('epoch')(session, args.length > 0 ? args : [now(session)]),
    datediff: typed([DATE, DATE], BIGINT, (end: number, start: number) => (end - start) / DAY),
    timestampdiff: typed([TEXT, DATETIME, DATETIME], BIGINT, (name: string, start: number, end: number) => {
      const unit = UNITS.get(unitNamed(name));
      if (!unit || unit[0] > 0) throw new NotSimulated(`TIMESTAMPDIFF(${name})`);
      return Math.trunc((end - start) / lengthOf(unit));
    }),
    // The rewritten `INTERVAL 1 DAY`.
    interval_of: binary((session, count, name) => {
      const unit = UNITS.get(unitNamed(String(name.value)));
      const type = unit?.[2] === 0 ? { ...INTERVAL, title: DATE.title } : INTERVAL;
      return unit
        ? strict(session, type, [cast(session, count, BIGINT)], (factor: number) => combined([0, 0, 0], unit, factor))
        : null;
    }),
    'date_add adddate': binary((session, moment, step) => operation(session, '+', moment, step)),
    'date_sub subdate': binary((session, moment, step) => operation(session, '-', moment, step)),
    date_format: formatting(/%./g, {
      '%Y': '%Y',
      '%m': '%m',
      '%d': '%d',
      '%H': '%H',
      '%i': '%M',
      '%s': '%S',
      '%S': '%S',
      '%T': '%T',
      '%b': '%b',
      '%M': '%B',
      '%W': '%A',
    }),
    sleep: sleeping(BIGINT, 0),
  },
};
