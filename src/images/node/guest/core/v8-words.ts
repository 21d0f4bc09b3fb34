/** V8's words for the errors that beginners meet, since these are what they will search for. */

/** `line` is the program's line in which the error arose, and `column` counts from 0. */
export function inV8Words(message: string, line: string, column: number): string {
  if (message === 'not a function') return `${calleeAt(line, column) ?? 'The value'} is not a function`;
  const constant = /^'(.+)' is read-only$/.exec(message)?.[1];
  if (constant && line.includes(constant) && !line.includes(`.${constant}`)) return 'Assignment to constant variable.';
  if (message === 'Cannot convert undefined or null to object' && !line.includes('Object.')) {
    const [, name, value] = /\b(?:const|let|var)\s*\{\s*([\w$]+)[^{}]*\}\s*=\s*([\w$.]+)\s*(?:;|$)/.exec(line) ?? [];
    if (name) return `Cannot destructure property '${name}' of '${value}' as it is undefined or null.`;
  }
  return message
    .replace(/^cannot read property ('.*') of (null|undefined)$/, 'Cannot read properties of $2 (reading $1)')
    .replace(/^cannot set property ('.*') of (null|undefined)$/, 'Cannot set properties of $2 (setting $1)')
    .replace(/^(\S+) is not initialized$/, "Cannot access '$1' before initialization")
    .replace(/^unexpected token in expression: ''$/, 'Unexpected end of input')
    .replace(/^unexpected token in expression: /, 'Unexpected token ')
    .replace(/^circular reference$/, 'Converting circular structure to JSON');
}

/** QuickJS does not say what is not a function, so this finds the name in the line. */
function calleeAt(line: string, column: number): string | undefined {
  const calls = [...line.matchAll(/([\w$]+(?:\??\.[\w$]+)*)\s*\(/g)];
  return calls.findLast(({ index, 0: text }) => index <= column && column <= index + text.length)?.[1];
}

export function reword(error: Error, message: string): Error {
  return Object.assign(error, { stack: error.stack?.replace(error.message, () => message), message });
}

const parseJson = JSON.parse;

JSON.parse = function parse(text, reviver) {
  try {
    return parseJson(text, reviver);
  } catch (error) {
    if (!(error instanceof SyntaxError) || !error.message.startsWith('unexpected token: ')) throw error;
    const source = String(text);
    if (source === 'undefined' || source === '[object Object]') throw reword(error, `"${source}" is not valid JSON`);
    const token = error.message.slice('unexpected token: '.length);
    const excerpt = source.length > 40 ? `"${source.slice(0, 10)}"...` : `"${source}"`;
    throw reword(error, `Unexpected token ${token.slice(0, 2)}', ${excerpt} is not valid JSON`);
  }
};
