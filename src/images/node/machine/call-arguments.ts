/** The user's code runs beside the guest and can change what that sends, so the host trusts no argument. */
import * as v from 'valibot';
import type { HostCalls } from '../bridge.ts';

const text = v.string();
const flag = v.boolean();
const whole = v.pipe(v.number(), v.safeInteger());
const upTo = (most: number) => v.pipe(v.number(), v.minValue(0), v.maxValue(most));
const port = v.pipe(upTo(65_535), v.integer());
const delay = upTo(Number.MAX_SAFE_INTEGER / 1e4);
const bytes = v.pipe(text, v.regex(/^[^\u0100-\uffff]*$/));
const content = { headers: v.record(text, text), body: text };
const mark = v.optional(v.literal(true));
const message = v.object({
  protocol: v.picklist(['http', 'text']),
  method: text,
  path: text,
  host: text,
  ...content,
  keepAlive: mark,
  connectOnly: mark,
});
const settings = v.object({ hold: v.optional(flag), timeoutMs: v.optional(delay), tls: v.optional(flag) });
const probing = v.optional(v.pipe(v.number(), v.maxValue(2 ** 31)));
const probes = v.object({ idle: probing, interval: probing, count: probing });
const place = { file: text, line: whole, digest: whole };
const line = v.exactOptional(v.object(place));
const threw = v.exactOptional(v.object({ ...place, error: text }));
const none = v.tuple([]);

const ARGUMENTS: { [Name in keyof HostCalls]: v.GenericSchema<unknown, Parameters<HostCalls[Name]>> } = {
  write: v.tuple([v.picklist(['stdout', 'stderr']), text]),
  exit: v.tuple([whole]),
  gap: v.tuple([text]),
  listens: v.tuple([v.pipe(text, v.regex(/^(SIG[A-Z\d]{2,6}|stdin)$/)), flag]),
  wakeIn: v.tuple([v.number()]),
  now: none,
  randomBytes: v.tuple([upTo(2 ** 24)]),
  memory: none,
  cpuTime: none,
  system: none,
  interfaces: none,
  readFile: v.tuple([text]),
  writeFile: v.tuple([text, text, flag]),
  stat: v.tuple([text]),
  list: v.tuple([text]),
  makeFolder: v.tuple([text, flag]),
  remove: v.tuple([text, flag]),
  installed: v.tuple([text, text]),
  packageFolder: v.tuple([text, text]),
  listen: v.tuple([port, v.pipe(text, v.maxLength(64))]),
  reportListener: v.tuple([port, v.object(place)]),
  unlisten: v.tuple([port]),
  readBytes: v.tuple([port]),
  respond: v.tuple([whole, v.object({ status: upTo(999), ...content })]),
  writeBack: v.tuple([whole, bytes]),
  reportFile: v.tuple([whole]),
  reportLines: v.tuple([whole, v.object({ waits: line, last: line, threw, answered: line })]),
  reportCaller: v.tuple([whole, v.nullable(v.object(place))]),
  hangUp: v.tuple([whole]),
  connect: v.tuple([whole, text, port, message, settings]),
  send: v.tuple([whole, message]),
  writeOut: v.tuple([whole, bytes]),
  awaitDrain: v.tuple([whole]),
  end: v.tuple([whole]),
  keepAlive: v.tuple([whole, v.picklist(['client', 'server']), v.nullable(probes)]),
  close: v.tuple([whole]),
  lookUp: v.tuple([whole, text]),
};

export function checkedArguments(name: string, args: unknown): unknown[] {
  if (!Object.hasOwn(ARGUMENTS, name)) throw new Error(`there is no call ${name}`);
  const result = v.safeParse(ARGUMENTS[name as keyof HostCalls], args);
  if (!result.success)
    throw new Error(`${name}, argument ${v.getDotPath(result.issues[0])}: ${result.issues[0].message}`);
  return result.output;
}
