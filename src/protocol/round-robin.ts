/** Returns the destination that IPVS's `rr` scheduler takes after the endpoint `last`, or null if all weights are 0. */
export function nextInTurn<Destination extends { readonly endpoint: string; readonly weight: number }>(
  destinations: readonly Destination[],
  last: string | null,
): Destination | null {
  const from = destinations.findIndex(({ endpoint }) => endpoint === last);
  for (let i = 1; i <= destinations.length; i++) {
    const candidate = destinations[(from + i) % destinations.length]!;
    if (candidate.weight > 0) return candidate;
  }
  return null;
}
