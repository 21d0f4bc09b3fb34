/** WebAssembly, deflated and in base64. `src/tooling/plugins/sql-binaries.mjs` provides it. */
declare module '#sql-binaries' {
  export const sqlite: string;
  export const parser: string;
}
