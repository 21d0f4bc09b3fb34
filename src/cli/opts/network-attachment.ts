/**
 * Networks of a service: short `backend`, long `name=backend,alias=db,driver-opt=key=value`.
 * Source: `cli: opts/network.go`; errors checked against the real client. Addresses are read and, for services, not sent.
 */

import type { NetworkAttachmentConfig } from '../../docker/engine-api.ts';
import { orThrow, ParseError, type ParseResult, parsed, tryParse } from '../../lib/go-template/parse-result.ts';
import { parseCsv } from './csv.ts';
import { cut } from './cut.ts';
import { parseDecimalInt } from './go-number.ts';

/** Reads one `--network`; `Target` is the name or ID as typed. */
export function parseNetworkAttachment(text: string): ParseResult<NetworkAttachmentConfig> {
  if (!/\w+=\w+/.test(text)) return parsed({ Target: text });
  return tryParse(() => {
    const attachment: NetworkAttachmentConfig = {};
    for (const field of orThrow(parseCsv(text))) setField(attachment, field);
    if (!attachment.Target) throw new ParseError('network name/id is not specified');
    return attachment;
  });
}

const ADDRESS_KEYS = ['ip', 'ip6', 'mac-address', 'link-local-ip'];

function setField(attachment: NetworkAttachmentConfig, field: string): void {
  const { head, rest } = cut(field.toLowerCase(), '=');
  if (rest === null || head === '') throw new ParseError(`invalid field ${field}`);
  const [key, value] = [head.trim(), rest.trim()];
  if (key === 'name') attachment.Target = value;
  else if (key === 'alias') attachment.Aliases = [...(attachment.Aliases ?? []), value];
  else if (key === 'driver-opt') {
    const option = cut(value, '=');
    if (option.rest === null || option.head === '')
      throw new ParseError('invalid key value pair format in driver options');
    attachment.DriverOpts = { ...attachment.DriverOpts, [option.head.trim()]: option.rest.trim() };
  } else if (key === 'gw-priority') {
    const priority = parseDecimalInt(value);
    if (!priority.ok) throw new ParseError(`invalid gw-priority (${value}): ${priority.message.replace(/^.*: /, '')}`);
  } else if (!ADDRESS_KEYS.includes(key)) throw new ParseError(`invalid field key ${key}`);
}
