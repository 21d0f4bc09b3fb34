/** Writes a number in a locale. The first use of `Intl` loads data, which would delay the first picture; small counts need none. */
export const numberText = (value: number, locale: string): string =>
  Number.isInteger(value) && Math.abs(value) < 1000 ? String(value) : value.toLocaleString(locale);
