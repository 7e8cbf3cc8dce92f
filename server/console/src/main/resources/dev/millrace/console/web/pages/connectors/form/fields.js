import { api, path } from '../../../ui/index.js';
import { HIDDEN, itemsOf } from './config.js';

/** @typedef {import('../shared.js').Config} Config */
/**
 * @typedef {object} Definition
 * @property {string} name
 * @property {string} type
 * @property {boolean} required
 * @property {string | null} default_value
 * @property {string} importance
 * @property {string | null} documentation
 * @property {string | null} group
 * @property {string[]} [allowed] the values that its validator lists
 */
/** @typedef {{name: string, value: string | null, recommended_values: string[], errors: string[], visible: boolean}} Verdict */
/** @typedef {{configs: {definition: Definition | null, value: Verdict}[], config?: Config}} Validation the answer for a config */
/** @typedef {Definition & {choices: string[], errors: string[], secret: boolean, unknown: boolean}} Field */
/** @typedef {{title: string, fields: Field[], chain?: 'transforms' | 'predicates', open?: boolean}} Group */

/** The groups of the settings that all connectors have. The plugin's own groups come first. */
const COMMON_GROUPS = ['Common', 'Error Handling', 'Topic Creation', 'Exactly Once Support', 'offsets.topic'];
const FIRST = ['name', 'topics', 'topics.regex'];
const CONVERTER = /^(key|value|header)\.converter(\.|$)/;
const SET_BY_WORKER = /^(key|value|header)\.converter\.converter\.type$/;
const CLIENT = /^(producer|consumer|admin)\.override\./;

/**
 * @param {string} plugin
 * @param {AbortSignal} signal
 * @returns {Promise<Definition[]>}
 */
export async function loadDefinitions(plugin, signal) {
  /** @type {[Definition[], Record<string, string[]>]} */
  const [definitions, allowed] = await Promise.all([
    api.get(path`/connector-plugins/${plugin}/config`, { signal }),
    api.get('connectors/allowed-values', { query: { plugin }, signal }),
  ]);
  return definitions.map(definition => ({ ...definition, allowed: allowed[definition.name] }));
}

/**
 * Returns a field for each defined setting, and for each other one in the config.
 * @param {Definition[]} definitions those of the plugin
 * @param {Validation | undefined} validation adds those of transforms and converters
 * @param {Config} config
 * @returns {Field[]}
 */
export function fieldsOf(definitions, validation, config) {
  const own = new Map(definitions.map(definition => [definition.name, definition]));
  const judged = new Map(validation?.configs.map(setting => [setting.value.name, setting]));
  return [...new Set([...own.keys(), ...judged.keys(), ...Object.keys(config)])].flatMap(name => {
    const { definition = own.get(name), value: verdict } = judged.get(name) ?? {};
    const missing = definition?.required && validation?.config && !Object.hasOwn(validation.config, name);
    const errors = (verdict?.errors ?? []).map((error, index) => missing && index === 0 ? 'This setting is required' : error);
    const given = Object.hasOwn(config, name);
    // The worker defines an unknown setting without a group, and with its warning as the documentation.
    const unknown = !own.has(name) && Boolean(definition) && !definition?.group && !CONVERTER.test(name) && !CLIENT.test(name);
    if (!given && !errors.length && (unknown || verdict?.visible === false || SET_BY_WORKER.test(name))) return [];
    return [{
      type: 'STRING', required: false, default_value: null, importance: 'LOW', documentation: null, group: null,
      ...definition, name, errors, unknown,
      choices: verdict?.recommended_values.length ? verdict.recommended_values : own.get(name)?.allowed ?? [],
      secret: (definition?.type === 'PASSWORD' || verdict?.value === HIDDEN || config[name] === HIDDEN) && !config[name]?.startsWith('${'),
    }];
  });
}

/**
 * Returns the title of a field's group.
 * @param {Field} field
 * @param {Config} config
 */
function titleOf({ name, group, required, importance }, config) {
  for (const [chain, title] of [['transforms', 'Transforms'], ['predicates', 'Predicates']]) {
    if (name === chain || itemsOf(config[chain]).some(alias => name.startsWith(`${chain}.${alias}.`))) return title;
  }
  if (CONVERTER.test(name)) return 'Converters';
  if (name === 'connector.class') return 'Common';
  if (FIRST.includes(name) || required || (importance === 'HIGH' && !COMMON_GROUPS.includes(group ?? ''))) return 'Essentials';
  return group === 'offsets.topic' ? 'Common' : group || 'More settings';
}

/** @param {Field} field */
const urgency = ({ name, required }) => name === 'name' ? 0 : required ? 1 : FIRST.includes(name) ? 2 : 3;

/**
 * Arranges the fields: the required and important ones, the plugin's groups, the stages of a record, and the rest.
 * @param {Field[]} fields
 * @param {Config} config
 * @returns {Group[]}
 */
export function groupsOf(fields, config) {
  /** @type {Map<string, Field[]>} */
  const byTitle = new Map([['Essentials', []]]);
  for (const field of fields) {
    const title = titleOf(field, config);
    byTitle.set(title, [...byTitle.get(title) ?? [], field]);
  }
  byTitle.get('Essentials')?.sort((a, b) => urgency(a) - urgency(b));
  const last = ['Transforms', 'Predicates', 'Converters', ...COMMON_GROUPS];
  return [...byTitle].sort(([a], [b]) => last.indexOf(a) - last.indexOf(b)).map(([title, members]) => ({
    title,
    fields: members,
    chain: title === 'Transforms' ? 'transforms' : title === 'Predicates' ? 'predicates' : undefined,
    open: title === 'Essentials',
  }));
}

/**
 * Returns the fields whose name or documentation contains a text, those with it in the name first.
 * @param {Field[]} fields
 * @param {string} text
 */
export function search(fields, text) {
  /** @param {string | null} where */
  const isIn = where => where?.toLowerCase().includes(text.trim().toLowerCase());
  return [...fields.filter(field => isIn(field.name)), ...fields.filter(field => !isIn(field.name) && isIn(field.documentation))];
}
