/** Writes a teacher's action as a lesson's move. */

import { quoteForReading, quoteForTrace } from '../../lib/text/quoting.ts';
import { destinationOf, isPreflight } from '../../protocol/browser-request.ts';
import type { Micros } from '../../protocol/events.ts';
import { writeFault } from '../../protocol/fault-syntax.ts';
import type { Fault } from '../../protocol/faults.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { Printed } from '../../protocol/lecture-note.ts';
import type { CallRequest } from '../../protocol/network-call.ts';
import type { UserAction } from '../../protocol/undo.ts';
import { isChange } from '../../sandbox/history/action-log.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { INTERRUPTED } from '../../shell/os/exit-status.ts';
import { parentOf } from '../../shell/os/paths.ts';
import { HOME } from '../../shell/shell.ts';
import { requestCommand } from '../../stacks/recreate/request-command.ts';
import { toLessonFault } from '../format/fault-text.ts';
import { isMove, MAX_CLIENT_RATE, tokenMark } from '../format/move.ts';
import type { LectureAction, TypedLine } from './lecture-actions.ts';
import { IS_COMPOUND, withTimeLimit } from './time-limit.ts';
import { withKeys } from './typed-keys.ts';

export interface Written {
  /** Null if there is nothing to do, or no lesson can do it. */
  move: string | null;
  /** When the move is over. */
  until: Micros;
  /** The page that the Browser has opened. */
  url?: string;
  /** The name of an action that no lesson can have. */
  unwritable?: string;
  /** The kind of output that the move must have too. */
  printed?: Printed | undefined;
}

const SECOND: Micros = 1_000_000;
/** A command that only watches, such as `docker service logs -f`, is shown for this long at most. */
const WATCHING_SECONDS = 10;
/** These wait for the service to converge, unless they are detached. */
const CONVERGING = /^docker service (create|update|scale|rollback)(?= )/;

/** `world` is the class's cluster just before the action, and `nextAt` the time of the next. `earlier` and `later` are the other actions. */
export function writeAction(
  action: LectureAction,
  world: World,
  nextAt: Micros,
  earlier: readonly LectureAction[],
  later: readonly LectureAction[],
): Written {
  const { at } = action;
  switch (action.is) {
    case 'line':
      return writeLine(action, world, nextAt, earlier, later);
    case 'saved':
      return { move: `${action.host}: ${saveCommand(action.path, action.text)}`, until: at };
    case 'undone':
      return { move: undoneMove(action.action, world), until: at };
    case 'input':
      return { move: null, until: at, ...writeInput(action.input, world) };
  }
}

function writeLine(
  line: TypedLine & { at: Micros },
  world: World,
  nextAt: Micros,
  earlier: readonly LectureAction[],
  later: readonly LectureAction[],
): Written {
  const { host, at, end } = line;
  // A button creates a machine at once, whereas the command that it shows takes time that the class did not leave.
  const created = line.inputs.find((one) => one.kind === 'fault' && one.fault.kind === 'machine-create');
  if (created && end?.at === at) return { move: null, until: at, ...writeInput(created, world) };
  const command = withKeys(withTokenPlaceholders(line.command, host, world), end?.stdin ?? '');
  // A command that switches off its own host ends as if it had been interrupted.
  const isLastWord = line.inputs.some(
    (one) => one.kind === 'fault' && one.fault.kind === 'power-off' && one.fault.machine === host,
  );
  // In a container's terminal, Ctrl-C is a key, and the program chooses its own status.
  const isCut = !end || (end.exit === INTERRUPTED && !isLastWord) || end.stdin.endsWith('\x03');
  // A button's command ran beside this one, but in the lesson it would have to wait for the host's shell.
  const blocksShell = later.some((one) => 'host' in one && one.host === host && one.at < (end?.at ?? at));
  if ((isCut || blocksShell) && CONVERGING.test(command) && !IS_COMPOUND.test(command))
    return { move: `${host}: ${command.replace(CONVERGING, '$& -d')}`, until: at };
  // Prompts are printed only at a terminal.
  const printed = end?.stdin || isLastWord ? undefined : end?.printed;
  if (!isCut) return { move: `${host}: ${command}`, until: end.at, printed };
  const ran = Math.max(1, Math.round((Math.min(end?.at ?? nextAt, nextAt) - at) / SECOND));
  const seconds = line.inputs.some(isChange) ? ran : Math.min(ran, WATCHING_SECONDS);
  const before = earlier.flatMap((one) => (one.is === 'line' && one.host === host ? one.command : []));
  const until = at + seconds * SECOND;
  // Its output may have come after its new time limit.
  const isShortened = !end || until + SECOND <= end.at;
  return { move: `${host}: ${withTimeLimit(command, seconds, before)}`, until, ...(!isShortened && { printed }) };
}

