/** Provides the part of `iconv-lite` that Express and `mysql2` need, for the charsets that `Buffer` knows. */

import { StringDecoder } from 'node:string_decoder';
import { gap } from '../gaps.ts';

const ENCODINGS: Readonly<Record<string, BufferEncoding>> = {
  utf8: 'utf8',
  // MySQL's old `utf8` has no characters in which the two differ.
  cesu8: 'utf8',
  utf16le: 'utf16le',
  iso88591: 'latin1',
  latin1: 'latin1',
  ascii: 'ascii',
  usascii: 'ascii',
};

const encodingOf = (charset: string): BufferEncoding =>
  ENCODINGS[charset.toLowerCase().replace(/\W/g, '')] ?? gap(`the charset ${charset}`);

export const encodingExists = (charset: string): boolean => Buffer.isEncoding(encodingOf(charset));

export const decode = (bytes: Buffer, charset: string): string =>
  bytes.toString(encodingOf(charset)).replace(/^\uFEFF/, '');

export const getEncoder = (charset: string): { write(text: string): Buffer; end(): void } => ({
  write: (text) => Buffer.from(text, encodingOf(charset)),
  end() {},
});

export function getDecoder(charset: string): Pick<StringDecoder, 'write' | 'end'> {
  const decoder = new StringDecoder(encodingOf(charset));
  let isFirst = true;
  return {
    write(bytes) {
      const text = decoder.write(bytes);
      if (!isFirst || text === '') return text;
      isFirst = false;
      return text.replace(/^\uFEFF/, '');
    },
    end: () => decoder.end(),
  };
}
