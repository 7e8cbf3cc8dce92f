import { ExactNumber, parseJson } from '../../../ui/index.js';

/** @typedef {import('../shared.js').Config} Config */

/** Stands for a stored secret, also as a part of a value. */
export const HIDDEN = '[hidden]';

/** A stored secret, or a reference to a config provider. */
const SECRET = /\[hidden]|\$\{[^}]*:/;
const ADDRESS = /(^|[._-])(urls?|uris?|hosts?|hostnames?|servers?|endpoints?|address(es)?|ports?|nodes)$/i;

/**
 * Returns whether a setting says where the connector connects.
 * @param {string} name
 * @param {string} [value]
 */
export const isAddress = (name, value = '') => ADDRESS.test(name) || value.includes('://');

/**
 * Returns the settings whose values differ.
 * @param {Config} one
 * @param {Config} other
 */
export const differences = (one, other) => Object.keys({ ...one, ...other }).filter(name => one[name] !== other[name]);

/**
 * Returns the changed addresses to which a config would send stored secrets.
 * @param {Config} config
 * @param {Config} stored
 */
export function redirectedSecrets(config, stored) {
  const keepsSecret = Object.keys(stored).some(name => SECRET.test(stored[name]) && SECRET.test(config[name] ?? ''));
  return keepsSecret ? differences(config, stored).filter(name => isAddress(name, config[name])) : [];
}

/**
 * Returns a config with another value. An empty value removes the setting.
 * @param {Config} config
 * @param {string} name
 * @param {string} value
 */
export function withValue(config, name, value) {
  return value ? { ...config, [name]: value } : Object.fromEntries(Object.entries(config).filter(([each]) => each !== name));
}

/** @param {string} [value] of a setting of the type LIST */
export const itemsOf = (value = '') => [...new Set(value.split(',').map(item => item.trim()).filter(Boolean))];

/**
 * Writes a config as JSON, with typed secrets hidden like stored ones.
 * @param {Config} config
 * @param {Set<string>} secretNames
 * @returns {{text: string, secrets: Config}} the secrets are those that the text hides
 */
export function toJson(config, secretNames) {
  const secrets = Object.entries(config).filter(([name, value]) => value && secretNames.has(name));
  const masks = Object.fromEntries(secrets.map(([name]) => [name, HIDDEN]));
  return { text: JSON.stringify({ ...config, ...masks }, null, 2), secrets: Object.fromEntries(secrets) };
}

/**
 * Reads flat settings, or the body of POST /connectors.
 * @param {string} text
 * @param {Config} secrets those that the text hides
 * @returns {Config}
 */
export function fromJson(text, secrets) {
  const json = parseJson(text.replace(/^\uFEFF/, ''));
  /** @param {unknown} value */
  const isObject = value => value?.constructor === Object;
  if (!isObject(json)) throw new Error('Expected an object of settings');
  const settings = isObject(json.config) ? { ...json.name !== undefined && { name: json.name }, ...json.config } : json;
  return Object.fromEntries(Object.entries(settings).map(([name, value]) => {
    if (typeof value === 'object' && !(value instanceof ExactNumber)) {
      throw new Error(`${name} is no text, number or boolean: write a list with commas, and leave out a setting without a value`);
    }
    return [name, value === HIDDEN ? secrets[name] ?? HIDDEN : String(value)];
  }));
}
