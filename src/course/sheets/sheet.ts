/**
 * A lab sheet: any Markdown tutorial that is not one of our lessons. It is read into plain data without HTML. What its
 * code blocks are, and where they run, are guesses that the user can change.
 */
import type { Inline } from '../format/blocks.ts';

export type SheetInline =
  | Exclude<Inline, { kind: 'term' }>
  /** A link into the cluster, such as `http://<node-ip>:8080/`. It is filled in like a command on `host`. */
  | { kind: 'page'; text: string; url: string; host: string }
  /** A link to a heading or to another page. `page` is the index of the page that it stands on. */
  | { kind: 'jump'; text: string; href: string; page: number }
  /** A whole command within a sentence. */
  | { kind: 'command'; text: string; part: SheetPart };

export type SheetText = readonly SheetInline[];

/** A section of a code block that has one button at most. */
export interface SheetPart {
  /** Unique, and derived from the position in the file. Saved corrections refer to it. */
  id: string;
  kind: 'command' | 'file' | 'output';
  /** Without prompts. It can hold several commands. */
  text: string;
  host: string;
  /** The text sends the reader to a host that cannot be identified, so `host` is only the default. The user is asked. */
  isHostUnclear?: true | undefined;
  /** Where a file is saved. Empty if the sheet does not say, and for the other kinds. */
  path: string;
  /** The index of its page. */
  page: number;
}

export type SheetBlock =
  /** With depth 0, it is the title of a further page. */
  | { kind: 'heading'; depth: number; text: string }
  | { kind: 'paragraph'; text: SheetText }
  | { kind: 'quote'; blocks: readonly SheetBlock[] }
  /** `start` is null for bullets. */
  | { kind: 'list'; start: number | null; items: readonly (readonly SheetBlock[])[] }
  | { kind: 'table'; head: readonly SheetText[]; rows: readonly (readonly SheetText[])[] }
  /** `address` is as the sheet has it, and is not checked. */
  | { kind: 'image'; alt: string; address: string }
  | { kind: 'code'; parts: readonly SheetPart[] };

export interface SheetSetup {
  /** With `laptop`, the sheet creates its `hosts` itself. */
  start: 'hosts' | 'swarm' | 'laptop';
  hosts: readonly string[];
}

export interface Sheet {
  /** Empty if it has none. */
  title: string;
  blocks: readonly SheetBlock[];
  /** The parts of all code blocks, in order. If none has a `docker` command, also the commands within sentences. */
  parts: readonly SheetPart[];
  /** The blocks of all pages follow one another. An anchor's block is counted from the page's first. */
  pages: readonly { firstBlock: number; anchors: ReadonlyMap<string, number>; links: readonly string[] }[];
  /** The commands that got no button, with the index of their block. */
  buttonless: readonly { command: string; block: number }[];
  setup: SheetSetup;
  author: AuthorsSwarm;
}

export type Role = 'Worker' | 'Manager';

/** The swarm on which the sheet was written. Its hosts have the guessed names, whatever the user calls them. */
export interface AuthorsSwarm {
  hosts: readonly string[];
  tokens: ReadonlyMap<string, Role>;
  /** The role in which each host joins. */
  roles: ReadonlyMap<string, Role>;
  /** The role that the text gives a join, by `joinKey`. */
  statedRoles: ReadonlyMap<string, Role>;
  /** The hosts that it uses as managers. */
  managers: ReadonlySet<string>;
  /** Hosts by their addresses. */
  addresses: ReadonlyMap<string, string>;
  /** The addresses in printed output, each with the host and command that printed it and the text in front of it. */
  printedAddresses: ReadonlyMap<string, { host: string; command: string; before: string }>;
  /** The host that `DOCKER_HOST` names, by flattened command. */
  daemons: ReadonlyMap<string, string>;
  /** The words of printed rows, by the beginning of their id. */
  rows: ReadonlyMap<string, readonly string[]>;
  /** The names that the sheet gives to containers and services. */
  names: ReadonlySet<string>;
  /** The shell variables that the sheet sets, and those of them that it sets to a command's output. */
  variables: ReadonlySet<string>;
  computed: ReadonlySet<string>;
}

export interface SheetPage {
  /** Its address, against which its links are resolved. */
  location: string;
  source: string;
  /** Overrides the page's own title. */
  title?: string;
}

/** The rules of reading that change which parts a sheet has. Saved sheets hold these names. */
export const READING_RULES = [
  /** Commands stand behind markers and in `ssh HOST …`, and a front matter with sentences is text. */
  'markers',
  /** Hosts are also guessed from terminals, joins, tokens and advertised addresses, and their typos are corrected. */
  'hosts',
  /** The text above a block says where its commands run. */
  'prose',
  /** A heading's host holds for its whole section, the text can name hosts, and an unclear host is asked for. */
  'sections',
  /** "On both machines" and "on each worker" mean each of those hosts, and names may stand anywhere in a sentence. */
  'groups',
] as const;

export type ReadingRule = (typeof READING_RULES)[number];

/** A sheet with all that the user has added to it. This is saved and shared. */
export interface SheetDocument {
  /** The text of the first page. */
  source: string;
  /** The address of the first page, if it differs from the sheet's. */
  location?: string;
  title?: string;
  /** The further pages. */
  pages?: readonly SheetPage[];
  /** The user's choice of hosts, which replaces the guess. */
  setup?: SheetSetup;
  /** The setup of the cluster that was running when the last page was added. It only gains hosts. */
  begun?: SheetSetup;
  /** The rules that it is read without, because its corrections and ticks name the parts that it then has. */
  skippedRules?: readonly ReadingRule[];
  /** The user's corrections, by the id of their part. */
  corrections: Readonly<Record<string, Partial<Omit<SheetPart, 'id'>>>>;
  /** The user's own values, by the `key` of their piece. */
  values: Readonly<Record<string, string>>;
  /** The files that the sheet would clone, by their paths within the folder. */
  folder?: { name: string; files: Readonly<Record<string, string>> };
}

/** A piece of a filled-in text: either literal, or a value that replaces what the author has `written`. */
export type FilledPiece =
  | string
  | {
      key: string;
      written: string;
      /** Null if it is not known, or not yet. */
      value: string | null;
      /** Likely values, such as the ids of the host's containers. */
      choices?: readonly { value: string; label: string }[];
      /** A sentence that says why a value of the swarm is not known yet. */
      why?: string;
      /** The hosts on which the value would be known. */
      hosts?: readonly string[];
    };
