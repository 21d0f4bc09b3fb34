/**
 * A node's records of the members. The nodes of a large scenario share one immutable roster and store only their
 * differences from it, so memory grows with the number of nodes and not with its square. Other nodes have no roster.
 */
import type { Member, MemberTable, Roster } from './messages.ts';

/** Builds a roster from the records of alive members. */
export function rosterOf(records: readonly Member[]): Roster {
  const members = records.map((member, position) => ({ ...member, position }));
  const networkSizes = new Map<string, number>();
  for (const { networks } of members)
    for (const { network, left } of networks)
      if (!left) networkSizes.set(network, (networkSizes.get(network) ?? 0) + 1);
  return {
    members,
    byName: new Map(members.map((member) => [member.name, member])),
    byAddress: new Map(members.map((member) => [member.address, member])),
    networkSizes,
  };
}

export function emptyMemberTable(): MemberTable {
  return { roster: null, changes: new Map() };
}

export function memberNamed({ roster, changes }: MemberTable, name: string): Member | undefined {
  const changed = changes.size > 0 ? changes.get(name) : undefined;
  return changed === undefined ? roster?.byName.get(name) : (changed ?? undefined);
}

export function forgetMember({ roster, changes }: MemberTable, name: string): void {
  if (roster?.byName.has(name)) changes.set(name, null);
  else changes.delete(name);
}

/** Returns all records: those of the roster first, then the others in the order in which they were learned. */
export function allMembers(table: MemberTable): Member[] {
  const members: Member[] = [];
  for (const original of table.roster?.members ?? []) {
    const changed = table.changes.get(original.name);
    if (changed !== null) members.push(changed ?? original);
  }
  for (const member of table.changes.values())
    if (member && !table.roster?.byName.has(member.name)) members.push(member);
  return members;
}

/** Returns the records that are not the roster's own. They include every member that is not alive. */
export function changedMembers({ changes }: MemberTable): Member[] {
  const members: Member[] = [];
  for (const member of changes.values()) if (member) members.push(member);
  return members;
}

/** Returns the records of `table` that may tell `other` something new. */
export function membersToMerge(table: MemberTable, other: MemberTable): Member[] {
  if (table.roster !== other.roster) return allMembers(table);
  const members = changedMembers(table);
  if (!table.roster) return members;
  for (const [name, known] of other.changes)
    if (known === null && !table.changes.has(name)) members.push(table.roster.byName.get(name)!);
  return members;
}

/** Counts the members that pass a test, given how many of the roster's own records pass it. */
export function countMembers(table: MemberTable, inRoster: number, test: (member: Member) => boolean): number {
  let count = inRoster;
  for (const [name, member] of table.changes) {
    const original = table.roster?.byName.get(name);
    if (original && test(original)) count--;
    if (member && test(member)) count++;
  }
  return count;
}
