/** Redis's commands with which a client logs in and introduces itself. */
import type { LoginRefusal } from '../../engine/runtime/sockets.ts';
import { imageVersion } from '../servers/http-server.ts';
import { clientOf, type RedisState } from './clients.ts';
import { type Call, type Commands, integerOf, lacking, refuse, wrongCount } from './keyspace.ts';
import { OK, type Reply } from './resp.ts';
import { NEWEST } from './settings.ts';

type Caller = Omit<Call<RedisState>, 'name'>;

const wrongPassword = ({ settings }: RedisState, given = ''): LoginRefusal => ({
  part: 'password',
  given,
  stored: settings.requirepass,
  setting: 'requirepass',
});

function refuseLogin(call: Caller, refusal: LoginRefusal): never {
  call.context.sockets.reportLogin?.(call.connection, refusal);
  clientOf(call).isRefused = true;
  return refuse('WRONGPASS invalid username-password pair or user is disabled.');
}

export function requireLogin({ context, state, connection }: Caller, message = 'Authentication required.'): void {
  const client = state.clients.get(connection);
  if (!state.settings.requirepass || client?.isLoggedIn) return;
  if (!client?.isRefused) context.sockets.reportLogin?.(connection, wrongPassword(state));
  refuse(`NOAUTH ${message}`);
}

function logIn(call: Call<RedisState>, ...words: string[]): Reply {
  const { requirepass } = call.state.settings;
  const [password, user = 'default'] = words.toReversed();
  // `redis-cli` goes on after this error.
  if (!requirepass && words.length === 1 && clientOf(call).stream)
    refuse(
      'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
    );
  if (user !== 'default') refuseLogin(call, { part: 'user', given: user });
  if (requirepass && password !== requirepass) refuseLogin(call, wrongPassword(call.state, password));
  call.context.sockets.reportLogin?.(call.connection, null);
  clientOf(call).isLoggedIn = true;
  return OK;
}

function hello(call: Call<RedisState>, ...words: string[]): Reply {
  const version = imageVersion(call.context, NEWEST);
  if (Number.parseInt(version, 10) < 6) refuse('ERR unknown command `HELLO`, with args beginning with: ');
  const client = clientOf(call);
  const stream = client.stream ?? lacking('in redis-cli');
  const protocol = integerOf(
    words.shift() ?? String(stream.protocol),
    'ERR Protocol version is not an integer or out of range',
  );
  if (protocol !== 2 && protocol !== 3) refuse('NOPROTO unsupported protocol version');
  for (let option = words.shift(); option !== undefined; option = words.shift())
    if (/^auth$/i.test(option) && words.length >= 2) logIn(call, ...words.splice(0, 2));
    else if (/^setname$/i.test(option) && words.length >= 1) client.name = words.shift()!;
    else refuse(`ERR Syntax error in HELLO option '${option}'`);
  requireLogin(
    call,
    'HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time',
  );
  stream.protocol = protocol;
  const server = { server: 'redis', version, proto: protocol, id: call.connection };
  return { kind: 'map', items: Object.entries<Reply>({ ...server, mode: 'standalone', role: 'master', modules: [] }) };
}

function describeClient(call: Call<RedisState>, word: string, ...args: string[]): Reply {
  const verb = word.toUpperCase();
  // The clients ask for this part of Redis Enterprise, and go on without it.
  if (verb === 'MAINT_NOTIFICATIONS') refuse(`ERR unknown subcommand '${word}'. Try CLIENT HELP.`);
  if (verb === 'ID') return call.connection;
  if (verb === 'GETNAME') return clientOf(call).name || null;
  if (verb === 'SETNAME') clientOf(call).name = args[0] ?? wrongCount('client|setname');
  else if (verb !== 'SETINFO') lacking(verb);
  return OK;
}

export const HANDSHAKE_COMMANDS: Commands<RedisState> = {
  AUTH: [-1, 'reads', logIn],
  HELLO: ['any', 'reads', hello],
  CLIENT: [-1, 'reads', describeClient],
};
