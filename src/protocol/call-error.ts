/** A page's call cannot be carried out. The page gets the message, and the simulation continues. */
export class CallError extends Error {}
