/**
 * Validates a Compose service's `x-swarmscope` block, which tells the simulator how its image behaves, and converts it
 * to labels. Its `visits` are the requests that simulated users send. Simplified: Docker ignores the block.
 */

import { LABEL_PREFIX, settingNamed, validateSetting } from '../../docker/behaviour/labels.ts';
import { SETTINGS, type Setting } from '../../docker/behaviour/settings.ts';
import { mistakeIn, VISIT_FIELDS, type Visit } from '../../docker/behaviour/visits.ts';
import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import { PROBLEM_IDS } from '../../protocol/stack-problems.ts';
import { closed, listOf, type } from './schema-builders.ts';
import { SourcePositions } from './source-positions.ts';
import type { Rule } from './validate.ts';
import { goText, isMapping, isNonStringKeyMapping, type Mapping, mappingAt, type Value, valueAt } from './value.ts';

export const BEHAVIOUR_KEY = 'x-swarmscope';

const RULES: Readonly<Record<Setting['kind'], Rule>> = {
  list: listOf(type('string', 'integer')),
  text: type('string'),
  number: type('integer'),
  duration: { types: ['string'], format: 'duration' },
  boolean: type('boolean'),
  reasons: closed(Object.fromEntries(PROBLEM_IDS.map((id) => [id, type('string')]))),
  visits: listOf(
    closed(Object.fromEntries(Object.entries(VISIT_FIELDS).map(([key, field]) => [key, type(field.type)]))),
  ),
};

/** The block's keys, for completion. */
export const blockRule: Rule = closed(
  Object.fromEntries(Object.entries(SETTINGS).map(([name, { kind }]) => [name, RULES[kind]])),
);

/** Returns the container labels for the validated block among a service's `x-` fields. */
export function blockLabels(extras: Mapping): Record<string, string> {
  const settings = [...mappingAt(extras, BEHAVIOUR_KEY)].filter(([key]) => key !== 'visits');
  return Object.fromEntries(settings.map(([key, value]) => [LABEL_PREFIX + key, textOf(value)]));
}

/** Returns the block's visits as a label of the service, so that changing them restarts no task. */
export function visitLabels(extras: Mapping): Record<string, string> {
  const visits = visitsIn(extras.get(BEHAVIOUR_KEY));
  return visits ? { [`${LABEL_PREFIX}visits`]: JSON.stringify(visits) } : {};
}

/** Returns the visits of a validated block, or null if it has none. */
function visitsIn(block: Value | undefined): Visit[] | null {
  return jsonOf(valueAt(block, 'visits') || null) as Visit[] | null;
}

/**
 * Returns the first error in the blocks of an interpolated file, or null. Warns of blocks that have no effect.
 * Visits have no names to search for, so with the file's `text`, an error in one names its line.
 */
export function validateBlocks(file: Mapping, warn: (message: string) => void, text?: string): string | null {
  const services = [...mappingAt(file, 'services')].flatMap(([name, service]) =>
    isMapping(service) && service.has(BEHAVIOUR_KEY) ? [{ name, block: service.get(BEHAVIOUR_KEY)! }] : [],
  );
  warnOfNearMisses(file, services.length > 0, warn);
  // A top-level block has an effect only where a service copies it, such as through a YAML anchor.
  const isInNoService = (entry: string): boolean => !services.some(({ block }) => acceptedIn(block).includes(entry));
  if (file.has(BEHAVIOUR_KEY) && services.length === 0)
    warn(`"${BEHAVIOUR_KEY}" has no effect at the top level: put it inside a service, next to its image`);
  else if (acceptedIn(file.get(BEHAVIOUR_KEY)).some(isInNoService))
    warn(`"${BEHAVIOUR_KEY}.accept" has no effect at the top level: put it inside the service that has the problem`);
  for (const { name, block } of services) {
    const path = `services.${name}.${BEHAVIOUR_KEY}`;
    if (!isMapping(block)) return `${path} must be a mapping, such as "ports: [8080]"`;
    for (const [key, value] of block) {
      if (key === 'visits') {
        const mistake = mistakeIn(jsonOf(value));
        if (!mistake) continue;
        const keyPath = ['services', name, BEHAVIOUR_KEY, key, ...mistake.path.map(String)];
        const line = text === undefined ? '' : ` (line ${new SourcePositions(text).ofPath(keyPath)})`;
        return `${keyPath.join('.')}${line} ${mistake.problem}`;
      }
      const problem = validateShape(key, value) ?? validateSetting(key, textOf(value));
      if (problem !== null) return `${path}.${key} ${problem}`;
    }
  }
  warnOfUncountedTallies(services, warn);
  return null;
}

