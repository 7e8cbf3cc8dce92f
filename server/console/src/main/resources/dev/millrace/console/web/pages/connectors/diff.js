import { api, Badge, html, Loaded, loadStyles, usePoll } from '../../ui/index.js';

await loadStyles(import.meta.resolve('./diff.css'));

/** @typedef {{name: string, before: string | null, after: string | null}} Setting null for an absent value */
/**
 * @typedef {object} Change
 * @property {string} connector
 * @property {'CREATE' | 'UPDATE' | 'DELETE' | 'ADOPT' | 'NONE'} action
 * @property {Setting[]} settings
 * @property {{name: string, fate: 'KEPT' | 'NEW' | 'LEFT_BEHIND'}[]} [internalTopics] the state of a job
 */
/** @typedef {{tone?: 'good' | 'bad' | 'neutral', text: string}} Line without a tone if it is unchanged */

const SIGNS = { good: '+', bad: '−', neutral: '~' };
const ACTIONS = { CREATE: 'Create', UPDATE: 'Update', DELETE: 'Delete', ADOPT: 'Adopt', NONE: 'Unchanged' };
const FATES = { KEPT: 'is kept', NEW: 'is new', LEFT_BEHIND: 'is left behind' };

/** Settings that a plan derives from a job's code. Their values mean nothing to a reader. */
const DERIVED = new Map([['job.code', 'the code'], ['job.state', 'the list of stores and record types']]);

/** The starts of a query's plan, plain and compressed. A job in Java may have a setting of that name too. */
const PLAN = /^(\{"views"|deflated-plan:)/;

/** The unchanged lines on each side of a change. */
const CONTEXT_LINES = 3;

/** @type {(line: {mark: string, text: string}) => Line} */
export const toned = ({ mark, text }) => ({ tone: mark === ' ' ? undefined : mark === '+' ? 'good' : 'bad', text });

/** @param {Setting} setting */
export const isQuery = ({ name }) => name === 'job.sql';

/** @param {Setting} setting */
const isPlan = ({ name, before, after }) => name === 'job.settings.plan' && PLAN.test(after ?? before ?? '');

/** @param {Setting} setting */
const isText = setting => setting.before !== setting.after && !DERIVED.has(setting.name)
  && (isQuery(setting) || `${setting.before}${setting.after}`.includes('\n'));

/**
 * @param {Setting} setting
 * @returns {Line[]}
 */
function linesOf({ name, before, after }) {
  if (DERIVED.has(name)) return before === null ? [] : [{ tone: 'neutral', text: `${DERIVED.get(name)} changes` }];
  if (isPlan({ name, before, after })) return [{ tone: 'neutral', text: 'the query\'s plan changes' }];
  if (before === after) return [{ tone: 'neutral', text: `${name}: the secret changes` }];
  /** @type {(tone: Line['tone'], value: string | null) => Line[]} */
  const line = (tone, value) => value === null ? []
    : [{ tone, text: `${name}: ${value && value === value.trim() ? value : `"${value}"`}` }];
  return [...line('bad', before), ...line('good', after)];
}

/**
 * Added, removed and changed lines.
 * @param {{lines: Line[]}} props
 */
export function DiffLines({ lines }) {
  return html`
    <div class="diff">
      ${lines.map(({ tone, text }) => html`<div class=${tone}><span>${tone && SIGNS[tone]}</span><span>${text}</span></div>`)}
    </div>`;
}

/**
 * The changed lines of a text, with those around them.
 * @param {{setting: Setting}} props
 */
function TextDiff({ setting }) {
  const poll = usePoll(signal => api.post('connectors/difference', setting, { signal }), [setting.before, setting.after], { intervalMs: 0 });
  /** @param {{mark: string, text: string}[]} all */
  function draw(all) {
    const isNear = all.map((_, i) => all.slice(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1).some(line => line.mark !== ' '));
    const lines = all.flatMap((line, i) => isNear[i] ? [toned(line)] : i === 0 || isNear[i - 1] ? [{ text: '⋯' }] : []);
    return html`<${DiffLines} lines=${[{ tone: 'neutral', text: isQuery(setting) ? 'SQL' : setting.name }, ...lines]} />`;
  }
  return html`<${Loaded} poll=${poll}>${draw}<//>`;
}

/**
 * The settings that differ between two configs. The text of a query stands for all that follows from it.
 * @param {{settings: Setting[]}} props
 */
export function Diff({ settings }) {
  const own = settings.some(isQuery) ? settings.filter(setting => !isPlan(setting) && !DERIVED.has(setting.name)) : settings;
  const lines = own.filter(setting => !isText(setting)).flatMap(linesOf);
  return html`
    ${own.filter(isText).map(setting => html`<${TextDiff} key=${setting.name} setting=${setting} />`)}
    ${lines.length > 0 && html`<${DiffLines} lines=${lines} />`}`;
}

/**
 * The change of one connector or job in a rollout.
 * @param {{change: Change}} props
 */
export function ChangeView({ change: { connector, action, settings, internalTopics = [] } }) {
  return html`
    <div class="change">
      <div class="row">
        <${Badge} tone=${action === 'DELETE' ? 'bad' : action === 'CREATE' ? 'good' : 'neutral'}>${ACTIONS[action]}<//>
        <strong>${connector}</strong>
      </div>
      <${Diff} settings=${settings} />
      ${internalTopics.map(({ name, fate }) => html`
        <p class=${fate === 'LEFT_BEHIND' ? 'toned warn' : 'muted'}>The state <code>${name}</code> ${FATES[fate]}.</p>`)}
    </div>`;
}
