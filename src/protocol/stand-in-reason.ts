/** Why the user's own code does not run, so that a stand-in plays it. */
export type StandInReason =
  /** It is not JavaScript for Node.js. */
  | { readonly is: 'language' }
  /** It uses an installed package that is not simulated. */
  | { readonly is: 'package'; readonly name: string }
  /** It starts with more than `node FILE`, such as `pm2-runtime app.js`. */
  | { readonly is: 'command'; readonly command: string }
  /** Its file is missing, but may come from a build step that was left out, or from a host's folder. */
  | { readonly is: 'missing-file'; readonly file: string };
