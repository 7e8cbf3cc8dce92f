import { parseJson, stringifyJson } from './json.js';
import { idleSeconds } from './session.js';

/** @typedef {Record<string, unknown>} Query null, undefined and '' are left out; an array repeats its key */
/** @typedef {{query?: Query, signal?: AbortSignal}} RequestOptions */

/** The base of the server's routes, also below the path of a reverse proxy. */
export const SERVER = Object.assign(new URL('../', document.baseURI), { username: '', password: '' });

const CONSOLE_API = new URL('console/api/', SERVER);

/** The event after a request that the server has refused to its user. */
export const REFUSED = 'millrace:refused';

/** A failed request. The message is one line for the user. */
export class ApiError extends Error {
  /**
   * @param {number} status 0 when no answer came
   * @param {string} message
   * @param {any} [body]
   * @param {number} [retryAfterMs] the wait that the server asks for
   */
  constructor(status, message, body, retryAfterMs = 0) {
    super(message);
    this.status = status;
    this.body = body;
    this.retryAfterMs = retryAfterMs;
  }
}

/** @param {Query} query */
export function queryString(query) {
  const pairs = Object.entries(query).flatMap(([key, values]) => [values].flat()
    .filter(value => value !== undefined && value !== null && value !== '')
    .map(value => [key, String(value)]));
  return pairs.length ? `?${new URLSearchParams(pairs)}` : '';
}

/**
 * Encodes the names in a path: path`/connectors/${name}/status`.
 * @param {TemplateStringsArray} parts
 * @param {unknown[]} names
 */
export function path(parts, ...names) {
  return String.raw(parts, ...names.map(name => encodeURIComponent(String(name))));
}

/**
 * Returns the address of a route.
 * @param {string} route below /console/api/, or below the server's root if it begins with a slash
 * @param {Query} [query]
 */
export function apiUrl(route, query = {}) {
  // A browser resolves these segments, even encoded ones, and would call another route.
  if (/(^|\/)\.\.?(\/|\?|$)/.test(route)) {
    throw new ApiError(400, 'A browser can\'t send the names "." and ".." in a path: use the millrace command');
  }
  return (route.startsWith('/') ? SERVER.href + route.slice(1) : CONSOLE_API.href + route) + queryString(query);
}

/**
 * @param {string} method
 * @param {string} route
 * @param {unknown} body
 * @param {RequestOptions} options
 * @returns {Promise<any>} null for an empty answer
 */
async function request(method, route, body, { query, signal } = {}) {
  const url = apiUrl(route, query);
  let response, text;
  try {
    response = await fetch(url, {
      method,
      signal,
      cache: 'no-store',
      headers: {
        Accept: 'application/json',
        'X-Requested-With': 'millrace-console', // The session's cookie counts only with it, and a REST extension may ask for a password.
        'X-Millrace-Idle': String(idleSeconds()),
        ...(body !== undefined && { 'Content-Type': 'application/json' }),
      },
      body: body === undefined ? undefined : stringifyJson(body),
    });
    text = await response.text();
  } catch (error) {
    throw signal?.aborted ? error : new ApiError(0, 'The server does not answer: check that it is running');
  }
  const isJson = response.headers.get('Content-Type')?.includes('json');
  const answer = text && isJson ? parseJson(text) : text || null;
  if (!response.ok) {
    const { status, headers } = response;
    if ([401, 403].includes(status) && route !== 'session') dispatchEvent(new Event(REFUSED));
    throw new ApiError(status, answer?.message ?? `The server answered with status ${status}`, answer, 1000 * Number(headers.get('Retry-After')) || 0);
  }
  return answer;
}

/** @typedef {(route: string, body?: unknown, options?: RequestOptions) => Promise<any>} Send */

/** Calls the server. Routes are those of {@link apiUrl}; failures are an {@link ApiError}. */
export const api = {
  /** @type {(route: string, options?: RequestOptions) => Promise<any>} */
  get: (route, options) => request('GET', route, undefined, options),
  /** @type {Send} */
  post: (route, body, options) => request('POST', route, body, options),
  /** @type {Send} */
  put: (route, body, options) => request('PUT', route, body, options),
  /** @type {Send} */
  patch: (route, body, options) => request('PATCH', route, body, options),
  /** @type {(route: string, options?: RequestOptions) => Promise<any>} */
  delete: (route, options) => request('DELETE', route, undefined, options),
};

/** @param {unknown} error */
export function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}
