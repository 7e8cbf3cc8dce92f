import { ActionButton, api, html, SelectField, useState } from '../../ui/index.js';
import { withRegistry } from '../records/commands.js';

/** @type {Record<string, string>} */
const RULES = {
  BACKWARD: 'a new version must read the records of the latest one',
  BACKWARD_TRANSITIVE: 'a new version must read the records of all earlier ones',
  FORWARD: 'the latest version must read the records of a new one',
  FORWARD_TRANSITIVE: 'all earlier versions must read the records of a new one',
  FULL: 'a new version and the latest one must read each other',
  FULL_TRANSITIVE: 'a new version and all earlier ones must read each other',
  NONE: 'any new version is accepted, even if it breaks its readers',
};

/**
 * A subject's compatibility level, with the action that changes it.
 * @param {{subject: string, level: string, own: boolean}} props own is false for the level of the registry
 */
export function Compatibility({ subject, level, own }) {
  const [chosen = own ? level : '', choose] = useState(/** @type {string | undefined} */ (undefined));
  return html`
    <div class="row">
      <span>${level}<span class="muted">${own ? '' : ', from the registry'}: ${RULES[level]}</span></span>
      <${ActionButton} label="Change" kind="quiet" icon="edit" title="Compatibility of ${subject}" confirm="Set the level"
          command=${withRegistry('schemas compatibility', [subject], chosen ? { set: chosen } : { reset: true }, 'none')}
          run=${() => api.put('schemas/compatibility', { level: chosen || null }, { query: { subject } })}
          done=${(/** @type {{level: string}} */ result) => `The level is ${result.level}`}>
        <${SelectField} label="Level" value=${chosen} onChange=${choose} hint=${chosen ? `With this level, ${RULES[chosen]}.` : 'This deletes the subject\'s own config.'}
          options=${[{ value: '', label: 'That of the registry' }, ...Object.keys(RULES)]} />
      <//>
    </div>`;
}
