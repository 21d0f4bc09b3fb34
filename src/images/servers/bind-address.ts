/** Opens a server's port on the address that its settings name. */
import type { ProgramContext } from '../../engine/runtime/program.ts';

/** Redis marks an optional address with a minus sign. */
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[?-?::1\]?)(:\d+)?$/i;

/** Returns true if the list, divided by commas or blanks, has only loopback addresses. Each may have a port. */
export function isLoopbackOnly({ earlier }: Pick<ProgramContext, 'earlier'>, addresses = ''): boolean {
  const list = addresses.match(/[^\s,'"]+/g) ?? [];
  return list.length > 0 && list.every((address) => LOOPBACK.test(address)) && !earlier.includes('standInCode');
}

/** Simplified: any address other than the loopback stands for all. */
export function listenAt(context: ProgramContext, port: number, addresses: string | undefined): void {
  context.sockets.listen(port, 'tcp', isLoopbackOnly(context, addresses));
}

const BIND_OPTION = /^(--?(bind|listen)([-_](ip|addr|address))?|--ip|runserver)$/;
/** To other programs, these options may name a server to call. */
const OWN_HOST_OPTION = /^(--host|--hostname|--binding|-[abhHS])$/;
const WEB_SERVERS =
  /(^|\/)(flask|uvicorn|gunicorn|hypercorn|fastapi|daphne|php|rails|puma|vite|next|ng|http-server|npm|yarn)$/;

/** Returns the addresses to which a command line binds this port, as in `gunicorn -b 127.0.0.1:8000`. */
export function addressesInArguments(argv: readonly string[], port: number): string {
  const words = argv.flatMap((word) => /^(-[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word);
  const isWebServer = words.some((word) => WEB_SERVERS.test(word));
  const isOption = (word = ''): boolean => BIND_OPTION.test(word) || (isWebServer && OWN_HOST_OPTION.test(word));
  const isForPort = (address: string): boolean => Number(/(?<!:):(\d+)$/.exec(address)?.[1] ?? port) === port;
  return words.filter((word, at) => isOption(words[at - 1]) && isForPort(word)).join();
}
