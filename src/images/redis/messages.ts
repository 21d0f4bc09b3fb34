/** Redis's commands to publish and subscribe. */
import { clientOf, protocolOf, type RedisState, writeReplies } from './clients.ts';
import { type Call, type Commands, lacking, matching } from './keyspace.ts';
import { encoded, type Reply } from './resp.ts';

function subscribe(call: Call<RedisState>, ...given: string[]): Reply {
  if (!call.isHeld) lacking('in redis-cli');
  const client = clientOf(call);
  const mark = call.name[0] === 'P' ? '*' : '=';
  const current = (client.subscriptions ??= []).filter((one) => one[0] === mark).map((one) => one.slice(1));
  const names = given.length > 0 ? given : current.length > 0 ? current : [null];
  const items = names.map((name): Reply => {
    const others = client.subscriptions!.filter((one) => name === null || one !== mark + name);
    client.subscriptions = call.name.includes('UN') ? others : [...others, mark + name];
    return { kind: 'push', items: [call.name.toLowerCase(), name, client.subscriptions.length] };
  });
  return { kind: 'several', items };
}

function publish({ context, state }: Call<RedisState>, channel: string, message: string): number {
  let count = 0;
  for (const [connection, client] of state.clients)
    for (const one of client.subscriptions ?? []) {
      const name = one.slice(1);
      if (one[0] === '=' ? name !== channel : matching([channel], name).length === 0) continue;
      const items = [...(one[0] === '=' ? ['message'] : ['pmessage', name]), channel, message];
      const text = encoded({ kind: 'push', items }, protocolOf(client));
      if (!client.stream) context.sockets.push(connection, text);
      else if (client.stream.output === null) writeReplies(context, connection, text);
      else client.stream.output += text;
      count++;
    }
  return count;
}

export const MESSAGE_COMMANDS: Commands<RedisState> = {
  'SUBSCRIBE PSUBSCRIBE': [-1, 'reads', subscribe],
  'UNSUBSCRIBE PUNSUBSCRIBE': ['any', 'reads', subscribe],
  PUBLISH: [2, 'reads', publish],
};
