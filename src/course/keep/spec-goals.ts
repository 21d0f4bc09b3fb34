/** Derives goals from the objects in the swarm's store: networks, secrets, configs, and the options of services. */
import { t } from '@lingui/core/macro';
import type * as api from '../../docker/engine-api.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { managerOf } from '../../sandbox/observer/standing.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import type { Check } from '../format/check.ts';
import type { Goal } from '../format/lesson.ts';
import { codeSpan } from '../format/markdown/write-markdown.ts';
import { COMMAND, type Option, optionsOf, settingOf, uncheckedOf } from './service-options.ts';

export interface Store {
  snapshot: Snapshot;
  services: api.Service[];
  networks: api.Network[];
  secrets: api.Secret[];
  configs: api.Config[];
}

/** Returns null while no manager can answer. Before there is a swarm, the store is empty. */
export function storeOf(world: World): Store | null {
  const snapshot = world.snapshot();
  if (snapshot.machines.every(({ swarm }) => swarm === 'inactive'))
    return { snapshot, services: [], networks: [], secrets: [], configs: [] };
  if (!snapshot.quorum?.leader) return null;
  const [services, networks, secrets, configs] = ['services', 'networks', 'secrets', 'configs'].map((objects) => {
    const response = world.peek(managerOf(snapshot), { method: 'GET', path: `/${objects}` })?.response;
    return response?.status === 200 ? (response.body as never[]) : null;
  });
  if (!services || !networks || !secrets || !configs) return null;
  const overlays = (networks as api.Network[]).filter(({ Scope, Ingress }) => Scope === 'swarm' && !Ingress);
  return { snapshot, services, networks: overlays, secrets, configs };
}

const MAX_TEXT = 200;
const MAX_OPERANDS = 10;
/** A lesson's check may be 2,000 characters of JSON. */
const MAX_CHECK = 1900;

/** The goals for a change, and the parts of it that none of them checks. */
export interface SpecGoals {
  goals: Goal[];
  unchecked: string[];
}

function settingsIn({ snapshot, services, networks }: Store, name: string): { options: Option[]; unchecked: string[] } {
  const spec = services.find(({ Spec }) => Spec.Name === name)?.Spec;
  const view = snapshot.services.find((one) => one.name === name);
  if (!spec || !view) return { options: [], unchecked: [] };
  const options = optionsOf(spec, view, networks);
  return { options, unchecked: uncheckedOf(spec, options, networks) };
}

function allOf(checks: readonly Check[]): Check {
  if (checks.length <= MAX_OPERANDS) return checks.length === 1 ? checks[0]! : { all: checks };
  return { all: [...checks.slice(0, MAX_OPERANDS - 1), allOf(checks.slice(MAX_OPERANDS - 1))] };
}

/**
 * Puts as many options into each goal as its text and its check can hold. One that is too long for a goal of its own is
 * not checked, because a student could not read what it asks for.
 */
function optionGoals(service: string, options: readonly Option[], say: (flags: string) => string): SpecGoals {
  const goalOf = (some: readonly Option[]): Goal => ({
    say: say(codeSpan(some.map(({ text }) => text).join(' '))),
    check: allOf(some.map(({ check }) => check)),
  });
  const fits = (some: readonly Option[]): boolean => {
    const { say, check } = goalOf(some);
    return some.length <= MAX_OPERANDS / 2 && say.length <= MAX_TEXT && JSON.stringify(check).length <= MAX_CHECK;
  };
  const batches: Option[][] = [];
  const unchecked: string[] = [];
  for (const option of options) {
    const last = batches.at(-1);
    if (last && fits([...last, option])) last.push(option);
    else if (fits([option])) batches.push([option]);
    else unchecked.push(option.key === COMMAND ? t`the command of ${service}` : settingOf(service, option.key));
  }
  return { goals: batches.map(goalOf), unchecked };
}

