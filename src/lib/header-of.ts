/** Names of HTTP headers are case-insensitive. */
export function headerOf(headers: Readonly<Record<string, string>>, name: string): string | undefined {
  const wanted = name.toLowerCase();
  return Object.entries(headers).find(([own]) => own.toLowerCase() === wanted)?.[1];
}
