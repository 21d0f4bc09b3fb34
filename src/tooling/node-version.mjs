// The versions of Node.js that can run Swarmscope, as in `engines` of package.json. Old versions must be able to parse this file.

/**
 * Ends the process with a message if this Node.js is too old.
 * @returns {void}
 */
export function ensureNodeVersion() {
  const version = process.versions.node;
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major > 22 || (major === 22 && minor >= 13) || (major === 20 && minor >= 19)) return;
  console.error(
    `Swarmscope needs Node.js 20.19+, 22.13+ or 24+, but this is ${version}. Get a newer one at https://nodejs.org/.`,
  );
  // Status 1 of `check` would say that a stack has failed.
  process.exit(2);
}
