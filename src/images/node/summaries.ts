/** Says in a line what a socket has sent, for the picture and the captions. */
import { type Bytes, textOf } from '../../lib/bytes.ts';
import { redisSummary } from '../redis/resp.ts';
import { mysqlSummary, postgresSummary } from '../sql/wire/summaries.ts';

/** Each returns null for bytes of another protocol. None shows a password. */
const PROTOCOLS: readonly ((bytes: Bytes) => string | null)[] = [postgresSummary, mysqlSummary, redisSummary];

const MOST_BYTES = 1000;
const BINARY = /[^\t\n\r -~\x80-\xff]/;

export function summaryOf(bytes: Bytes): string {
  for (const summarize of PROTOCOLS) {
    const summary = summarize(bytes);
    if (summary !== null) return summary;
  }
  const start = bytes.slice(0, MOST_BYTES);
  return BINARY.test(start) ? `(${bytes.length} B)` : textOf(start).trim();
}
