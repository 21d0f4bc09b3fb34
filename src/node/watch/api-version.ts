/**
 * Negotiates the Engine API's version as the docker client does: the daemon's newest, but no newer than the one that
 * this program was written for. Requests without a version are deprecated.
 * Source: `moby: client/client.go` (`negotiateAPIVersionPing`), `daemon/server/middleware/version.go`.
 */
import { API_VERSION, compareVersions } from '../../docker/docker-version.ts';
import type { ApiResponse } from '../../protocol/api.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { text } from '../../protocol/untrusted.ts';

export class ApiVersion {
  /** The start of every path, such as `/v1.47`. Null until a ping has been answered. */
  prefix: string | null = null;
  #newest = API_VERSION;

  /** An address that names no version, such as a proxy that forbids pings, gets requests without one. */
  notePing({ status, headers }: ApiResponse): void {
    const offered = headers['api-version'] ?? '';
    if (/^\d+\.\d+$/.test(offered))
      this.prefix = `/v${compareVersions(offered, this.#newest) < 0 ? offered : this.#newest}`;
    else if (status < 500) this.prefix = '';
  }

  /** Negotiates anew if the daemon refuses the version, as it may after an upgrade. */
  noteResponse({ status, body }: ApiResponse): void {
    if (status !== 400) return;
    const refusal = /^client version \S+ is too (old|new)\D*(\d+\.\d+)/.exec(text(fieldsOf(body), 'message'));
    if (!refusal) return;
    this.prefix = null;
    if (refusal[1] === 'old' && compareVersions(refusal[2]!, this.#newest) > 0) this.#newest = refusal[2]!;
  }
}
