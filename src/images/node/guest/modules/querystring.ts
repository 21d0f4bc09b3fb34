type Values = Record<string, string | string[]>;

const encode = (value: unknown): string =>
  typeof value === 'object' || value === undefined ? '' : encodeURIComponent(String(value));

/** Leaves a malformed sequence as it is. */
const decode = (text: string): string =>
  text.replace(/(%[\da-f]{2})+/gi, (bytes) => Buffer.from(bytes.replaceAll('%', ''), 'hex').toString());

function parse(text: unknown, separator?: string, equals?: string): Values {
  const values: Values = Object.create(null);
  if (typeof text !== 'string') return values;
  for (const pair of text.split(separator || '&')) {
    if (pair === '') continue;
    const [first, ...rest] = pair.replaceAll('+', ' ').split(equals || '=');
    const name = decode(first!);
    const value = decode(rest.join(equals || '='));
    const earlier = values[name];
    values[name] = earlier === undefined ? value : [earlier, value].flat();
  }
  return values;
}

function stringify(values?: object | null, separator?: string, equals?: string): string {
  return Object.entries(values ?? {})
    .flatMap(([name, value]) => [value].flat().map((one) => encode(name) + (equals || '=') + encode(one)))
    .join(separator || '&');
}

export default { parse, decode: parse, stringify, encode: stringify, escape: encodeURIComponent, unescape: decode };
