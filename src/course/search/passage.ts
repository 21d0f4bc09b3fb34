/** The unit of the search: a few sentences that can be read by themselves. The build collects them (`sources`). */

/** The URL of all passages, relative to the simulator. */
export const PASSAGES_FILE = 'docs/search.json';

export interface Passage {
  /**
   * A `lesson` is only a title and a description. A `command` is from docker's help, and can be a flag.
   * A `contributor` is from one of the manual's pages about the project's code.
   */
  kind: 'term' | 'lesson' | 'step' | 'command' | 'manual' | 'contributor';
  title: string;
  /** The larger whole: the title of a lesson or page, or the commands that have a flag. It can be empty. */
  source: string;
  /** Lines of plain text, with code in backquotes. */
  text: string;
  /** Further words that find it, such as the English ids of its terms. */
  keywords?: string;
  /** A paraphrase in a student's words. It is searched like the text, but not shown. */
  purpose?: string;
  /** A command line from a lesson. It is shown, but not searched. */
  example?: string;
  /** The page that says more, relative to the simulator. */
  address?: string;
  /** The id of its lesson. */
  lesson?: string;
  /** Its step sums up the lesson. */
  isRecap?: true;
  /** Its step is in a lesson outside Essentials. */
  isAdvanced?: true;
  /** The command whose help has it. */
  command?: string;
  /** Scales its score; 1 by default. */
  weight?: number;
}
