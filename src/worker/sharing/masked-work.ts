/** Finds the private values of saved work, and lists them for the user to choose from. */
import { sha256 } from '../../lib/sha256.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { SharedItem } from '../../protocol/import.ts';
import { isWrite } from '../../sandbox/saved/outcome.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { DOT_ENV_EXAMPLES } from '../../stacks/import/supply-variables.ts';
import { type Options, PrivateValues } from '../../stacks/masking/private-values.ts';
import type { SavedWork } from './unused-files.ts';

type Work = SavedWork & Pick<SavedSession, 'outcome'>;

/** The hosts of a scenario are in this network or have a name, unless they copy real ones. */
const SIMULATED_ADDRESS = /^(192\.168\.99\.|127\.|[a-z][\w-]*(:|$))/i;

/** `published` is the lesson, sheet or stack that someone else wrote. */
export function optionsFor(work: Work, published: unknown): Options {
  return { published, madeUp: [...madeUpByImport(work), ...tokensIn(work)].map((text) => text.trim()) };
}

export const valuesOf = (work: Work, published: unknown): PrivateValues =>
  new PrivateValues(work, optionsFor(work, published));

/** The import also takes values from the user's `.env.example`, and those are not made up. */
function madeUpByImport({ start: { imported, files = {} } }: Work): string[] {
  const examples = Object.entries(files).flatMap(([path, text]) =>
    DOT_ENV_EXAMPLES.includes(nameOf(`/${path}`)) || /\.(example|sample|dist|template)$/.test(path) ? text : [],
  );
  const assumed = imported?.assumptions.filter(({ id }) => imported.request.choices?.[id] === undefined) ?? [];
  return assumed.flatMap(({ kind, value }) =>
    ['variable', 'external', 'file', 'override'].includes(kind) && !examples.some((text) => text.includes(value.trim()))
      ? value
      : [],
  );
}

/** The join tokens and unlock keys of the simulated swarm. One that it has refused may be a real swarm's. */
function tokensIn(work: Work): string[] {
  return [work, ...(work.branches ?? [])].flatMap(({ inputs, outcome }) =>
    inputs.filter(isWrite).flatMap(({ id, request }) => {
      const { JoinToken, UnlockKey, RemoteAddrs = [] } = fieldsOf(request.body);
      const token = JoinToken ?? UnlockKey;
      const isHere = [RemoteAddrs].flat().every((address) => SIMULATED_ADDRESS.test(String(address)));
      return typeof token === 'string' && isHere && !outcome?.rejected.includes(id) ? token : [];
    }),
  );
}

/** It changes with the value, so a choice holds only for what the user has seen. */
export const idOf = (value: string): string => sha256(value).slice(0, 12);

/** Returns the values that the user lets leave, out of those that are `listed`. */
export function includedBy(
  choice: false | 'needed' | readonly string[],
  listed: readonly string[],
  needed: readonly string[],
): Set<string> {
  if (choice === false) return new Set();
  return new Set(choice === 'needed' ? needed : listed.filter((value) => choice.includes(idOf(value))));
}

/** The needed values come first, then the files, then the others. */
export function itemsOf(
  values: PrivateValues,
  listed: readonly string[],
  needed: readonly string[],
  included: ReadonlySet<string>,
): SharedItem[] {
  const items = listed.map(
    (text): SharedItem => ({
      ...values.found.get(text)!.holder,
      is: included.has(text) ? 'kept' : 'replaced',
      id: idOf(text),
      text,
      isNeeded: needed.includes(text),
    }),
  );
  const rank = ({ isNeeded, kind }: SharedItem): number => (isNeeded ? 0 : kind === 'file' ? 1 : 2);
  return items.toSorted((one, other) => rank(one) - rank(other));
}
