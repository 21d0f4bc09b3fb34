/** The fields in which a request to the Engine API has numbers. A number anywhere else in it is a value. */
import * as requests from '../../docker/go-types/requests.ts';
import { configSpec, nodeSpec, secretSpec, serviceSpec, swarmSpec } from '../../docker/go-types/swarm.ts';
import type { GoType } from '../../lib/go-template/go-value.ts';

function numbersIn(type: GoType, key: string): string[] {
  switch (type.kind) {
    case 'struct':
      return type.fields.flatMap((field) => numbersIn(field.type, field.key ?? field.name));
    case 'pointer':
      return numbersIn(type.to, key);
    case 'slice':
    case 'map':
      return numbersIn(type.element, key);
    default:
      return type.kind === 'string' || type.kind === 'bool' ? [] : [key.toLowerCase()];
  }
}

const BODIES = [configSpec, nodeSpec, secretSpec, serviceSpec, swarmSpec, ...Object.values(requests)];
const FIELDS = new Set(BODIES.flatMap((body) => ('kind' in body ? numbersIn(body, '') : [])));

/** Go ignores the case of a field's name. */
export const isNumberField = (key: string): boolean => FIELDS.has(key.toLowerCase());
