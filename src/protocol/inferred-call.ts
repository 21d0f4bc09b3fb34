/** A call that a stand-in makes because its service's definition names another service. */

export interface InferredCall {
  /** The ids of the two services. */
  readonly from: string;
  readonly to: string;
  /** The name that is dialled, as the definition spells it. */
  readonly host: string;
  readonly port: number;
  /** The path of the HTTP request, or null if only a connection is opened. Absent: `/`. */
  readonly path?: string | null;
  /** Where the name stands. `name` is the variable's name or the argument, never a value that may hold a password. */
  readonly source: { readonly is: 'environment' | 'argument'; readonly name: string } | { readonly is: 'depends_on' };
  /** The user has switched it off, so it is not made. */
  readonly isOff: boolean;
}

/** The caller's service label that switches its call to the service `name` off, with the value `off`. */
export function switchLabel(name: string): string {
  return `swarmscope-call.${name}`;
}
