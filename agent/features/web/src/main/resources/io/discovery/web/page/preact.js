// Preact with its hooks and htm as one module. The ES module of the hooks imports Preact by a bare
// name, which needs an inline import map; so index.html loads the two UMD files instead.

import htm from './vendor/htm.module.js';

export const { createContext, render } = globalThis.preact;
export const { useContext, useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } = globalThis.preactHooks;

export const html = htm.bind(function element(...parts) {
  // Turns htm's cache of static elements off: a cached element keeps its first tree in memory.
  this[0] = 3;
  return globalThis.preact.h(...parts);
});
