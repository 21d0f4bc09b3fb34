declare module '#page-runtime' {
  /** The sandboxed frame's first document. `src/tooling/plugins/page-runtime.ts` provides it. */
  const html: string;
  export default html;
}
