/** Labels in a listing: `a=1,b=2`, sorted. */
export function labelsText(labels: Readonly<Record<string, string>> | null | undefined): string {
  return Object.entries(labels ?? {})
    .map(([name, value]) => `${name}=${value}`)
    .sort()
    .join(',');
}

/** Formats labels for `--pretty`, one per line and sorted by name. Prints nothing if there are none. */
export function prettyLabels(labels: Readonly<Record<string, string>> | null | undefined, title = 'Labels:'): string[] {
  const names = Object.keys(labels ?? {}).sort();
  if (names.length === 0) return [];
  return [title, ...names.map((name) => ` - ${name}${labels![name] ? `=${labels![name]}` : ''}`)];
}
