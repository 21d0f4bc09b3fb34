/** Returns twelve digits of an ID, without the name of a digest's algorithm. Source: `moby: client/pkg/stringid`. */
export function truncateId(id: string): string {
  return id.slice(id.indexOf(':') + 1).slice(0, 12);
}
