/** Takes the private values of an import out of everything that leaves the session: saved work, reports and exports. */
import type { SharedItem } from '../../protocol/import.ts';
import type { PageCall } from '../../protocol/worker-messages.ts';
import { keyOf } from '../import/project-files.ts';
import { maskJson, placeholdersFor, reportMask } from '../masking/masks.ts';
import { findPrivateValues, type Material } from '../masking/private-values.ts';
import { replaceInOutput, replaceValues } from '../masking/replace-values.ts';
import { listSavedFiles } from '../persistence/saved-files.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import { type Work, withoutUnusedFiles } from './unused-files.ts';

/** The import or an earlier sharing has replaced it already. */
const ONLY_PLACEHOLDERS = /^((-----[A-Z ]+-----|placeholder(\d*|-password))\s*)+$/;

/** The event hash covers no values, so the result replays as the original does. */
export function withPlaceholders<Saved extends Work>(original: Saved): { masked: Saved; contents: SharedItem[] } {
  const work = withoutUnusedFiles(original);
  const material = materialOf(work);
  const found = findPrivateValues(material);
  const whole = materialOf(original);
  const { holders } = findPrivateValues(whole);
  // A command may have taken a value from a file that is left out.
  const sent = JSON.stringify(material.requests);
  found.holders.push(
    ...holders.filter(({ kind, value }) => kind === 'variable' && sent.includes(`=${JSON.stringify(value).slice(1)}`)),
  );
  const placeholders = placeholdersFor(found);
  const mask = replaceValues(placeholders);
  const masked = maskJson(work, mask);
  // The client shortens the errors that it reports.
  const maskOutput = replaceInOutput(placeholders);
  for (const input of inputsOf(masked))
    if (input.kind === 'report' && input.report.is === 'ended') input.report = maskJson(input.report, maskOutput);

  const isUnchanged = (text: string): boolean => mask(text) === text && !ONLY_PLACEHOLDERS.test(text);
  const items = new Map<string, SharedItem>();
  const list = (kind: SharedItem['kind'], name: string, is: SharedItem['is']): void => {
    if (items.get(`${kind} ${name}`)?.is !== 'replaced') items.set(`${kind} ${name}`, { kind, name, is });
  };
  for (const { kind, name } of holders) if (kind !== 'text') list(kind, name, 'left-out');
  for (const [path] of whole.files) list('file', path, 'left-out');
  for (const { kind, name, value } of found.holders)
    if (kind !== 'text') list(kind, name, isUnchanged(value) ? 'kept' : 'replaced');
  for (const [path, text] of material.files) {
    const isKept = isUnchanged(text) && work.start.files?.[path] === original.start.files?.[path];
    list('file', path, isKept ? 'kept' : 'replaced');
  }
  return { masked, contents: [...items.values()] };
}

export function maskForExport(
  { start, travel, files }: LoadedWorld,
  call: Extract<PageCall, { call: 'mask' }>,
): unknown {
  const work = { start, files, inputs: travel.branches.flatMap(({ recording }) => recording.inputs) };
  if (call.as === 'recording') return withPlaceholders({ ...JSON.parse(travel.branch.recording.text), start }).masked;
  const found = findPrivateValues(materialOf(work));
  return maskJson(call.value, call.as === 'report' ? reportMask(found) : replaceInOutput(placeholdersFor(found)));
}

const inputsOf = ({ inputs, branches = [] }: Work): Work['inputs'] => [
  ...inputs,
  ...branches.flatMap((one) => one.inputs),
];

function materialOf(work: Work): Material {
  const { files = {}, imported, requests = [], title } = work.start;
  const copies = listSavedFiles(work.files ?? {}).map(({ path, text }) => [keyOf(path), text] as const);
  const versions = new Map<string, Set<string>>();
  for (const [path, text] of [...Object.entries(files), ...copies])
    versions.set(path, (versions.get(path) ?? new Set<string>()).add(text));
  return {
    files: [...versions].flatMap(([path, texts]) => [...texts].map((text) => [path, text] as const)),
    stackFiles: imported?.stackFiles ?? [],
    names: [title, imported?.name ?? ''],
    choices: imported?.request.choices,
    assumptions: imported?.assumptions ?? [],
    requests: [
      ...requests.flatMap(({ path, body, update }) => [body, update].map((part) => ({ path, body: part }))),
      ...inputsOf(work).flatMap((input) => (input.kind === 'request' && input.request.body ? input.request : [])),
    ],
  };
}
