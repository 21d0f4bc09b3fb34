/** Loads only this function of fflate, and only when a zip is opened. */
export { unzipSync } from 'fflate';
