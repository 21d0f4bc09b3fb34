import { fillRealNames } from '../real-names.ts';

type Test = (value: unknown) => boolean;

const instanceOf =
  (type: abstract new (...args: never[]) => unknown): Test =>
  (value) =>
    value instanceof type;
const tagged =
  (...tags: string[]): Test =>
  (value) =>
    Object(value) === value && tags.includes(Object.prototype.toString.call(value).slice('[object '.length, -1));

const TYPED_ARRAYS = 'Int8 Uint8 Uint8Clamped Int16 Uint16 Int32 Uint32 Float16 Float32 Float64 BigInt64 BigUint64';
const BOXES = ['BigInt', 'Boolean', 'Number', 'String', 'Symbol'];
const CLASSES = [
  ...'ArrayBuffer DataView Date Map Promise RegExp Set SharedArrayBuffer WeakMap WeakSet'.split(' '),
  ...TYPED_ARRAYS.split(' ').map((name) => `${name}Array`),
];

const types = {
  ...Object.fromEntries(CLASSES.map((name) => [`is${name}`, instanceOf(Reflect.get(globalThis, name))])),
  ...Object.fromEntries(BOXES.map((name) => [`is${name}Object`, tagged(name)])),
  isBoxedPrimitive: tagged(...BOXES),
  isAnyArrayBuffer: tagged('ArrayBuffer', 'SharedArrayBuffer'),
  isArgumentsObject: tagged('Arguments'),
  isArrayBufferView: ArrayBuffer.isView,
  isTypedArray: instanceOf(Object.getPrototypeOf(Uint8Array)),
  isAsyncFunction: tagged('AsyncFunction', 'AsyncGeneratorFunction'),
  isGeneratorFunction: tagged('GeneratorFunction', 'AsyncGeneratorFunction'),
  isGeneratorObject: tagged('Generator', 'AsyncGenerator'),
  isMapIterator: tagged('Map Iterator'),
  isSetIterator: tagged('Set Iterator'),
  isModuleNamespaceObject: tagged('Module'),
  isKeyObject: tagged('KeyObject'),
  isCryptoKey: tagged('CryptoKey'),
  isNativeError: Error.isError,
};

export default fillRealNames('util/types', types);
