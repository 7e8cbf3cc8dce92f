import { about } from '../lib/about.js';
import { api, messageOf } from '../lib/api.js';
import { href } from '../lib/router.js';
import { SECTIONS } from '../routes.js';

/** @typedef {{label: string, kind: string, icon: import('../ui/icon.js').IconName, link: string}} Destination */

/** For each list. */
const ASKED_MAX = 20;
const FOUND_MAX = 5;

/**
 * @param {string} label
 * @param {string} kind
 * @param {Destination['icon']} icon
 * @returns {Destination}
 */
const named = (label, kind, icon) => ({ label, kind, icon, link: href([`${kind.toLowerCase()}s`, label]) });

/**
 * The lists that have a page for each name. A list that is still being read answers null.
 * @type {{route: string, type?: string, needs?: 'worker' | 'registry', found: (answer: any) => Destination[]}[]}
 */
const LISTS = [
  { route: 'pipelines', needs: 'worker', found: ({ value }) => value.flatMap((/** @type {{name: string | null}} */ { name }) =>
    name ? [named(name, 'Pipeline', 'pipeline')] : []) },
  { route: 'connectors', needs: 'worker', found: ({ items }) => items.map((/** @type {{name: string}} */ { name }) =>
    named(name, 'Connector', 'connector')) },
  { route: 'connectors', type: 'job', needs: 'worker', found: ({ items }) => items.map((/** @type {{name: string}} */ { name }) =>
    named(name, 'Job', 'job')) },
  { route: 'topics', found: ({ items }) => items.map((/** @type {{name: string}} */ { name }) => named(name, 'Topic', 'topic')) },
  { route: 'groups', found: ({ items }) => items.map((/** @type {{name: string}} */ { name }) => named(name, 'Group', 'group')) },
  { route: 'schemas', needs: 'registry', found: ({ items }) => items.map((/** @type {{subject: string}} */ { subject }) =>
    named(subject, 'Schema', 'schema')) },
];

/**
 * Returns the destinations whose names contain a text: first those that equal it, then those that begin with it.
 * @param {Destination[]} destinations
 * @param {string} search
 */
export function ranked(destinations, search) {
  const text = search.toLowerCase();
  /** @param {Destination} destination */
  const rank = ({ label }) => Number(label.toLowerCase() === text) + Number(label.toLowerCase().startsWith(text));
  return destinations.filter(({ label }) => label.toLowerCase().includes(text)).sort((a, b) => rank(b) - rank(a));
}

/** @type {Destination[]} */
export const PAGES = SECTIONS.map(({ path, label, icon }) => ({ label, kind: 'Page', icon, link: `#/${path}` }));

/**
 * Asks all lists for names that contain a text. A list that fails does not hide the others.
 * @param {string} search
 * @param {AbortSignal} signal
 */
export async function findNames(search, signal) {
  const lists = LISTS.filter(({ needs }) => search && (!needs || about[needs]));
  const answers = await Promise.allSettled(lists.map(async ({ route, type, found }) => {
    const answer = await api.get(route, { query: { type, q: search, limit: ASKED_MAX }, signal });
    return answer ? ranked(found(answer), search).slice(0, FOUND_MAX) : [];
  }));
  return {
    names: answers.flatMap(each => each.status === 'fulfilled' ? each.value : []),
    failure: answers.flatMap(each => each.status === 'rejected' ? [messageOf(each.reason)] : [])[0],
  };
}
