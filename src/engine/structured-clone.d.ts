/**
 * The only platform function that the engine uses: a deep copy of plain data. Browsers, workers and Node.js all provide
 * it.
 */
declare function structuredClone<T>(value: T): T;
