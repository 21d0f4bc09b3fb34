// The versions of Node.js that can run Swarmscope, as in `engines` of package.json. Old versions must be able to parse this file.

/**
 * Ends the process with a message if this Node.js is too old.
 * @returns {void}
 */
export function ensureNodeVersion() {
  const version = process.versions.node;
  if (Number.parseInt(version, 10) >= 26) return;
  console.error(
    `Swarmscope needs Node.js 26 or later, but this is ${version}. Get a newer one at https://nodejs.org/.`,
  );
  // Status 1 of `check` would say that a stack has failed.
  process.exit(2);
}
