import { html, useEffect, useId, useRef, useState } from '../lib/preact.js';
import { Icon } from './icon.js';

/** @typedef {import('../lib/preact.js').Children} Children */
/** @typedef {{currentTarget: HTMLInputElement}} InputEvent */
/** @typedef {{label: string, hint?: Children, error?: Children, required?: boolean}} FieldProps */
/** @typedef {string | {value: string, label: string}} Choice */

const TYPING_PAUSE_MS = 200;

/**
 * A label, a control, and its hint or error.
 * @param {FieldProps & {children: (control: Record<string, unknown>) => Children}} props the control takes these attributes
 */
export function Field({ label, hint, error, required, children }) {
  const id = useId();
  return html`
    <div class="field">
      <label for=${id}>${label}</label>${required && html`<span class="faint small"> required</span>`}
      ${children({ id, required, 'aria-invalid': Boolean(error), 'aria-describedby': `${id}-notes` })}
      <div id="${id}-notes">
        ${error && html`<p class="field-error">${error}</p>`}${hint && html`<p class="field-hint">${hint}</p>`}
      </div>
    </div>`;
}

/**
 * One line of text, or several with rows. Further properties, such as type and placeholder, go to the element.
 * @param {FieldProps & {value: string, onChange: (value: string) => void, rows?: number, mono?: boolean}} props
 */
export function TextField({ label, hint, error, required, onChange, mono, ...rest }) {
  return html`
    <${Field} ...${{ label, hint, error, required }}>
      ${(/** @type {object} */ control) => html`
        <${rest.rows ? 'textarea' : 'input'} class="input ${mono ? 'mono' : ''}" autocomplete="off" autocapitalize="off" spellcheck=${false}
          onInput=${(/** @type {InputEvent} */ event) => onChange(event.currentTarget.value)} ...${control} ...${rest} />`}
    <//>`;
}

/** @param {Choice} choice */
const labelled = choice => typeof choice === 'string' ? { value: choice, label: choice } : choice;

/** @param {FieldProps & {value: string, options: Choice[], onChange: (value: string) => void}} props */
export function SelectField({ label, hint, error, required, options, onChange, ...rest }) {
  return html`
    <${Field} ...${{ label, hint, error, required }}>
      ${(/** @type {object} */ control) => html`
        <select class="input" onChange=${(/** @type {InputEvent} */ event) => onChange(event.currentTarget.value)} ...${control} ...${rest}>
          ${options.map(labelled).map(option => html`<option key=${option.value} value=${option.value}>${option.label}</option>`)}
        </select>`}
    <//>`;
}

/** @param {{label: string, checked: boolean, onChange: (checked: boolean) => void}} props */
export function Checkbox({ label, onChange, ...rest }) {
  return html`
    <label class="checkbox">
      <input type="checkbox" onChange=${(/** @type {InputEvent} */ event) => onChange(event.currentTarget.checked)} ...${rest} />${label}
    </label>`;
}

/**
 * A choice between a few views.
 * @param {{label: string, value: string, options: Choice[], onChange: (value: string) => void}} props
 */
export function Segmented({ label, value, options, onChange }) {
  return html`
    <div class="segmented" role="group" aria-label=${label}>
      ${options.map(labelled).map(option => html`
        <button type="button" aria-pressed=${option.value === value} onClick=${() => onChange(option.value)}>${option.label}</button>`)}
    </div>`;
}

/**
 * Reports its text when the typing pauses. The slash key moves the focus here.
 * @param {{label: string, value: string, onChange: (value: string) => void}} props
 */
export function SearchBox({ label, value, onChange }) {
  const [draft, setDraft] = useState(/** @type {string | null} */ (null));
  const timer = useRef(0);
  useEffect(() => () => clearTimeout(timer.current), []);
  /** @param {InputEvent} event */
  function onInput({ currentTarget: { value: typed } }) {
    setDraft(typed);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      onChange(typed);
      setDraft(null);
    }, TYPING_PAUSE_MS);
  }
  return html`
    <div class="search">
      <${Icon} name="search" />
      <input class="input" type="search" aria-label=${label} placeholder=${label} spellcheck=${false} value=${draft ?? value} onInput=${onInput} />
    </div>`;
}
