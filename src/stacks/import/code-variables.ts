/** Chooses the variables of a `.env` file that an image's code needs, as with `dotenv`. It keeps no further credential. */
import { parseDotEnv } from '../../cli/compose/project/dot-env.ts';
import { holdsCredential } from '../../lib/credential-names.ts';
import { PASSWORD } from './guess-by-name.ts';

export interface CodeVariables {
  values: Map<string, string>;
  /** The names whose credential has got a placeholder. */
  replaced: string[];
}

const URL_PASSWORD = /(?<=:\/\/[^\s:/@]*:)[^\s/@]+(?=@)/;

/** A credential stays only if it is among the `stackValues`, such as the password of the stack's own database. */
export function variablesForCode(
  text: string,
  sources: readonly string[],
  stackValues: ReadonlySet<string>,
): CodeVariables {
  const parsed = parseDotEnv(
    text,
    () => undefined,
    () => {},
  );
  const words = new Set(sources.flatMap((source) => source.match(/\w+/g) ?? []));
  const result: CodeVariables = { values: new Map(), replaced: [] };
  // The import lists a file that cannot be parsed as left out.
  for (const [name, value] of parsed.ok ? parsed.value : []) {
    if (!words.has(name)) continue;
    const credential = URL_PASSWORD.exec(value)?.[0] ?? value;
    const isPrivate = holdsCredential('', `${name}=${value}`) && !stackValues.has(credential);
    if (isPrivate) result.replaced.push(name);
    const placeholder = credential === value ? PASSWORD : value.replace(URL_PASSWORD, PASSWORD);
    result.values.set(name, isPrivate ? placeholder : value);
  }
  return result;
}
