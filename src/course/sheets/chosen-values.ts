/** Applies the user's replacements for names in a lab sheet that the swarm does not have, such as a missing service. */
import { type Lack, NAME_KINDS } from '../../protocol/sheet-trial.ts';
import { isLaptop } from '../../protocol/start.ts';
import { candidatesOf, objectKindAfter } from './object-values.ts';
import { BEFORE_TARGET, IN_CONTAINER, type Replacement, type WordInContext } from './swarm-values.ts';
import { taskAddresses } from './task-addresses.ts';

type NameKind = (typeof NAME_KINDS)[number];

/** Returns the key under which the replacement for a missing name (a `Lack`) is saved, such as `service web`. */
export const choiceKey = ({ kind, name }: Lack): string => `${kind} ${name}`;

/** Returns null unless the user has chosen a value for this word, and it stands where such a name does. */
export function chosenValue(word: WordInContext): Replacement | null {
  const name = word.written.replace(/[${}]/g, '');
  const kind = NAME_KINDS.find(
    (one) => Object.hasOwn(word.values, choiceKey({ kind: one, name })) && expectsKind(one, word),
  );
  // `value` is only the default, so it is null. `fillIn` reads the user's choice from `values`, under `key`.
  return kind ? { key: choiceKey({ kind, name }), value: null, choices: choicesFor(kind, word) } : null;
}

/** Returns the keys of the replacements that are obsolete, because the swarm now has an object of the original name. */
export function obsoleteChoices(
  values: WordInContext['values'],
  { machines, services, networks = [] }: WordInContext['snapshot'],
): string[] {
  return [
    ...machines.map(({ name }) => choiceKey({ kind: 'node', name })),
    ...networks.map(({ name }) => choiceKey({ kind: 'network', name })),
    ...services.flatMap(({ name, stack = '' }) => [
      choiceKey({ kind: 'service', name }),
      choiceKey({ kind: 'stack', name: stack }),
    ]),
  ].filter((key) => Object.hasOwn(values, key));
}

/** Tests if such a name fits here. In `docker service ps web`, `written` is `web` and `before` the text up to it. */
function expectsKind(kind: NameKind, { written, before, command }: WordInContext): boolean {
  if (kind === 'variable' || written.startsWith('$')) return kind === 'variable' && written.startsWith('$');
  if (kind === 'address') return command !== '' && (BEFORE_TARGET.test(before) || before.endsWith('@'));
  if (kind === 'network' && /--net(work(-add|-rm)?)?[ =]$/.test(before)) return true;
  if (kind === 'node' && /docker-machine \w+ (\S+ )*$/.test(before)) return true;
  const expected = objectKindAfter(before, written);
  return expected === kind || expected === 'any';
}

/**
 * Lists the values to offer: objects of the expected kind, or else targets to connect to. These are the hosts'
 * addresses, or services and tasks if the command runs in a container.
 */
function choicesFor(kind: NameKind, word: WordInContext): NonNullable<Replacement['choices']> {
  const { snapshot, before, written } = word;
  const machines = snapshot.machines.filter((machine) => !isLaptop(machine));
  if (kind === 'node') return machines.map(({ name }) => ({ value: name, label: name }));
  const expected = kind === 'variable' ? objectKindAfter(before, written) : kind;
  if (expected && expected !== 'address')
    return candidatesOf(expected, word).map(({ value, label }) => ({ value, label }));
  if (kind === 'variable' && !BEFORE_TARGET.test(before)) return [];
  if (!IN_CONTAINER.test(before)) return machines.map(({ name, address }) => ({ value: address, label: name }));
  const services = snapshot.services.map(({ name }) => ({ value: name, label: name }));
  return [
    ...(/^\d/.test(written) ? [] : services),
    ...taskAddresses(snapshot).map(({ value, label }) => ({ value, label })),
  ];
}
