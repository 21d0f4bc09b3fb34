async function buffer(stream: AsyncIterable<string | Uint8Array>): Promise<Buffer> {
  return Buffer.concat((await Array.fromAsync(stream)).map((chunk) => Buffer.from(chunk)));
}

const text = async (stream: AsyncIterable<string | Uint8Array>): Promise<string> => (await buffer(stream)).toString();

export default {
  buffer,
  text,
  json: (stream: AsyncIterable<string | Uint8Array>): Promise<unknown> => text(stream).then(JSON.parse),
};
