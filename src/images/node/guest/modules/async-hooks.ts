/** `node:async_hooks`. Nothing here has an asynchronous context, so a resource has none to restore. */

type Operation = (...args: unknown[]) => unknown;

class AsyncResource {
  static bind(operation: Operation, _type?: string, self?: unknown): Operation {
    return self === undefined ? operation : operation.bind(self);
  }

  bind(operation: Operation, self?: unknown): Operation {
    return AsyncResource.bind(operation, '', self);
  }

  runInAsyncScope(operation: Operation, self?: unknown, ...args: unknown[]): unknown {
    return operation.apply(self, args);
  }

  emitDestroy(): this {
    return this;
  }
}

export default { AsyncResource };
