/** `node:worker_threads`, which packages ask whether they run in the main thread. */

export default { isMainThread: true, isInternalThread: false, threadId: 0, parentPort: null, workerData: null };
