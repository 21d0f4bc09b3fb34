/** Anything but a `file:` URL stays as it is. */
export const pathOfUrl = (url: string): string =>
  url.startsWith('file://') ? decodeURIComponent(url.slice('file://'.length)) : url;
