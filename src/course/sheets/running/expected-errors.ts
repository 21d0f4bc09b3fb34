/** Checks whether a lab sheet shows the error that a command got, allowing for other ids and Docker versions. */

const EQUIVALENT_WORDINGS = [
  /not a swarm manager/i,
  /already part of a swarm/i,
  /connection refused|failed to connect|couldn't connect|can't connect/i,
  /could(n't| not) resolve|bad address|unknown host|can't (resolve|find)|not known|name resolution/i,
  /100(\.0)?% packet loss|host unreachable/i,
  /is already in use|already allocated/i,
  /already exists|conflicts with an existing/i,
  /does not have a leader|deadline exceeded/i,
  /permission denied/i,
  /read-only file system/i,
  /is in use by/i,
  /needs to be unlocked/i,
];
const MISSING = /no such|not found/i;
const ERROR = /error|fail|unable|cannot|can't|invalid|denied|requires|not |no such/i;
const COMMON_WORDS = new Set('error response from daemon rpc code desc no such not found or status'.split(' '));
/** The share of the message's words that the sheet must print. */
const MIN_SHARED_WORDS = 0.8;

/** Returns the words of a message without ids and numbers, which differ anyway. */
const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[\w-]+/g) ?? []).filter((word) => !/^\d+$|^\w{25}$|^[\da-f]{12,}$/.test(word));

/** A well-known error matches any equivalent wording, a "not found" needs the same names, and any other most words. */
export function isErrorShown(error: string, printed: string): boolean {
  // Drops table rows, because an ERROR column describes tasks and not this command.
  const text = printed
    .slice(0, 4000)
    .split('\n')
    .filter((line) => !/\S {2,}\S.* {2,}\S/.test(line))
    .join(' ')
    .replace(/\s+/g, ' ');
  const wording = EQUIVALENT_WORDINGS.find((pattern) => pattern.test(error));
  if (wording) return wording.test(text);
  const shown = new Set(wordsOf(text));
  const errorWords = wordsOf(error).filter((word) => !COMMON_WORDS.has(word));
  const isShown = (word: string): boolean => shown.has(word);
  if (MISSING.test(error)) {
    const names = errorWords.filter((word) => !/^(service|task|container|object|node|network)$/.test(word));
    return MISSING.test(text) && names.every(isShown);
  }
  return (
    errorWords.length >= 3 &&
    ERROR.test(text) === ERROR.test(error) &&
    errorWords.filter(isShown).length >= MIN_SHARED_WORDS * errorWords.length
  );
}
