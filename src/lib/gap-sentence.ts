/** How a server reports a part of its protocol that we lack, as the message of an error. */

const ENDING = ' is not simulated. This is a gap in Swarmscope, not an error in your code.';
const REPORT = new RegExp(`swarmscope: ([^\\0\\r\\n]{1,300}?)${ENDING}`);

export const gapSentence = (what: string): string => `swarmscope: ${what}${ENDING}`;

/** Returns what such a sentence in the text names. */
export const gapIn = (text: string): string | undefined => REPORT.exec(text)?.[1];
