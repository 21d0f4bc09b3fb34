/**
 * Masks the private values of an imported stack, such as passwords and keys, in everything that leaves the session:
 * saved work, reports and exports. "Material" is what is searched for them: the work's files and API requests.
 */
import type { SharedItem } from '../../protocol/import.ts';
import type { PageCall } from '../../protocol/worker-messages.ts';
import { listSavedFiles } from '../../sandbox/saved/saved-files.ts';
import { keyOf } from '../../stacks/import/project-files.ts';
import { credentialsIn } from '../../stacks/masking/credentials.ts';
import { maskJson, placeholdersFor, reportMask } from '../../stacks/masking/masks.ts';
import { findPrivateValues, type Holder, type Material } from '../../stacks/masking/private-values.ts';
import { replaceInOutput, replaceValues } from '../../stacks/masking/replace-values.ts';
import { rewrittenStacks } from '../../stacks/masking/stack-scalars.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import { configsIn, EMPTIED, fileContents, withContents } from './file-contents.ts';
import { type SavedWork, withoutUnusedFiles } from './unused-files.ts';

const ONLY_PLACEHOLDERS = /^((-----[A-Z ]+-----|placeholder(\d*|-password))\s*)+$/;

/**
 * Returns the work with its private values masked, and a list of what became of each file and value. The event hash
 * covers no values, so the result replays as the original does.
 */
export function withPlaceholders<Saved extends SavedWork>(original: Saved): { masked: Saved; contents: SharedItem[] } {
  // 1. Drop unused files, and empty those that the simulation does not read.
  const used = withoutUnusedFiles(original);
  const usedMaterial = materialOf(used);
  const files = fileContents(used.start, usedMaterial);
  const work = withContents(used, files);
  // 2. Find the private values in the rest. A holder is something that contains one, such as a variable.
  const material = materialOf(work);
  const found = findPrivateValues({ ...material, passwords: files.passwords });
  const originalMaterial = materialOf(original);
  const { holders } = findPrivateValues(originalMaterial);
  // Also mask the variables of dropped files if a request contains their value: a command may have read them.
  const requestsJson = JSON.stringify(material.requests);
  found.holders.push(
    ...holders.filter(
      ({ kind, value }) => kind === 'variable' && requestsJson.includes(`=${JSON.stringify(value).slice(1)}`),
    ),
  );
  // 3. Replace those values everywhere.
  const placeholders = placeholdersFor(found);
  const mask = replaceValues(placeholders);
  const stacks = rewrittenStacks(found, mask);
  const masked = maskJson(withContents(work, { ...files, replacements: stacks }), mask);
  // Reported errors need a mask of their own, because the client may have cut a value short in them.
  const maskOutput = replaceInOutput(placeholders);
  for (const input of inputsOf(masked))
    if (input.kind === 'report' && input.report.is === 'ended') input.report = maskJson(input.report, maskOutput);

  // 4. Report on each item. All begin as left out, and those that remain then get their real state.
  const emptied = new Set([...files.replacements.values()].filter((text) => text.startsWith(EMPTIED)));
  const stateOf = (text: string, shared: string = text): SharedItem['is'] => {
    const result = mask(stacks.get(shared) ?? shared);
    if (emptied.has(shared) || ONLY_PLACEHOLDERS.test(result)) return 'replaced';
    return result === text ? 'kept' : 'partly-replaced';
  };
  const items = new Map<string, SharedItem>();
  const recordItem = (kind: SharedItem['kind'], name: string, is: SharedItem['is']): void => {
    // A name may have several values, and a file several versions.
    const other = items.get(`${kind} ${name}`)?.is ?? 'left-out';
    items.set(`${kind} ${name}`, { kind, name, is: other === 'left-out' || other === is ? is : 'partly-replaced' });
  };
  for (const { kind, name } of holders) if (kind !== 'text') recordItem(kind, name, 'left-out');
  for (const [path] of originalMaterial.files) recordItem('file', path, 'left-out');
  for (const { kind, name, value } of found.holders) if (kind !== 'text') recordItem(kind, name, stateOf(value));
  for (const [path, text] of usedMaterial.files) recordItem('file', path, stateOf(text, files.replacements.get(text)));
  // A config that was pasted or typed has no file.
  const texts = new Set(usedMaterial.files.map(([, text]) => text));
  for (const { name, text } of configsIn(usedMaterial.requests))
    if (!texts.has(text)) recordItem('file', name, stateOf(text, files.replacements.get(text)));
  return { masked, contents: [...items.values()] };
}

