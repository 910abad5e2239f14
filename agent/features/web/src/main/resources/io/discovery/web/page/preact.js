// Preact with its hooks and htm as one module. The ES module of the hooks imports Preact by a bare
// name, which needs an inline import map; so index.html loads the two UMD files instead.

import htm from './vendor/htm.module.js';

export const { createContext, render } = globalThis.preact;
export const { useContext, useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } = globalThis.preactHooks;

/** An override of the direction in a reason or an output would reverse the rest of its line. */
function escaped(child) {
  if (Array.isArray(child)) return child.map(escaped);
  return typeof child === 'string' ? child.replace(/[\u202a-\u202e\u2066-\u2069]/g, (mark) => `\\u${mark.charCodeAt(0).toString(16)}`) : child;
}

export const html = htm.bind(function element(type, props, ...children) {
  // Turns htm's cache of static elements off: a cached element keeps its first tree in memory.
  this[0] = 3;
  return globalThis.preact.h(type, props, ...escaped(children));
});
