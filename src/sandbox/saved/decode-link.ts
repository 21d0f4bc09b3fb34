/** Reads a share link, which is as untrusted as a session file. See `link-format.ts`. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { jsonObject } from '../../protocol/untrusted.ts';
import { MAX_INPUTS } from '../simulation/recording.ts';
import { type InputColumns, LINK_PREFIX, LINK_PREFIX_V1 } from './link-format.ts';
import { decompress, TooLarge } from './link-packing.ts';
import { InvalidSessionError, type SavedSession } from './saved-session.ts';
import { parseSessionJson, readSessionFile, validateSession } from './session-file.ts';

/**
 * A link that unpacks to more than fits in memory could not be cancelled. Deflate shrinks at most 1,032 times, so the links that
 * the page offers stay below this many bytes. A session file has no limit.
 */
const MAX_UNPACKED = 40_000_000;
/** The longest string in V8. A longer session could not have been shared. */
const MAX_EXPANDED = 2 ** 29;

/** The cells are validated later, as part of the inputs that they add up to. */
const column = v.array(v.any());
const runInColumns: v.GenericSchema<{ inputs: InputColumns }> = v.object({
  inputs: v.object({ what: column, of: column, at: column, after: column, id: column }),
});

/** Reads the part of the URL that follows `#s=`. Throws `InvalidSessionError`. */
export async function decodeLink(link: string): Promise<SavedSession> {
  const isV1 = link.startsWith(LINK_PREFIX_V1);
  if (!isV1 && !link.startsWith(LINK_PREFIX)) {
    const isOtherFormat = /^\d+\./.test(link);
    throw new InvalidSessionError(
      isOtherFormat
        ? t`This link was made by another version of Swarmscope, in a format that this version does not know.`
        : t`This link contains no cluster: it was truncated or changed.`,
    );
  }
  let text: string;
  try {
    text = await decompress(link.slice(LINK_PREFIX.length), MAX_UNPACKED);
  } catch (error) {
    if (error instanceof TooLarge) throw new InvalidSessionError(t`This cluster's history is too long to be read.`);
    // Every decoder error means the same to the user: the link is not the one that was sent.
    throw new InvalidSessionError(t`This link is broken: it was truncated or changed.`);
  }
  return isV1 ? readSessionFile(text) : validateSession(fromLink(parseSessionJson(text)));
}

function fromLink(value: unknown): unknown {
  const session = fromColumns(value);
  const { branches } = fieldsOf(session);
  if (!Array.isArray(branches)) return session;
  return { ...session, branches: branches.map(fromColumns) };
}

/** Expands the columns of a run into a list of inputs. */
function fromColumns(run: unknown): object {
  const broken = new InvalidSessionError(t`This saved cluster is broken: its inputs cannot be read.`);
  if (!v.is(runInColumns, run)) throw broken;
  const { what, of, at, after, id } = run.inputs;
  // A recording stops at this length, so no link was made of a longer one.
  if (of.length > MAX_INPUTS) throw new InvalidSessionError(t`This saved cluster has more than ${MAX_INPUTS} inputs.`);
  // A large input can be referenced many times.
  const sizes = what.map((input) => JSON.stringify(input).length);
  if (of.reduce((sum, index) => sum + (sizes[index] ?? 0), 0) > MAX_EXPANDED)
    throw new InvalidSessionError(t`This cluster's history is too long to be read.`);
  let last = { at: 0, after: 0, id: 0 };
  const inputs = of.map((index, row) => {
    const input = what[index];
    const idStep = id[row];
    if (!v.is(jsonObject, input) || idStep === undefined) throw broken;
    last = { at: last.at + at[row]!, after: last.after + after[row]!, id: last.id + (idStep ?? 0) };
    return { ...input, at: last.at, after: last.after, ...(idStep !== null && { id: last.id }) };
  });
  return { ...run, inputs };
}
