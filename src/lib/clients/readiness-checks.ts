/**
 * The tools that health checks run against servers which are only stand-ins, such as `mongosh` and
 * `rabbitmq-diagnostics`. Simplified: each connects to its server's port and reports whether that worked. It does not
 * run the command that it was given, and says so unless that is a readiness check.
 */
import { type Client, exitWithError, tcpCall, textCall } from './client.ts';

interface Check {
  /** The executables, separated by spaces. */
  names: string;
  port: number;
  /** Matches the arguments that ask only whether the server is ready. */
  asks: RegExp;
  /** The output if the server answers. */
  ready: string;
  /** `PLACE` stands for host and port. */
  failure: string;
  /** The exit code of a failure. */
  code: number;
}

const CHECKS: readonly Check[] = [
  {
    names: 'mongosh mongo',
    port: 27017,
    asks: /ping|\.ok\b|--eval 1$/,
    ready: '{ ok: 1 }',
    failure: 'MongoNetworkError: connect ECONNREFUSED PLACE',
    code: 1,
  },
  {
    names: 'rabbitmq-diagnostics rabbitmqctl',
    port: 5672,
    asks: /ping|check|status|await_startup/,
    ready: 'Ping succeeded',
    failure: 'Error: unable to perform an operation on the node at PLACE',
    code: 69,
  },
  {
    names: 'cqlsh',
    port: 9042,
    asks: /describe|system\.local/i,
    ready: 'system  system_auth  system_schema',
    failure: "Connection error: ('Unable to connect to any servers', 'PLACE')",
    code: 1,
  },
  {
    names: 'nodetool',
    port: 9042,
    asks: /status/,
    ready: 'UN  127.0.0.1  running',
    failure: "nodetool: Failed to connect to 'PLACE' - ConnectException: 'Connection refused'.",
    code: 1,
  },
  {
    names: 'kafka-topics.sh kafka-topics kafka-broker-api-versions.sh kafka-cluster.sh',
    port: 9092,
    asks: /--list|cluster-id|^--bootstrap-server[ =]\S+$/,
    ready: '',
    failure: 'Connection to node -1 (PLACE) could not be established. Broker may not be available.',
    code: 1,
  },
];

interface CheckState {
  place: string;
  output: string;
  isReadinessCheck: boolean;
}

export const readinessChecks: readonly Client<CheckState>[] = CHECKS.flatMap((check) =>
  check.names.split(' ').map((name) => clientOf(name, check)),
);

function clientOf(name: string, check: Check): Client<CheckState> {
  return {
    name,
    start(io, args) {
      const line = args.join(' ');
      const [, host = '127.0.0.1', ownPort] = HOST.exec(line) ?? [];
      const port = Number(ownPort ?? /--port[ =](\d+)/.exec(line)?.[1] ?? check.port);
      io.connect('check', tcpCall(host, port, textCall(''), 30_000));
      const question = `${line} ${io.stdin}`.trim();
      const output = /\.ok\b|--eval 1$/.test(question) ? '1' : check.ready;
      return { place: `${host}:${port}`, output, isReadinessCheck: check.asks.test(question) };
    },
    answered(io, { place, output, isReadinessCheck }, _token, result) {
      if (!result.ok) return void exitWithError(io, check.failure.replace('PLACE', place), check.code);
      if (!isReadinessCheck)
        io.write('stderr', `swarmscope: ${name} reached ${place}, but its commands are not simulated.\n`);
      else if (output !== '') io.write('stdout', `${output}\n`);
      io.exit(0);
    },
  };
}

/** `--host db`, `--bootstrap-server kafka:9092`, `mongodb://user:secret@db:27017`, or `db:27017/test` at the start. */
const HOST = /(?:--(?:host|bootstrap-server)[ =]|mongodb:\/\/(?:\S*@)?|^(?=\w[\w.-]*[:/]))([\w.-]+)(?::(\d+))?/;
