/** Finds the words that the glossary has replaced with one for each thing. */

const SYNONYMS =
  /\b(scenes?|presets?|stor(y|ies)|chapters?|challenges?|puzzles?|incidents?|homework|tour|timeline|scrubber|autosave[sd]?|findings|(this|your|saved) session|(next|previous) moment)\b/i;

/** Code, links' addresses and placeholders do not count. */
export const usesSynonym = (text: string): boolean =>
  SYNONYMS.test(text.replace(/`[^`]*`|\]\([^)]*\)|\{\w+[,}]|incident-\d/g, ''));
