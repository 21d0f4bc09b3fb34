/**
 * Writes overrides into a further stack file, so that the user's own files stay as they are. An override replaces a
 * setting with which the stack would not start on a new swarm, such as `services.web.image`.
 */
import type { StackFile } from '../../../cli/compose/stack-file.ts';
import type { Assumption } from '../../../protocol/import.ts';
import { assumed, type Choices, chosen } from '../hosts/needs.ts';
import type { Override } from './find-overrides.ts';

export interface SuppliedOverrides {
  assumptions: Assumption[];
  /** The text of the stack file. Null if no override applies. */
  text: string | null;
}

type Tree = Map<string, Tree | string | boolean>;

/** The choices for an `external` override: set it, or leave the setting as it is written. */
const SWITCH = ['true', ''];

/** An empty value leaves the setting as it is written. With `asWritten`, only the chosen overrides count. */
export function supplyOverrides(
  found: readonly Override[],
  stack: StackFile,
  choices: Choices,
  asWritten: boolean,
): SuppliedOverrides {
  const tree: Tree = new Map();
  const assumptions: Assumption[] = [];
  for (const { path, value: usual, services } of found) {
    const name = path.join('.');
    const id = `override:${name}`;
    const isSwitch = path[0] !== 'services' && path.at(-1) === 'external';
    const choice = isSwitch ? chosen(choices, id, SWITCH) : choices[id];
    if (asWritten && choice === undefined) continue;
    const value = choice ?? usual;
    assumptions.push(assumed('override', name, value, services, isSwitch ? SWITCH : undefined));
    if (value === '') continue;
    const parent = path.slice(0, -1).reduce(branchOf, tree);
    parent.set(path.at(-1)!, isSwitch || value);
    // Repeats a network's `name` and `internal`, because Docker replaces a network as a whole. Its options and
    // addresses are left out, as they belong to the original driver.
    const network = path[0] === 'networks' ? stack.networks.get(path[1]!) : undefined;
    if (network?.name) parent.set('name', network.name);
    if (network?.internal) parent.set('internal', true);
  }
  return { assumptions, text: tree.size > 0 ? yamlOf(new Map([['version', stack.version], ...tree])) : null };
}

function branchOf(tree: Tree, key: string): Tree {
  if (!tree.has(key)) tree.set(key, new Map());
  return tree.get(key) as Tree;
}

/** Quotes any key that is not a plain word, and doubles `$` in values so that Docker does not substitute it. */
function yamlOf(tree: Tree, indent = ''): string {
  const lines = [...tree].map(([key, value]) => {
    const start = `${indent}${/^(?!null$|true$|false$)[a-z_][\w.-]*$/i.test(key) ? key : JSON.stringify(key)}:`;
    if (value instanceof Map) return `${start}\n${yamlOf(value, `${indent}  `)}`;
    return `${start} ${JSON.stringify(value).replaceAll('$', () => '$$')}\n`;
  });
  return lines.join('');
}