function withTokenPlaceholders(command: string, host: string, world: World): string {
  if (!command.includes('SWMTKN-')) return command;
  const tokens = world.directory(host).filter(({ kind }) => kind === 'token');
  return tokens.reduce((text, { id, name }) => text.replaceAll(id, tokenMark(name)), command);
}

function saveCommand(path: string, text: string): string {
  const word = (full: string): string =>
    full.startsWith(`${HOME}/`) ? `~/${quoteForTrace(full.slice(HOME.length + 1))}` : quoteForTrace(full);
  const folder = parentOf(path) === HOME ? '' : `mkdir -p ${word(parentOf(path))} && `;
  // A here-document always ends in a line break, and Markdown keeps no control characters.
  if (!text.endsWith('\n') || /[^\P{Cc}\n\t]/u.test(text))
    return `${folder}printf %s ${quoteForReading(text)} > ${word(path)}`;
  let mark = 'EOF';
  while (text.split('\n').includes(mark)) mark += '_';
  return `${folder}cat > ${word(path)} <<'${mark}'\n${text}${mark}`;
}

function faultMove(fault: Fault, world: World): string | null {
  const text = writeFault(toLessonFault(fault, world.snapshot()));
  return text !== null && isMove(`!${text}`) ? `!${text}` : null;
}

function clientsMove(perSecond: number, visitors: boolean | undefined, world: World): string {
  const areVisitors = visitors ?? Boolean(world.snapshot().visitors);
  return `${areVisitors ? 'visitors' : 'clients'} ${Math.min(MAX_CLIENT_RATE, Math.round(perSecond))}`;
}

function undoneMove(action: UserAction, world: World): string | null {
  if (action.kind === 'command') return `${action.host}: ${withTokenPlaceholders(action.command, action.host, world)}`;
  if (action.kind === 'fault') return faultMove(action.fault, world);
  return action.kind === 'clients' ? clientsMove(action.perSecond, action.visitors, world) : null;
}

/** Such requests prepare or follow another, which stands for the command. */
const CONTINUES = /^\/(v[\d.]+\/)?(images\/create|exec\/|containers\/[^/]+\/(start|attach|wait|resize|exec))/;

function writeInput(input: RecordedInput, world: World): Partial<Written> {
  switch (input.kind) {
    case 'fault': {
      const move = faultMove(input.fault, world);
      return move ? { move } : { unwritable: input.fault.kind };
    }
    case 'load-start': {
      const { ambient, perSecond, visitors } = input.order;
      return ambient ? { move: clientsMove(perSecond, visitors, world) } : { unwritable: 'load generator' };
    }
    case 'load-stop':
      return world.snapshot().network?.loads.find(({ id }) => id === input.id)?.ambient ? { move: 'clients 0' } : {};
    case 'connect':
      return input.call.kind === 'connect' ? writeVisit(input.call.target, input.call.request, world) : {};
    case 'request': {
      const { host, request } = input;
      const command = requestCommand(request, {
        directory: world.directory(host),
        specAt: (path) => fieldsOf(world.peek(host, { method: 'GET', path })?.response?.body).Spec ?? null,
      });
      if (command !== null) return { move: `${host}: ${withTokenPlaceholders(command, host, world)}` };
      return CONTINUES.test(request.path) ? {} : { unwritable: `${request.method} ${request.path}` };
    }
    default:
      return {};
  }
}

/** curl's own type for a body. */
const FORM_TYPE = 'application/x-www-form-urlencoded';

/** A request from outside is the Browser's, or that of a view's button. A lesson can post a form only with `curl`. */
function writeVisit(
  { host, port }: { host: string; port: number },
  request: CallRequest,
  world: World,
): Partial<Written> {
  if (request.protocol !== 'http' || isPreflight(request)) return {};
  const { method, path, headers, body } = request;
  const url = `http://${host}${port === 80 ? '' : `:${port}`}${path}`;
  const isPage = (destinationOf(request) ?? 'document') === 'document' && headers.Accept?.startsWith('text/html');
  if (method === 'GET') {
    if (isPage) return { url };
    // The page fetches its files and data again when the lesson opens it.
    if (destinationOf(request) !== null) return {};
    return headers.Accept === '*/*' && isMove(`request ${host}:${port}`) ? { move: `request ${host}:${port}` } : {};
  }
  const from = world.snapshot().machines.find(({ power, cable }) => power && cable)?.name ?? host;
  const verb = method === 'POST' ? '' : ` -X ${quoteForTrace(method)}`;
  const type = headers['Content-Type'] ?? FORM_TYPE;
  const typeFlag = type === FORM_TYPE ? '' : ` -H ${quoteForTrace(`Content-Type: ${type}`)}`;
  const move = `${from}: curl -s -o /dev/null${verb}${typeFlag} -d ${quoteForTrace(body)} ${quoteForTrace(url)}`;
  return { move, ...(isPage && { url }) };
}
