declare module '#node-guest' {
  /** `src/tooling/plugins/binaries.mjs` provides it. */
  const guest: import('./bridge.ts').GuestBundle;
  export default guest;
}

declare module '#node-clients' {
  const clients: import('./bridge.ts').ClientScripts;
  export default clients;
}
