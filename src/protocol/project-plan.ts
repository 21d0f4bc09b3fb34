/** The plan of Build and deploy for the workspace's folder. */

/** Something that the project lacks, and how to supply it. */
export interface ProjectNeed {
  text: string;
  /** A command that supplies it. */
  command?: string;
  /** The texts that supply it, by their names in the folder, and the label of the button that writes them. */
  edit?: { label: string; files: Readonly<Record<string, string>> };
  /** The commands may still be what the user wants. */
  isOptional?: true;
}

export interface ProjectPlan {
  /** Each runs only if the one before has succeeded. */
  commands: readonly string[];
  need?: ProjectNeed;
}

/** One step of the instructions for real hosts. Backticks mark code in `text` and `places`. */
export interface ExportStep {
  text: string;
  commands?: readonly string[];
  /** Lines of the stack files. */
  places?: readonly string[];
}

/** A project as it leaves for real hosts. */
export interface ProjectExport {
  name: string;
  /** The folder's files, and instructions for the deployment. */
  files: Readonly<Record<string, string>>;
  steps: readonly ExportStep[];
}
