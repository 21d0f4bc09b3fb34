// Only `require` gets the version of this package that needs no WebAssembly.
export default require('cjs-module-lexer');
