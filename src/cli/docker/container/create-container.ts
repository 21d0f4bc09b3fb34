/**
 * Creates the container for `docker run` and `docker create`, pulling the image if the host lacks it.
 * Source: `cli: cli/command/container/create.go`, `cli/command/image/pull.go`.
 */

import { parseImageReference, withDefaultTag } from '../../../docker/image-reference.ts';
import { parsePlatform } from '../../opts/platform.ts';
import { awaitAsResponse, CommandFailure, isNotFound } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { jsonMessages } from '../progress/json-messages.ts';
import { pullHeadersFor } from '../registry/credentials.ts';
import { containerFlags, createBody } from './container-flags.ts';
import { withHostFiles } from './host-files.ts';

/** Returns the new container's ID. */
export async function createContainer(context: CommandContext, isDetached: boolean): Promise<string> {
  const { flags, args } = context;
  const pull = flags.get(containerFlags.pull);
  if (!['always', 'missing', 'never', ''].includes(pull))
    throw new CommandFailure(`invalid pull option: '${pull}': must be one of "always", "missing" or "never"`);
  const request = withHostFiles(context.process.host.files, createBody(context, isDetached));
  const platform = wantedPlatform(context);
  const image = args[0]!;
  if (!parseImageReference(image)) {
    const reason = /[A-Z]/.test(image.split(':')[0]!) ? `: repository name (library/${image}) must be lowercase` : '';
    throw new CommandFailure(`invalid reference format${reason}`);
  }
  try {
    if (pull === 'always') await pullImage(context, image);
    return await post(context, request, platform);
  } catch (error) {
    if (!isMissingImage(error) || pull === 'never') throw error;
  }
  if (!flags.get(containerFlags.quiet)) context.err(`Unable to find image '${withDefaultTag(image)}' locally\n`);
  await pullImage(context, image);
  return post(context, request, platform);
}

/** `--platform`; undefined if it was not given. */
function wantedPlatform({ flags }: CommandContext): string | undefined {
  const text = flags.get(containerFlags.platform);
  if (text === '') return undefined;
  const platform = parsePlatform(text);
  if (!platform.ok) throw new CommandFailure(`error parsing specified platform: ${platform.message}`);
  return platform.value;
}

function isMissingImage(error: unknown): boolean {
  return isNotFound(error) && /^(No such image|image with reference)/.test((error as Error).message);
}

async function post(
  { api, flags, err }: CommandContext,
  body: Record<string, unknown>,
  platform: string | undefined,
): Promise<string> {
  const query = { name: flags.get(containerFlags.name) || undefined, platform };
  const created = await api.post<{ Id: string; Warnings?: string[] | null }>('/containers/create', { query, body });
  for (const warning of created.Warnings ?? []) err(`WARNING: ${warning}\n`);
  return created.Id;
}

/** Pulls with its progress on standard error. */
export async function pullImage(context: CommandContext, image: string): Promise<void> {
  const isQuiet = context.flags.get(containerFlags.quiet);
  const { fromImage, tag } = nameAndTag(withDefaultTag(image));
  const platform = context.flags.get(containerFlags.platform).toLowerCase() || undefined;
  const show = isQuiet ? () => undefined : jsonMessages(context.process.stderr);
  const parts = { query: { fromImage, tag, platform }, headers: pullHeadersFor(context.process, image) };
  await awaitAsResponse(await context.api.stream('POST', '/images/create', parts, show));
}

/** Splits a reference into the full repository name and its tag or digest. */
function nameAndTag(image: string): { fromImage: string; tag: string } {
  const reference = parseImageReference(image);
  if (!reference) throw new Error(`no image reference: ${image}`);
  const { domain, path, tag, digest } = reference;
  return { fromImage: `${domain}/${path}`, tag: digest ?? tag ?? 'latest' };
}
