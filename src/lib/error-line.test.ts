import { expect, test } from 'vitest';
import { endOfLog, mostRelevantLine } from './error-line.ts';

const SQL_ERROR = `listening on 3000
/app/node_modules/pg-pool/index.js:45
    Error.captureStackTrace(err)
    ^

error: syntax error at or near "user"
    at /app/node_modules/pg-pool/index.js:45:11
    at failed (/app/error.js:3:1) {
  length: 93,
  severity: 'ERROR',
${'  detail: undefined,\n'.repeat(15)}  routine: 'scanner_yyerror'
}

Node.js v26.1.0`;

test.each([
  [SQL_ERROR, 'error: syntax error at or near "user"'],
  [
    'ReferenceError: x is not defined\nnpm error path /app\nnpm error command failed',
    'ReferenceError: x is not defined',
  ],
  ['listening\nnpm error path /app\nnpm error command failed\nnpm error signal SIGTERM', 'listening'],
  ['npm error Missing script: "start"\nnpm error\nnpm error To see a list of scripts, run:', /Missing script/],
  ["[ERROR] [MY-000067] [Server] unknown variable 'a=b'.\n[ERROR] [MY-010119] [Server] Aborting", /unknown variable/],
  [
    'Error: data is stored in a\n       format which is new.\n\n       More',
    'Error: data is stored in a format which is new.',
  ],
  ['Error: No password.\n       You must specify one', 'Error: No password.'],
  [
    'TypeError: fetch failed\n    at f (/a.js:1:1) {\n  [cause]: Error: getaddrinfo ENOTFOUND api\n      at g (node:dns:1:1) {\n    errno: -3008\n  }\n}',
    'Error: getaddrinfo ENOTFOUND api',
  ],
  [
    "error: terminating connection\n    at f (/a.js:1:1) {\n  client: Client {\n    _events: [Object: null prototype] { error: [Function] },\n    _connectionError: false,\n    'on error': 1,\n    Symbol(kError): null\n  }\n}",
    'error: terminating connection',
  ],
  ['one\ntwo\n', 'two'],
  ['', ''],
])('the line that names the error, case %#', (log, line) => {
  const end = endOfLog(
    log.split('\n').map((text) => ({ text })),
    12,
  );
  expect(mostRelevantLine(end.map(({ text }) => text))).toEqual(
    typeof line === 'string' ? line : expect.stringMatching(line),
  );
});
