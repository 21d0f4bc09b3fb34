/** The package has no types. These cover what the generators use. */
declare module 'subset-font' {
  interface Options {
    targetFormat: 'sfnt' | 'woff2';
    noLayoutClosure?: boolean;
    keepFeatures?: string[];
    variationAxes?: Record<string, { min: number; max: number }>;
    noHinting?: boolean;
    dropTables?: string[];
  }
  export default function subsetFont(font: Buffer, text: string, options: Options): Promise<Buffer>;
}
