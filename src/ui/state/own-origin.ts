/** Returns the target for a message to this page's own frame or parent. A page on a disk has no origin to name. */
export const ownOrigin = (): string => (location.protocol === 'file:' ? '*' : location.origin);
