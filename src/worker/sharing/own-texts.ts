/** Lists the user's own text in saved work, for them to choose from. `stacks/masking` decides what that is. */
import { sha256 } from '../../lib/sha256.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { KeptValues, SharedItem } from '../../protocol/own-text.ts';
import type { Holder } from '../../protocol/text-kinds.ts';
import { isWrite } from '../../sandbox/saved/outcome.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { DOT_ENV_EXAMPLES } from '../../stacks/import/supply-variables.ts';
import { Placeholders } from '../../stacks/masking/masks.ts';
import { type Options, PrivateValues, type Row, type StandIn } from '../../stacks/masking/private-values.ts';
import { type SavedWork, suggester } from './first-ticks.ts';
import { packagesRow } from './packages-row.ts';
import { simulatedLoginsIn } from './simulated-logins.ts';

/** The hosts of a scenario are in this network or have a name, unless they copy real ones. */
const SIMULATED_ADDRESS = /^(192\.168\.99\.|127\.|[a-z][\w-]*(:|$))/i;

interface Reading extends Pick<Options, 'published' | 'names' | 'builtIn'> {
  /** Further JSON that leaves with the work. */
  beside?: unknown;
  placeholders?: Placeholders;
}

export class OwnTexts {
  readonly values: PrivateValues;
  readonly standIn: StandIn;
  readonly #rows: readonly (readonly [Omit<SharedItem, 'is'>, Row])[];
  readonly #packagesId: string | undefined;

  constructor(work: SavedWork, { beside, placeholders = new Placeholders(), ...options }: Reading = {}) {
    this.values = new PrivateValues([work, beside], { ...options, madeUp: madeUpIn(work) });
    this.standIn = placeholders.for(this.values);
    const suggest = suggester(work, beside, this.values);
    const rows = this.values.rows.map((row): [Omit<SharedItem, 'is'>, Row] => {
      const { kind, name, text } = row;
      const item = { kind, name, text, ...suggest(row) };
      // A tick on a file does not pass to its earlier version, which may hold what the user has since removed.
      return [{ ...item, id: sha256(`${kind} ${item.isEarlier} ${text}`).slice(0, 12) }, row];
    });
    const { dependencies } = work.start.provisions ?? {};
    const packages = dependencies && packagesRow(dependencies);
    this.#packagesId = packages?.id;
    this.#rows = packages ? [...rows, [packages, { ...packages, values: [] }]] : rows;
    // Numbers the placeholders in the order of the list.
    for (const [, { values }] of this.#rows) for (const value of values) this.standIn(value, value);
  }

  /** Returns the values that leave. */
  included(choice: KeptValues = false): Set<string> {
    const ids = new Set(typeof choice === 'boolean' ? [] : choice);
    return new Set(this.#rows.flatMap(([{ id }, { values }]) => (choice === true || ids.has(id) ? values : [])));
  }

  /** Without a choice, the texts that begin ticked count as kept. */
  items(choice?: KeptValues): SharedItem[] {
    const ids = choice ?? this.#rows.flatMap(([{ id, beginsTicked }]) => (beginsTicked ? id : []));
    const isKept = (id: string): boolean => ids === true || (ids !== false && ids.includes(id));
    const rewrite = this.values.rewriter(this.standIn, this.included(ids));
    return this.#rows.map(([item, { kind, text }]) => {
      if (!isKept(item.id)) return { ...item, is: 'replaced' };
      if (kind === 'packages') return { ...item, is: 'kept' };
      const masked = rewrite(text, { kind: kind === 'line' ? 'line' : 'chosen' });
      const isDropped = kind === 'line' && masked === this.standIn(text, text);
      return { ...item, is: 'kept', ...(masked !== text && { masked: isDropped ? '' : masked }) };
    });
  }

  /** Returns the items that have one of these values. */
  itemsWith(values: ReadonlySet<string>, choice: KeptValues): SharedItem[] {
    return this.items(choice).filter((_, index) => this.#rows[index]![1].values.some((value) => values.has(value)));
  }

  mask<Value>(value: Value, choice?: KeptValues): Value {
    const keepsPackages = typeof choice === 'object' ? choice.includes(this.#packagesId ?? '') : choice;
    return this.values.mask(value, this.standIn, this.included(choice), keepsPackages);
  }

  /** Tells the recipient what stays here. A name is given only if it is a file's, or leaves anyway. */
  omitted(choice: KeptValues = false): Holder[] {
    const holders = this.items(choice).flatMap(({ kind, name, is, isEarlier }): Holder[] => {
      if (is === 'kept' || kind === 'refusal') return [];
      const isNamed = kind === 'file' || this.values.isKnown(name);
      return [{ kind, name: isNamed ? name + (isEarlier ? '~' : '') : '' }];
    });
    return [...new Map(holders.map((holder) => [`${holder.kind} ${holder.name}`, holder])).values()];
  }
}

export const madeUpIn = (work: SavedWork): string[] =>
  [...madeUpByImport(work), ...tokensIn(work), ...simulatedLoginsIn(work)].map((text) => text.trim());

/** The import also takes values from the user's `.env.example`, and those are not made up. */
function madeUpByImport({ start: { imported, files = {} } }: SavedWork): string[] {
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
function tokensIn(work: SavedWork): string[] {
  return [work, ...(work.branches ?? [])].flatMap(({ inputs, outcome }) =>
    inputs.filter(isWrite).flatMap(({ id, request }) => {
      const { JoinToken, UnlockKey, RemoteAddrs = [] } = fieldsOf(request.body);
      const token = JoinToken ?? UnlockKey;
      const isHere = [RemoteAddrs].flat().every((address) => SIMULATED_ADDRESS.test(String(address)));
      return typeof token === 'string' && isHere && !outcome?.rejected.includes(id) ? token : [];
    }),
  );
}
