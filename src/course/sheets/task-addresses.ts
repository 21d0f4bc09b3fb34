/** Finds the overlay address of a task or service that replaces one that a lab sheet's author looked up. */
import type { Replacement, WordInContext } from './swarm-values.ts';

export interface TaskAddress {
  value: string;
  label: string;
  /** A task's name without its id, or that of a service or container. */
  name: string;
  /** The service's name, or a plain container's. */
  owner: string;
  /** Null for a virtual IP. */
  host: string | null;
}

export function taskAddresses({ network, tasks }: WordInContext['snapshot']): TaskAddress[] {
  const ingress = network?.overlays.find((overlay) => overlay.ingress)?.network;
  const taskEntries = (network?.endpoints ?? []).flatMap(({ name: container, task: id, machine, interfaces }) => {
    const task = tasks.find((one) => one.id === id);
    const owner = task?.serviceName ?? container;
    const name = task?.slot ? `${owner}.${task.slot}` : owner;
    return interfaces
      .filter(({ kind, network: on }) => kind === 'overlay' && on !== ingress)
      .map(({ address }) => ({
        value: address.split('/')[0]!,
        label: `${name} (${machine})`,
        name,
        owner,
        host: machine,
      }));
  });
  const virtual = (network?.balancers ?? [])
    .filter(({ network: on }) => on !== ingress)
    .map(({ virtualIp, name }) => ({ value: virtualIp, label: `${name} (VIP)`, name, owner: name, host: null }));
  const all = [...new Map([...taskEntries, ...virtual].map((one) => [one.value, one])).values()];
  return all.map((one) => ({ ...one, label: `${one.label} ${one.value}` }));
}

/** Matches the commands that show only the containers of their own host. */
const SHOWS_OWN_CONTAINERS = /^docker (network inspect|container inspect|inspect|exec .*(ifconfig|ip a|hostname))/;
const NAMES_VIRTUAL_IP = /VirtualIPs|"VIP": *"$|(nslookup|dig|drill|ping) (\S+ )*(?!tasks\.)[a-z][\w-]*\n/;

/** Narrows the candidates by the text printed around the address. The user chooses unless exactly one is left. */
export function taskAddressValue(occurrence: WordInContext, toSimulatedName: (host: string) => string): Replacement {
  const { written, snapshot, sheet } = occurrence;
  const all = taskAddresses(snapshot);
  const { host = '', command = '', before = '' } = sheet.author.printedAddresses.get(written) ?? {};
  const words = `${command} ${before}`.match(/[\w.-]+/g) ?? [];
  const refersTo = (word: string, name: string): boolean => `.${word}.`.replace(/^\.tasks/, '').startsWith(`.${name}.`);
  // `nearest` is the last word before the printed address that names a service or container.
  const nearest = words.findLast((word) => all.some(({ owner }) => refersTo(word, owner))) ?? '';
  const isVirtual = NAMES_VIRTUAL_IP.test(`${command}\n${before}`);
  const clues: ((candidate: TaskAddress) => boolean)[] = [
    ({ owner }) => refersTo(nearest, owner),
    (candidate) => command !== '' && (candidate.host === null) === isVirtual,
    (candidate) => SHOWS_OWN_CONTAINERS.test(command) && candidate.host === toSimulatedName(host),
    ({ name, owner }) => name !== owner && refersTo(nearest, name),
    ({ value }) => value === written,
  ];
  // Each clue narrows the candidates in turn, unless it would leave none.
  const remaining = clues.reduce(
    (candidates, fits) => (candidates.some(fits) ? candidates.filter(fits) : candidates),
    all,
  );
  return {
    value: remaining.length === 1 ? remaining[0]!.value : null,
    choices: all.map(({ value, label }) => ({ value, label })),
  };
}
