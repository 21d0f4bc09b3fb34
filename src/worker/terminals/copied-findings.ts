/**
 * The findings about a request that was typed in paused time, and so ran on a copy. They outlast the copy, as those of
 * any request do: for 20 s, or until the user's next attempt.
 */
import { SHOWN_FOR } from '../../diagnosis/findings/last-failure.ts';
import { reasonFor, reasonForReply } from '../../diagnosis/findings/symptoms.ts';
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import type { LastAction } from '../../protocol/last-action.ts';
import type { TypedRequest } from '../../protocol/request-story.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';

const ABOUT_REQUEST: readonly FindingCode[] = ['request-failed', 'port-not-published'];
const ABOUT_COMMAND: readonly FindingCode[] = ['command-refused', 'command-failed'];

export class CopiedFindings {
  readonly request: TypedRequest;
  readonly #findings: readonly Finding[];
  readonly #original: World;
  /** The original's state when the request was typed. */
  readonly #then: Pick<World, 'now' | 'typedRequest' | 'commands'>;

  constructor(request: TypedRequest, copy: World, original: World) {
    const { findings } = diagnose(copy, copy.snapshot());
    const own = findings.filter(({ code }) => ABOUT_REQUEST.includes(code));
    const all = [...own.map((one) => reasonFor(one, findings)), reasonForReply(request, findings)];
    const reasons = new Set(all.filter((one) => one !== undefined));
    const { now, typedRequest, commands } = original;
    this.request = request;
    // No Why can open the events of a copy.
    this.#findings = [...own, ...reasons].map((one) => ({ ...one, event: 0 }));
    this.#original = original;
    this.#then = { now, typedRequest, commands };
  }

  /** Returns true if the request is still the user's latest attempt. */
  holds(shown: World, lastAction: LastAction | null | undefined): boolean {
    const { now, typedRequest, commands } = this.#then;
    const { failed } = shown.commands;
    const hasActed = (lastAction?.at ?? 0) > now || shown.typedRequest !== typedRequest;
    const isRecent = shown.now >= now && shown.now - now < SHOWN_FOR;
    return shown === this.#original && isRecent && !hasActed && (!failed || failed === commands.failed);
  }

  /** They take the place of the findings about earlier attempts. */
  addTo(findings: readonly Finding[]): Finding[] {
    const isReplaced = ({ id, code }: Finding): boolean =>
      ABOUT_REQUEST.includes(code) || ABOUT_COMMAND.includes(code) || this.#findings.some((one) => one.id === id);
    return [...findings.filter((finding) => !isReplaced(finding)), ...this.#findings];
  }
}
