/** `docker info`. Source: `docker/cli: cli/command/system/info.go`. */

import type { Info } from '../../../docker/engine-api.ts';
import { clientInfoType, infoType, serverInfo } from '../../../docker/go-types/system.ts';
import { decodeJson } from '../../../lib/go-template/go-json.ts';
import { createTemplate, type Template } from '../../../lib/go-template/template.ts';
import { ApiError, describeOrRethrow } from '../client.ts';
import { type Command, type CommandContext, noArgs } from '../command.ts';
import { inspectFormatFlag } from '../format-flag.ts';
import { clientVersion } from './client-version.ts';
import { serverInfoText } from './info-text.ts';

export const infoCommand: Command = {
  kind: 'command',
  name: 'info',
  aliasLine: 'docker system info, docker info',
  usage: '[OPTIONS]',
  description: 'Show what the daemon says of itself and of its host',
  args: noArgs,
  flags: [inspectFormatFlag],
  run: showInfo,
};

/** The result of querying the daemon. */
interface InfoResult {
  info: Info | null;
  /** The daemon's error message. */
  apiError: string | null;
  /** The connection error, if the daemon is unreachable. */
  unreachable: string | null;
}

const clientInfo = {
  Debug: false,
  ...clientVersion,
  // The client section does not know the negotiated API version.
  ApiVersion: '',
  Plugins: [],
  Warnings: null,
};

async function showInfo(context: CommandContext): Promise<number> {
  const format = context.flags.get(inspectFormatFlag);
  if (format === '') return printInfo(context, await askServer(context));
  const template = createTemplate(format === 'json' ? '{{json .}}' : format);
  const answer = template.ok && !needsServer(template.template, format) ? emptyResult : await askServer(context);
  if (answer.apiError !== null) context.err(`${answer.apiError}\n`);
  const errors = answer.unreachable === null ? [] : [answer.unreachable];
  if (!template.ok) return context.fail([...errors, `template parsing error: ${template.message}`].join('\n'), 64);
  const value = {
    ...answer.info,
    ClientInfo: clientInfo,
    ...(answer.apiError !== null && { ServerErrors: [answer.apiError] }),
  };
  const result = template.template.execute({ type: infoType, value });
  context.out(`${result.text}\n`);
  if (!result.ok) errors.push(result.message);
  return errors.length === 0 ? 0 : context.fail(errors.join('\n'));
}

const emptyResult: InfoResult = { info: null, apiError: null, unreachable: null };

/** A template about the client alone is answered without a daemon. */
function needsServer(template: Template, format: string): boolean {
  if (format === 'json' || format === '{{json .}}' || !/\.[a-zA-Z]/.test(format)) return true;
  return !template.execute({ type: clientInfoType, value: { ClientInfo: clientInfo } }).ok;
}

async function askServer({ api }: CommandContext): Promise<InfoResult> {
  try {
    return { ...emptyResult, info: decodeJson<Info>(serverInfo, await api.get('/info')) };
  } catch (error) {
    const line = describeOrRethrow(error);
    return error instanceof ApiError ? { ...emptyResult, apiError: line } : { ...emptyResult, unreachable: line };
  }
}

function printInfo(context: CommandContext, { info, apiError, unreachable }: InfoResult): number {
  context.out(
    `Client:\n Version:    ${clientVersion.Version}\n Context:    ${clientVersion.Context}\n Debug Mode: false\n\nServer:\n`,
  );
  if (info) context.out(serverInfoText(info));
  for (const warning of info?.Warnings ?? []) context.err(`${warning}\n`);
  if (apiError !== null) context.err(`ERROR: ${apiError}\n`);
  if (unreachable !== null) return context.fail(unreachable);
  return apiError === null ? 0 : context.fail('errors pretty printing info');
}
