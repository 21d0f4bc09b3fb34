declare module '#jq-binary' {
  /** jq's WebAssembly, deflated and in base64. `src/tooling/plugins/binaries.mjs` provides it. */
  const binary: string;
  export default binary;
}
