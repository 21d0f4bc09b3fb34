import { fillRealNames } from '../real-names.ts';

const types = {
  isDate: (value: unknown): boolean => value instanceof Date,
  isMap: (value: unknown): boolean => value instanceof Map,
  isSet: (value: unknown): boolean => value instanceof Set,
  isRegExp: (value: unknown): boolean => value instanceof RegExp,
  isPromise: (value: unknown): boolean => value instanceof Promise,
  isUint8Array: (value: unknown): boolean => value instanceof Uint8Array,
  isArrayBuffer: (value: unknown): boolean => value instanceof ArrayBuffer,
  isArrayBufferView: ArrayBuffer.isView,
  isNativeError: Error.isError,
};

export default fillRealNames('util/types', types);
