/** @type {Map<string, Promise<unknown>>} */
const loaded = new Map();

/**
 * Loads a style sheet once: await loadStyles(import.meta.resolve('./topics.css')).
 * @param {string} url
 */
export function loadStyles(url) {
  if (!loaded.has(url)) {
    loaded.set(url, new Promise((resolve, reject) => {
      const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: url, onload: resolve });
      link.onerror = () => reject(new Error(`${url} could not be loaded`));
      document.head.append(link);
    }));
  }
  return loaded.get(url);
}
