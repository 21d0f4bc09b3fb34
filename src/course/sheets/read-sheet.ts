/** Parses any Markdown tutorial as a lab sheet: finds its commands and files, and guesses the host of each. */
import { t } from '@lingui/core/macro';
import { LAPTOP } from '../../protocol/start.ts';
import { MAX_LESSON } from '../format/lesson-schema.ts';
import { BadLesson } from '../format/markdown/mistake.ts';
import { hostAddresses, printedAddresses, printedRows, tokenRoles } from './authors-swarm.ts';
import { commandsWithoutButton } from './buttonless.ts';
import { disableCommandPatterns } from './command-patterns.ts';
import { rewriteContainerShells } from './container-shells.ts';
import { continuedSetup, correctHostTypos, guessSetup } from './guess-setup.ts';
import { splitFrontMatter } from './is-sheet.ts';
import { nameFiles } from './name-files.ts';
import { HostAssignment } from './place-commands.ts';
import { type Listing, ProseReader } from './read-prose.ts';
import { moveRemoteCommands } from './remote-commands.ts';
import type { ReadingRule, Sheet, SheetBlock, SheetDocument, SheetPart } from './sheet.ts';

/** Matches the name that a command or a stack file gives to a container or service. */
const GIVEN_NAME = /(?<=(?:--name[ =]|container_name: )["']?)[\w.-]+|(?<=^ {0,16})[\w-]+(?=: *$)/gm;

/** Parses all pages, and applies the user's corrections. Throws `BadLesson`. */
export function readSheet(document: SheetDocument): Sheet {
  const follows = (rule: ReadingRule): boolean => !document.skippedRules?.includes(rule);
  const pages = readPages(document, follows('markers'));
  const body = pages.map((page) => page.body).join('\n');
  if (body.trim() === '') throw new BadLesson(t`This sheet is empty.`);
  const listings = pages.flatMap(({ reader }) => reader.listings);
  // Commands within sentences are asides, unless the sheet has no others.
  const hasBlocks = listings.some(
    ({ inline, segments }) => !inline && segments.some(({ command }) => command.includes('docker')),
  );
  const steps = listings.filter(({ inline }) => !(inline && hasBlocks));
  const segments = steps.flatMap((listing) => listing.segments);
  if (follows('markers')) moveRemoteCommands(segments);
  rewriteContainerShells(segments);
  nameFiles(segments);
  disableCommandPatterns(segments);
  const tokens = tokenRoles(segments);
  if (follows('hosts')) correctHostTypos(segments);
  const guess = guessSetup(steps, Math.max(...pages.map(({ terminals }) => terminals)), {
    infersHosts: follows('hosts'),
    readsNames: follows('sections'),
    readsGroups: follows('groups'),
  });
  const { hosts, defaultHost, roles, statedRoles, managers, daemons } = new HostAssignment(steps, guess, tokens, {
    infersHosts: follows('hosts'),
    followsProse: follows('prose'),
    followsSections: follows('sections'),
    followsGroups: follows('groups'),
  });

  // The user's choice of hosts wins, then the cluster that already runs, then the guess. Hosts correspond by position.
  const setup =
    document.setup ?? (document.begun ? continuedSetup(document.begun, hosts) : { start: guess.start, hosts });
  const terminals = setup.start === 'laptop' ? [LAPTOP.name, ...setup.hosts] : setup.hosts;
  const currentNameOf = (host: string): string => setup.hosts[hosts.indexOf(host)] ?? terminals[0]!;
  for (const [index, listing] of listings.entries()) {
    for (const part of partsOf(listing, index, defaultHost)) {
      const { host = part.host, ...correction } = document.corrections[part.id] ?? {};
      // The user may have created further hosts. A choice lapses only if they have replaced the hosts.
      const isChosen =
        document.corrections[part.id]?.host !== undefined && (!document.setup || terminals.includes(host));
      if (isChosen) delete part.isHostUnclear;
      listing.parts.push({ ...part, ...correction, host: isChosen ? host : currentNameOf(host) });
    }
    if (listing.inline) listing.inline.part = listing.parts[0]!;
  }
  for (const link of pages.flatMap(({ reader }) => reader.clusterLinks)) link.host = setup.hosts[0] ?? terminals[0]!;
  const blocks = pages.flatMap((page) => page.blocks);
  return {
    title: pages[0]!.title,
    blocks,
    pages: pages.map(({ anchors, reader }, index) => ({
      links: reader.links,
      firstBlock: pages.slice(0, index).reduce((count, page) => count + page.blocks.length, 0),
      anchors,
    })),
    buttonless: commandsWithoutButton(blocks, listings),
    parts: steps.flatMap(({ parts }) => parts),
    setup,
    author: {
      hosts,
      tokens,
      roles,
      statedRoles,
      managers,
      daemons,
      addresses: hostAddresses(body, segments, hosts, daemons),
      printedAddresses: printedAddresses(segments),
      rows: printedRows(segments),
      names: new Set(body.match(GIVEN_NAME)),
      computed: new Set(body.match(/\b\w+(?=="?(?:\$\(|`))/g)),
      variables: new Set(body.match(/\b\w+(?==)|(?<=\b(?:for|read) )\w+/g)),
    },
  };
}

interface ReadPage {
  body: string;
  title: string;
  /** The number of terminals that its front matter asks for. */
  terminals: number;
  reader: ProseReader;
  blocks: SheetBlock[];
  anchors: ReadonlyMap<string, number>;
}

/** Splits off the front matter, unless it has sentences. It is then ordinary text between two horizontal rules. */
function splitPage(source: string, readsMarkers: boolean): { front: string; body: string } {
  const split = splitFrontMatter(source);
  const sentences = split.front.split('\n').filter((line) => /^(?![\w."'-]+ *[:=])[^\s#[\]{}-]/.test(line));
  return !readsMarkers || sentences.length < 2 ? split : splitFrontMatter(`<!-- -->\n\n${source}`);
}

function readPages(document: SheetDocument, readsMarkers: boolean): ReadPage[] {
  const all = [document, ...(document.pages ?? [])];
  if (all.reduce((length, { source }) => length + source.length, 0) > MAX_LESSON)
    throw new BadLesson(t`This file is too large.`);
  return all.map(({ source, location, title: given }, page) => {
    if (source.includes('\0')) throw new BadLesson(t`This file is not text.`);
    const { front, body } = splitPage(source, readsMarkers);
    const reader = new ProseReader(body, { page, location, readsMarkers });
    const frontMatterTitle = /^title *[:=](.*)/m
      .exec(front)?.[1]
      ?.trim()
      .replace(/^(["'])(.*)\1$/, '$2');
    const heading = reader.blocks.find((block) => block.kind === 'heading');
    const title = (given || frontMatterTitle || heading?.text || '').slice(0, 200);
    const read = { body, title, reader, terminals: Number(/^terms: *(\d+)/m.exec(front)?.[1] ?? 0) };
    if (page === 0) return { ...read, blocks: reader.blocks, anchors: reader.anchors };
    // A further page begins with its title, which replaces an equal first heading and so may shift its anchors.
    const contentBlocks = reader.blocks.slice(heading === reader.blocks[0] && heading?.text === title ? 1 : 0);
    const number = page + 1;
    const blocks: SheetBlock[] = [{ kind: 'heading', depth: 0, text: title || t`Page ${number}` }, ...contentBlocks];
    const shift = blocks.length - reader.blocks.length;
    return { ...read, blocks, anchors: new Map([...reader.anchors].map(([name, at]) => [name, at + shift])) };
  });
}

/** Groups a listing's segments into parts. Consecutive commands on one host share a part, and so a button. */
function partsOf({ segments, page }: Listing, index: number, defaultHost: string): SheetPart[] {
  const parts: SheetPart[] = [];
  for (const { kind, text: segmentText, comments, host = defaultHost, path = '', isHostUnclear } of segments) {
    const text = comments ? `${comments}\n${segmentText}` : segmentText;
    const last = parts.at(-1);
    if (last?.kind === kind && kind !== 'file' && last.host === host) last.text += `\n${text}`;
    else parts.push({ id: `${index + 1}.${parts.length + 1}`, kind, text, host, path, page });
    if (isHostUnclear) parts.at(-1)!.isHostUnclear = true;
  }
  return parts;
}
