/**
 * The first script of a SCORM package. It replaces the browser's storage with one in memory, because everyone who uses
 * this browser shares the platform's origin. Only work that the platform lacks goes into the real one.
 */
Object.defineProperty(window, 'browserStorage', { get: Object.getOwnPropertyDescriptor(window, 'localStorage').get });

for (const name of ['localStorage', 'sessionStorage']) {
  const methods = {
    getItem: (key) => (Object.hasOwn(storage, key) ? storage[key] : null),
    setItem(key, value) {
      storage[key] = String(value);
    },
    removeItem(key) {
      delete storage[key];
    },
  };
  const storage = Object.create(methods);
  Object.defineProperty(window, name, { value: storage });
}

// Other pages of the origin still use the real storage, and the page would take over what they save.
addEventListener('storage', (event) => event.stopImmediatePropagation());
