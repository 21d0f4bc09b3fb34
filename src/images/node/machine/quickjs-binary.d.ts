declare module '#quickjs-binary' {
  /** The WebAssembly of QuickJS, deflated and in base64. `src/tooling/plugins/binaries.mjs` provides it. */
  const binary: string;
  export default binary;
}
