/** Compares a refused login with what the server wanted, and finds where each value came from. It changes nothing. */
import type { LoginMismatch } from '../../protocol/mismatch.ts';
import type { Container, ContainerConfig } from './container.ts';
import type { LoginRefusal } from './sockets.ts';

/** A client on a host has no container. */
export interface LoginSide {
  owner: string;
  machine: string;
  container: Container | undefined;
}

/** Only such variables are named. Naming any other with the password's value would give the password away. */
const VARIABLES: Record<LoginMismatch['part'], RegExp> = {
  password: /PASS|PWD|_PW|SECRET|AUTH/i,
  user: /USER/i,
  database: /DATABASE$|DB_?NAME$|(^|_)DB$/i,
};
const SECRETS = '/run/secrets/';

/** Returns true if a value is the path or the name of a secret, where its content was meant. */
export const namesSecret = ({ files = [] }: ContainerConfig, value: string): boolean =>
  value.startsWith(SECRETS) || files.some(({ path }) => path === value || path === SECRETS + value);

export function compareLogin(refusal: LoginRefusal, client: LoginSide, server: LoginSide): LoginMismatch {
  const { part, setting } = refusal;
  const given = givenOf(refusal, client.container?.config);
  const place = client.container && placeOf(given ?? '', part, client.container.config);
  const isFromFile = server.container?.config.env.some((entry) => entry.startsWith(`${setting}_FILE=`));
  return {
    of: 'login',
    part,
    given: { owner: client.owner, ...(place && { place }) },
    wanted: { owner: server.owner, ...(setting && { place: isFromFile ? `${setting}_FILE` : setting }) },
    difference: differenceOf(refusal, given, place, client, server),
  };
}

/** Finds a hashed password among the client's variables and secrets, and the near misses of the right one. */
function givenOf({ given, stored = '' }: LoginRefusal, config: ContainerConfig | undefined): string | undefined {
  if (typeof given === 'string') return given;
  const values = (config?.env ?? []).map((entry) => entry.slice(entry.indexOf('=') + 1));
  return [
    ...values,
    ...values.flatMap((value) => /:\/\/[^:/]*:(.*)@/.exec(value)?.[1] ?? []),
    ...(config?.files ?? []).flatMap(({ path, text }) => [path, path.replace(SECRETS, ''), text, text.trim()]),
    ...[`${stored}\n`, `${stored}\r\n`, `"${stored}"`, `'${stored}'`, stored.trimEnd(), stored.slice(1, -1)],
  ].find(given);
}

/** Returns the variable or the mounted file that has this value. A URL may have it as a part. */
function placeOf(value: string, part: LoginMismatch['part'], { env, files = [] }: ContainerConfig): string | undefined {
  if (value === '') return undefined;
  const variables = env.map((entry) => /^([^=]*)=?(.*)$/s.exec(entry)!.slice(1) as [string, string]);
  const inUrl = { password: `:${value}@`, user: `//${value}:`, database: `/${value}` }[part];
  const [variable] =
    variables.find(([name, text]) => text === value && VARIABLES[part].test(name)) ??
    variables.find(([, text]) => text.includes('://') && text.includes(inUrl)) ??
    [];
  return variable ?? files.find(({ text }) => text.trim() === value.trim())?.path;
}

function differenceOf(
  { stored, setting, keptIn }: LoginRefusal,
  given: string | undefined,
  place: string | undefined,
  client: LoginSide,
  server: LoginSide,
): LoginMismatch['difference'] {
  const path = (side: 'given' | 'wanted', { container }: LoginSide, value = '', variable = '') =>
    container && namesSecret(container.config, value)
      ? ({ is: 'path', side, readsFile: container.fileVariables?.includes(variable) ?? false } as const)
      : undefined;
  const volume = server.container?.config.mounts.find(({ target }) => keptIn?.startsWith(target))?.source;
  return (
    (given === '' ? { is: 'missing' } : undefined) ??
    path('given', client, given, place) ??
    (volume ? { is: 'kept', volume, node: server.machine } : undefined) ??
    path('wanted', server, stored, setting) ??
    surplusOf('given', given, stored) ??
    surplusOf('wanted', stored, given) ?? { is: 'other' }
  );
}

/** Says what one side's value has around the other's. */
function surplusOf(side: 'given' | 'wanted', value = '', other = ''): LoginMismatch['difference'] | undefined {
  if (other === '') return undefined;
  if (value.replace(/[\r\n]+$/, '') === other) return { is: 'line-break', side };
  return value === `"${other}"` || value === `'${other}'` ? { is: 'quotes', side } : undefined;
}
