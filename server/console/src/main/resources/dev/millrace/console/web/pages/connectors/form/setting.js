import { breakable, Button, html, useId } from '../../../ui/index.js';
import { HIDDEN, itemsOf } from './config.js';

/** @typedef {import('./fields.js').Field} Field */
/**
 * @typedef {object} Form the state that all fields share
 * @property {import('../shared.js').Config} config
 * @property {import('../shared.js').Config} [stored] undefined for a new connector
 * @property {(config: import('../shared.js').Config) => void} replace
 * @property {(name: string, value: string) => void} set
 * @property {(field: Field) => string[]} errorsOf
 */

/** Settings whose values usually have several lines. */
const LONG = /(^|\.)(query|set|condition|description)$/;
const CHOICES_SHOWN_MAX = 40;

/**
 * Returns the label of a choice. A class shows its own name first.
 * @param {string} choice
 */
export const choiceLabel = choice => choice.replace(/^([a-z]\w*(?:\.\w+)+)\.([A-Z][\w$]*)$/, '$2 ($1)');

/** @param {{field: Field, form: Form, attributes: object}} props */
function Control({ field, form, attributes }) {
  const { name, type, default_value: standard } = field;
  const value = form.config[name] ?? '';
  /** @param {{currentTarget: HTMLInputElement}} event */
  const onInput = event => form.set(name, event.currentTarget.value);
  const common = { class: 'input', autocomplete: 'off', autocapitalize: 'off', spellcheck: false, ...attributes };
  if (form.stored && name === 'name' && value === form.stored.name) return html`<input ...${common} value=${value} disabled />`;
  if (field.secret || (form.stored?.[name] === HIDDEN && !value.startsWith('${'))) {
    const kept = value === HIDDEN;
    const fallback = form.stored?.[name] === HIDDEN ? HIDDEN : '';
    return html`
      <input ...${common} type="password" autocomplete="new-password" value=${kept ? '' : value} placeholder=${kept ? 'Stored, and unchanged' : ''}
        onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ event) => form.set(name, event.currentTarget.value || fallback)} />
      ${kept && html`<${Button} kind="quiet" icon="trash" label="Remove ${name}" onClick=${() => form.set(name, '')} />`}`;
  }
  const choices = type === 'BOOLEAN' ? ['true', 'false'] : field.choices;
  if (choices.length && type !== 'LIST') {
    return html`
      <select ...${common} value=${value} onChange=${onInput}>
        <option value="">${standard ? `Default: ${choiceLabel(standard)}` : field.required ? 'Choose…' : 'Not set'}</option>
        ${[...new Set([...choices, value])].filter(Boolean).map(choice => html`<option key=${choice} value=${choice}>${choiceLabel(choice)}</option>`)}
      </select>`;
  }
  // A field of one line would drop the line breaks of a value.
  return LONG.test(name) || value.includes('\n')
    ? html`<textarea ...${common} class="input mono" rows=${Math.min(12, value.split('\n').length + 1)} value=${value} onInput=${onInput} />`
    : html`<input ...${common} value=${value} placeholder=${standard ? `Default: ${standard}` : ''} onInput=${onInput} />`;
}

/** @param {{field: Field, form: Form}} props */
function ListChoices({ field: { name, choices }, form }) {
  const items = itemsOf(form.config[name]);
  /** @param {string} choice */
  const toggle = choice => form.set(name, (items.includes(choice) ? items.filter(item => item !== choice) : [...items, choice]).join(','));
  return html`
    <div class="row">
      ${choices.slice(0, CHOICES_SHOWN_MAX).map(choice => html`
        <${Button} aria-pressed=${items.includes(choice)} onClick=${() => toggle(choice)}>${choice}<//>`)}
      ${choices.length > CHOICES_SHOWN_MAX && html`<span class="muted small">and ${choices.length - CHOICES_SHOWN_MAX} more</span>`}
    </div>`;
}

/**
 * One setting: its name and documentation, its control, and its errors.
 * @param {{field: Field, form: Form, prefix?: string}} props the label leaves out the prefix
 */
export function Setting({ field, form, prefix = '' }) {
  const id = useId();
  const errors = form.errorsOf(field);
  const attributes = { id, 'data-setting': field.name, 'aria-invalid': errors.length > 0, 'aria-describedby': `${id}-errors ${id}-hint` };
  // Some plugins document their settings in HTML.
  const documentation = field.documentation?.replace(/<\/?(code|p|b|i|em|br|ul|li|a)\b[^<>]*>/g, ' ');
  return html`
    <div class="setting">
      <div>
        <label class="mono" for=${id}>${breakable(field.name.slice(prefix.length))}</label>${field.required && html`<span class="faint small"> required</span>`}
        ${!field.unknown && html`<p id="${id}-hint" class="field-hint">${documentation}</p>`}
      </div>
      <div>
        <div class="control"><${Control} field=${field} form=${form} attributes=${attributes} /></div>
        ${field.type === 'LIST' && field.choices.length > 0 && html`<${ListChoices} field=${field} form=${form} />`}
        <div id="${id}-errors" aria-live="polite">
          ${errors.map(error => html`<p class="field-error">${error}</p>`)}
          ${field.unknown && html`<p class="small toned warn">${documentation}</p>`}
        </div>
      </div>
    </div>`;
}
