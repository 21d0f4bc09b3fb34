/** Why an image's software does not run, so that a stand-in plays it. */
export type StandInReason =
  /** It is not JavaScript for Node.js. */
  | { readonly is: 'language'; readonly name?: string }
  /** It uses a package that cannot be loaded. Without `why`, that is neither built in nor in the project's `node_modules`. */
  | { readonly is: 'package'; readonly name: string; readonly why?: 'mongodb' | 'native' | 'too-large' }
  /** It starts with more than `node FILE`, such as `pm2-runtime app.js`. */
  | { readonly is: 'command'; readonly command: string }
  /** Its file is missing, but may come from a build step that was left out, or from a host's folder. */
  | {
      readonly is: 'missing-file';
      readonly file: string;
      /** The target of the bind mount that would have to hold it. */
      readonly mount?: string;
      /** The build tool that has not run, such as `nest build`. */
      readonly skippedBuild?: string;
    }
  /** It is a well-known server without a model, such as MongoDB. */
  | { readonly is: 'software'; readonly name: string }
  /** Its image is unknown, and was not built here. */
  | { readonly is: 'image' }
  /** `x-swarmscope` or a label asks for a stand-in, or defines a server. */
  | { readonly is: 'defined' };
