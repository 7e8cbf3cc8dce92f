import htm from '../vendor/htm.js';
import { h } from '../vendor/preact.js';

export { createContext, Fragment, render } from '../vendor/preact.js';
export {
  useCallback, useContext, useEffect, useErrorBoundary, useId, useLayoutEffect, useMemo, useReducer, useRef, useState,
} from '../vendor/hooks.js';

/** @typedef {import('../vendor/preact.js').ComponentChildren} Children */

/** Builds elements from a template. Inserted values are always text or properties, never markup. */
export const html = htm.bind(h);
