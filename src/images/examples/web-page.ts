/** Pages and forms of the example applications. */

import type { AppRequest } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import { formFields, jsonObject } from '../servers/http-server.ts';

export function errorLine(text: string): string {
  return `<p class="error">${escapeHtml(text)}</p>`;
}

/** Parses a form or a JSON body. Values are trimmed. */
export function submittedFields({ body }: AppRequest): Record<string, string | undefined> {
  const fields = Object.entries(jsonObject(body) ?? formFields(body));
  return Object.fromEntries(
    fields.flatMap(([name, value]) => (typeof value === 'object' ? [] : [[name, String(value).trim()]])),
  );
}
