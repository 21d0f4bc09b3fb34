/** The part of gifenc that the page uses. The package has no types. */
declare module 'gifenc' {
  type Palette = number[][];
  type Frame = { palette: Palette; delay: number; transparent: boolean; transparentIndex: number; dispose: number };

  export function quantize(rgba: Uint8ClampedArray, maxColours: number): Palette;
  export function applyPalette(rgba: Uint8ClampedArray, palette: Palette): Uint8Array;
  export function GIFEncoder(): {
    writeFrame(indexes: Uint8Array, width: number, height: number, frame: Frame): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  };
}
