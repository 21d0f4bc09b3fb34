/**
 * The context of templates in a service spec, secret or config: the service, the task, and the node that it runs on.
 * Source: `swarmkit: template/context.go, template.go`.
 */

import { executeTemplate } from '../../../lib/go-template/execute.ts';
import { builtins, failCall, type TemplateFunctions } from '../../../lib/go-template/functions.ts';
import {
  type GoStruct,
  type GoValue,
  goString,
  mapOf,
  pointerTo,
  stringValue,
} from '../../../lib/go-template/go-value.ts';
import { type ParseResult, parsed, unparsable } from '../../../lib/go-template/parse-result.ts';
import { parseTemplate } from '../../../lib/go-template/parser.ts';
import type { NodeDescription, Task } from '../../store/objects.ts';
import { taskName } from '../../store/task-name.ts';

/** The part of a node's description that templates see; null where nothing is known of the node. */
export type TemplateNode = Pick<NodeDescription, 'hostname' | 'platform'> | null;

/** An anonymous struct: Go prints it as it is written. */
function anonymous(fields: readonly (readonly [string, GoStruct['fields'][number]['type'], string])[]): GoStruct {
  const text = fields.map(([name, , type]) => `${name} ${type}`).join('; ');
  return { kind: 'struct', name: `struct { ${text} }`, fields: fields.map(([name, type]) => ({ name, type })) };
}

const platform: GoStruct = {
  kind: 'struct',
  name: 'template.Platform',
  fields: [
    { name: 'Architecture', type: goString },
    { name: 'OS', type: goString },
  ],
};

const context: GoStruct = {
  kind: 'struct',
  name: 'template.Context',
  fields: [
    {
      name: 'Service',
      type: anonymous([
        ['ID', goString, 'string'],
        ['Name', goString, 'string'],
        ['Labels', mapOf(goString), 'map[string]string'],
      ]),
    },
    {
      name: 'Node',
      type: anonymous([
        ['ID', goString, 'string'],
        ['Hostname', goString, 'string'],
        ['Platform', platform, 'template.Platform'],
      ]),
    },
    {
      name: 'Task',
      type: anonymous([
        ['ID', goString, 'string'],
        ['Name', goString, 'string'],
        ['Slot', goString, 'string'],
      ]),
    },
  ],
};

/** Builds the value of a template's dot. */
export function templateContext(task: Task, node: TemplateNode): GoValue {
  const { id, name, labels } = { id: task.serviceId, ...task.serviceAnnotations };
  const value = {
    Service: { ID: id, Name: name, Labels: labels },
    Node: {
      ID: task.nodeId,
      Hostname: node?.hostname ?? '',
      Platform: { Architecture: node?.platform.architecture ?? '', OS: node?.platform.os ?? '' },
    },
    // Node-bound tasks use the node's id as their slot.
    Task: { ID: task.id, Name: taskName(task), Slot: task.slot === 0 ? task.nodeId : String(task.slot) },
  };
  return { type: pointerTo(context), value };
}

/** Wraps a function of one string that may fail. */
export function textFunction(call: (argument: string) => ParseResult<string>): TemplateFunctions[string] {
  return {
    parameters: ['string'],
    call: ([argument]) => {
      const result = call(String(argument?.value ?? ''));
      return result.ok ? stringValue(result.value) : failCall(result.message);
    },
  };
}

/** The first argument is the separator. */
const join: TemplateFunctions[string] = {
  parameters: [],
  variadic: true,
  call: ([separator, ...parts]) =>
    separator
      ? stringValue(parts.map((part) => String(part?.value ?? '')).join(String(separator.value)))
      : failCall('runtime error: index out of range [0] with length 0'),
};

/** Executes a template. Errors use Go's messages. */
export function expandTemplate(source: string, dot: GoValue, more: TemplateFunctions = {}): ParseResult<string> {
  if (!source.includes('{{')) return parsed(source);
  const functions: TemplateFunctions = { ...builtins, join, ...more };
  const name = 'expansion';
  const tree = parseTemplate(name, source, new Set(Object.keys(functions)));
  if (!tree.ok) return tree;
  const done = executeTemplate({ name, source, trees: tree.trees, functions, missingKeyIsError: true }, dot);
  return done.ok ? parsed(done.text) : unparsable(done.message);
}