function serviceGoals({ Spec: spec }: api.Service, before: Store, after: Store): SpecGoals[] {
  const name = spec.Name ?? '';
  const [old, now] = [settingsIn(before, name), settingsIn(after, name)];
  const isStillTrue = (detail: Check): boolean =>
    now.options.some(({ details = [] }) => details.some((other) => deepEqual(other, detail)));
  const added = now.options
    .filter(({ text }) => !old.options.some((other) => other.text === text))
    .map((option) => {
      const dropped = old.options.find(({ key }) => key === option.key)?.details?.filter((one) => !isStillTrue(one));
      const checks = [option.check, ...(option.details ?? []), ...(dropped ?? []).map((not) => ({ not }))];
      return { ...option, check: allOf(checks) };
    });
  const removed = old.options
    .filter(({ key }) => !now.options.some((other) => other.key === key))
    .map((option) => ({ ...option, check: { not: option.check } }));
  const goalsFor = (
    options: Option[],
    sayFlags: (flags: string) => string,
    sayCommand: (command: string) => string,
  ) => [
    optionGoals(
      name,
      options.filter(({ key }) => key !== COMMAND),
      sayFlags,
    ),
    optionGoals(
      name,
      options.filter(({ key }) => key === COMMAND),
      sayCommand,
    ),
  ];
  const forced = before.services.find(({ Spec }) => Spec.Name === name)?.Spec.TaskTemplate.ForceUpdate ?? 0;
  const stack = spec.Labels?.['com.docker.stack.namespace'];
  const isNew = !before.services.some(({ Spec }) => Spec.Name === name);
  const force = { inspect: `/services/${name}`, field: 'Spec.TaskTemplate.ForceUpdate', is: { min: forced + 1 } };
  const goals = [
    ...(stack &&
    isNew &&
    after.services.find(({ Spec }) => Spec.Labels?.['com.docker.stack.namespace'] === stack)?.Spec === spec
      ? [{ say: t`${name} belongs to the stack ${stack}`, check: { service: name, stack } }]
      : []),
    ...((spec.TaskTemplate.ForceUpdate ?? 0) > forced
      ? [{ say: t`An update of ${name} was forced`, check: force }]
      : []),
  ];
  return [
    ...goalsFor(
      added,
      (flags) => t`${name} has ${flags}`,
      (command) => t`${name} runs the command ${command}`,
    ),
    ...goalsFor(
      removed,
      (flags) => t`${name} no longer has ${flags}`,
      (command) => t`${name} no longer runs the command ${command}`,
    ),
    {
      goals,
      unchecked: [...now.unchecked, ...old.unchecked].filter(
        (one) => now.unchecked.includes(one) !== old.unchecked.includes(one),
      ),
    },
  ];
}

/** A subnet is left out, because Docker chooses one for a network that was given none. */
function networkGoals({ Name: name, Attachable, Internal, Options }: api.Network): SpecGoals {
  const option = (text: string, field: string, is: string | boolean): Option => ({
    text,
    key: text,
    check: { inspect: `/networks/${name}`, field, is },
  });
  const options = [
    ...(Attachable ? [option('--attachable', 'Attachable', true)] : []),
    ...(Internal ? [option('--internal', 'Internal', true)] : []),
    ...(Options?.encrypted === undefined ? [] : [option('--opt encrypted', 'Options.encrypted', Options.encrypted)]),
  ];
  return optionGoals(name, options, (flags) => t`${name} has ${flags}`);
}

function objectGoals(before: Store, after: Store): Goal[] {
  const listOf = ({ networks, secrets, configs }: Store) => [
    ...networks.map(({ Name: name, Labels }) => ({
      name,
      isOwn: !Labels?.['com.docker.stack.namespace'],
      check: { inspect: `/networks/${name}`, field: 'Driver', is: 'overlay' },
      exists: t`The overlay network ${name} exists`,
      isGone: t`The network ${name} is gone`,
    })),
    ...secrets.map(({ Spec: { Name: name = '' } }) => ({
      name,
      isOwn: true,
      check: { inspect: `/secrets/${name}`, field: 'ID' },
      exists: t`The secret ${name} exists`,
      isGone: t`The secret ${name} is gone`,
    })),
    ...configs.map(({ Spec: { Name: name = '' } }) => ({
      name,
      isOwn: true,
      check: { inspect: `/configs/${name}`, field: 'ID' },
      exists: t`The config ${name} exists`,
      isGone: t`The config ${name} is gone`,
    })),
  ];
  const [had, has] = [listOf(before), listOf(after)];
  const missingFrom =
    (others: typeof had) =>
    (one: (typeof had)[number]): boolean =>
      one.isOwn && !others.some(({ check }) => check.inspect === one.check.inspect);
  return [
    ...has.filter(missingFrom(had)).map(({ exists, check }) => ({ say: exists, check })),
    // Without a leader, nothing can be inspected.
    ...had
      .filter(missingFrom(has))
      .map(({ isGone, check }) => ({ say: isGone, check: { all: [{ leader: 'somebody' }, { not: check }] } })),
  ];
}

export function specGoals(before: Store, after: Store): SpecGoals {
  const storedIn = ({ secrets, configs }: Store) => [...secrets, ...configs];
  const contents = storedIn(after)
    .filter(({ ID }) => !storedIn(before).some((other) => other.ID === ID))
    .map(({ Spec: { Name: name = '' } }) => t`the content of ${name}`);
  const parts = [
    { goals: objectGoals(before, after), unchecked: contents },
    ...after.networks.filter(({ Id }) => !before.networks.some((other) => other.Id === Id)).map(networkGoals),
    ...after.services.flatMap((service) => serviceGoals(service, before, after)),
  ];
  return { goals: parts.flatMap(({ goals }) => goals), unchecked: parts.flatMap(({ unchecked }) => unchecked) };
}
