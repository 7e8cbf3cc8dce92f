import { Field, html } from '../../ui/index.js';

const KEYWORDS = `all and as asc between by case cast create cross desc distinct else end except exists filter from full group having in inner
  intersect interval is join left like limit not null on or order outer over partition right select then union using view when where with`.split(/\s+/);

/** Comments, texts, quoted names and words. */
const TOKEN = /(--.*|\/\*[^]*?\*\/|'[^']*'?|"[^"]*"?|[\p{L}\w]+)/u;

/** @param {string} token */
function classOf(token) {
  if (/^(--|\/\*)/.test(token)) return 'faint';
  if (/^['\d]/.test(token)) return 'sql-literal';
  return KEYWORDS.includes(token.toLowerCase()) ? 'sql-keyword' : undefined;
}

/**
 * A transparent text area over a colored copy of its SQL, which also decides its height. Further properties go to the text area.
 * @param {{value: string, onChange: (sql: string) => void}} props
 */
export function Editor({ value, onChange, ...rest }) {
  return html`
    <${Field} label="SQL">
      ${(/** @type {object} */ control) => html`
        <div class="sql-editor">
          <div class="input mono" aria-hidden="true">${`${value}\n`.split(TOKEN).map(token => html`<span class=${classOf(token)}>${token}</span>`)}</div>
          <textarea class="input mono" rows="6" autocomplete="off" autocapitalize="off" spellcheck=${false} value=${value} ...${control} ...${rest}
            onInput=${(/** @type {{currentTarget: HTMLTextAreaElement}} */ event) => onChange(event.currentTarget.value)} />
        </div>`}
    <//>`;
}
