import stream from 'readable-stream/lib/ours/browser.js';

// Node's export is the class that all streams extend.
export default stream.Stream;
