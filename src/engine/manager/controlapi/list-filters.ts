/**
 * Docker's list filters: prefixes, and labels as `key` or `key=value`. Values of one key are alternatives, labels must
 * all match, keys must all match. Source: `swarmkit: manager/controlapi/common.go`, `moby: daemon/cluster/filters.go`.
 */
import { ownValue } from '../../../lib/go-template/own-value.ts';
import type { Labels } from '../../store/objects.ts';
import type { Filters } from './control-request.ts';

/** Returns true if `value` equals one of the filter's values, or if the filter is not set. */
export function among(filters: Filters, key: string, value: string): boolean {
  const wanted = filters[key];
  return !wanted?.length || wanted.includes(value);
}

/** Returns true if `value` starts with one of the filter's values, or if the filter is not set. */
export function startsWith(filters: Filters, key: string, value: string): boolean {
  const wanted = filters[key];
  return !wanted?.length || wanted.some((prefix) => value.startsWith(prefix));
}

/** Returns true if the object has all the filter's labels. A label without a value matches by key alone. */
export function hasLabels(filters: Filters, key: string, labels: Labels): boolean {
  return (filters[key] ?? []).every((wanted) => {
    const at = wanted.indexOf('=');
    const name = at < 0 ? wanted : wanted.slice(0, at);
    const value = at < 0 ? '' : wanted.slice(at + 1);
    const own = ownValue(labels, name);
    return own !== undefined && (value === '' || value === own);
  });
}
