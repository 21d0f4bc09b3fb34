/** Replaces members of the frame's built-in objects. */

/** Gives `target` the properties of `members`, with their getters and setters. */
export function override<Target extends object>(target: Target, members: object & ThisType<Target>): void {
  Object.defineProperties(target, Object.getOwnPropertyDescriptors(members));
}