/** A visit can add to a tally, such as votes, that another visit counts. Warns if none does: it is probably a typo. */
function warnOfUncountedTallies(
  services: readonly { name: string; block: Value }[],
  warn: (message: string) => void,
): void {
  const counted = services.flatMap(({ block }) => visitsIn(block) ?? []).flatMap(({ counts }) => counts ?? []);
  for (const { name, block } of counted.length > 0 ? services : [])
    for (const [index, { adds }] of (visitsIn(block) ?? []).entries())
      if (adds && !counted.includes(adds))
        warn(
          `services.${name}.${BEHAVIOUR_KEY}.visits.${index} adds ${adds}, but the visits count only ${counted.join(', ')}`,
        );
}

/** The keys in these sections are names that the user has chosen. */
const USER_KEYS = /^(x-.*|environment|labels|annotations|args|options|driver_opts|sysctls|extra_hosts|depends_on)$/;

/** Returns true for a key like `x-swarmscope`, ignoring case, punctuation and up to two typos. */
const resemblesBlock = (key: string): boolean =>
  key.startsWith('x-') && suggestSpellings(key.slice(2).toLowerCase().replace(/[\W_]/g, ''), ['swarmscope']).length > 0;

/** Warns of a block that is misspelt or indented too far. Docker accepts any `x-` field, so nothing else would. */
function warnOfNearMisses(file: Mapping, hasBlocks: boolean, warn: (message: string) => void): void {
  const visit = (mapping: Mapping, path: string, isService: boolean): void => {
    for (const [key, value] of mapping) {
      if (!resemblesBlock(key)) {
        if (isMapping(value) && !USER_KEYS.test(key)) visit(value, `${path}.${key}`, false);
      } else if (!isService) warn(`${path}.${key} is ignored: put "${BEHAVIOUR_KEY}" next to the service's image`);
      else if (key !== BEHAVIOUR_KEY) warn(`${path}.${key} is ignored: did you mean "${BEHAVIOUR_KEY}"?`);
    }
  };
  for (const [name, service] of mappingAt(file, 'services'))
    if (isMapping(service)) visit(service, `services.${name}`, true);
  // In a file that has blocks, a similar field at the top level is probably their anchor.
  for (const key of hasBlocks ? [] : file.keys())
    if (key !== BEHAVIOUR_KEY && resemblesBlock(key))
      warn(`"${key}" is ignored: did you mean "${BEHAVIOUR_KEY}" inside a service, next to its image?`);
}

/** Returns the entries of `accept` as texts to compare, because a block that is used through an anchor is a copy. */
function acceptedIn(block: Value | undefined): string[] {
  const accept = valueAt(block, 'accept');
  if (accept === undefined) return [];
  return isMapping(accept) ? [...accept].map(textOf) : [textOf(accept)];
}

/** Returns an error if a setting's value is null, a list or a mapping where the setting does not take one. */
function validateShape(key: string, value: Value): string | null {
  const setting = settingNamed(key);
  if (!setting || (setting.kind === 'reasons' && isMapping(value))) return null;
  if (setting.kind === 'reasons' && isNonStringKeyMapping(value)) return `must be ${setting.expected}`;
  const items = Array.isArray(value) && setting.kind === 'list' ? value : [value];
  if (items.includes(null)) return `must be ${setting.expected}, but has no value`;
  if (items.some(Array.isArray)) return `must be ${setting.expected}, not a list`;
  const hasMapping = items.some((item) => isMapping(item) || isNonStringKeyMapping(item));
  return hasMapping ? `must be ${setting.expected}, not a mapping (quote a text that contains "{" or ": ")` : null;
}

function jsonOf(value: Value): unknown {
  if (isMapping(value)) return Object.fromEntries([...value].map(([key, one]) => [key, jsonOf(one)]));
  if (Array.isArray(value)) return value.map(jsonOf);
  return typeof value === 'bigint' ? Number(value) : value;
}

/** Returns a value as the text of a label: a mapping as JSON, and a list joined by commas. */
function textOf(value: Value): string {
  if (isMapping(value))
    return JSON.stringify(
      Object.fromEntries([...value].map(([key, one]) => [key, typeof one === 'string' ? one : null])),
    );
  return Array.isArray(value) ? value.map(goText).join(',') : goText(value);
}