/** Masks the recording, a report, or other text such as a terminal's, in which whole files may have been printed. */
export function maskForExport({ start, travel, files }: LoadedWorld, call: PageCall<'mask'>): unknown {
  const work = { start, files, inputs: travel.branches.flatMap(({ recording }) => recording.inputs) };
  if (call.as === 'recording') return withPlaceholders({ ...JSON.parse(travel.branch.recording.text), start }).masked;
  const material = materialOf(work);
  if (call.as === 'report') return maskJson(call.value, reportMask(findPrivateValues(material)));
  const { replacements, passwords } = fileContents(start, material);
  const found = findPrivateValues({ ...material, passwords });
  if (call.as === 'terminal') found.holders.push(terminalHolder([call.value].flat().join('\n')));
  const placeholders = placeholdersFor(found);
  const contents = new Map<string, string>();
  const onScreen = (text: string): string => text.trim().replaceAll('\n', '\r\n');
  for (const [text, shared] of [...replacements, ...rewrittenStacks(found, replaceValues(placeholders))]) {
    // Skip a file of one word, such as `web`: replacing that would also hit a service of the same name.
    if (/^[a-z]*$/i.test(text.trim())) continue;
    contents.set(onScreen(text), onScreen(shared)).set(text.trim(), shared.trim());
  }
  const maskContents = replaceValues(contents);
  const maskValues = replaceInOutput(placeholders);
  return maskJson(call.value, (text) => maskValues(maskContents(text)));
}

/** A command such as `export` leaves its credentials in no file or request. */
function terminalHolder(output: string): Holder {
  // Colours vanish. Other escape sequences, backspaces and Ctrl-C end a line.
  const text = output.replace(/\x1b\[[\d;]*m|\r(?=\n)/g, '').replace(/\x1b\[[?\d;]*[A-Za-z]|[\r\b]|\^C/g, '\n');
  return { kind: 'text', name: '', value: text, credentials: credentialsIn(text).map(({ value }) => ({ value })) };
}

/** The names, paths and fixed words of saved work, without the texts that hold the values of variables. */
const vocabularyOf = (work: SavedWork): string =>
  JSON.stringify(work, (key, value: unknown) =>
    typeof value === 'string' && (/[=\n]/.test(value) || /^(value$|variable:)/.test(key)) ? undefined : value,
  );

const inputsOf = ({ inputs, branches = [] }: SavedWork): SavedWork['inputs'] => [
  ...inputs,
  ...branches.flatMap((one) => one.inputs),
];

function materialOf(work: SavedWork): Material {
  const { files = {}, imported, requests = [], title } = work.start;
  const copies = listSavedFiles(work.files ?? {}).map(({ path, text }) => [keyOf(path), text] as const);
  const versions = new Map<string, Set<string>>();
  for (const [path, text] of [...Object.entries(files), ...copies])
    versions.set(path, (versions.get(path) ?? new Set<string>()).add(text));
  return {
    files: [...versions].flatMap(([path, texts]) => [...texts].map((text) => [path, text] as const)),
    stackFiles: imported?.stackFiles ?? [],
    names: [title, imported?.name ?? ''],
    vocabulary: vocabularyOf(work),
    choices: imported?.request.choices,
    assumptions: imported?.assumptions ?? [],
    requests: [
      ...requests.flatMap(({ path, body, update }) => [body, update].map((part) => ({ path, body: part }))),
      ...inputsOf(work).flatMap((input) => (input.kind === 'request' && input.request.body ? input.request : [])),
    ],
  };
}
