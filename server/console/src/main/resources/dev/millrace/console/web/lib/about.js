import { api } from './api.js';

/** The node that serves the page. Filled before the first page is drawn. */
export const about = { worker: false, registry: false, bootstrapServers: '', registryUrl: '' };

/** @param {AbortSignal} signal */
export async function loadAbout(signal) {
  return Object.assign(about, await api.get('about', { signal }));
}
