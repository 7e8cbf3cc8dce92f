import { ActionDialog, api, Button, html, Notice, SelectField, TextField, usePoll, useState } from '../../ui/index.js';
import { messageOf } from '../../lib/api.js';
import { withRegistry } from '../records/commands.js';

/** @typedef {{subject: string, version: number, id: number, created: boolean}} Registered */
/** @typedef {{type: string, schema: string, references: import('./subject-view.js').Reference[]}} Candidate */

/**
 * @typedef {object} Props
 * @property {string} [subject] the proposed name; with a basis, the fixed one
 * @property {Candidate} [basis] the version that the new one starts from, and whose references it keeps
 * @property {(registered: Registered) => void} [onDone]
 */

const TYPING_PAUSE_MS = 300;
const TYPES = [{ value: 'AVRO', label: 'Avro' }, { value: 'JSON', label: 'JSON Schema' }, { value: 'PROTOBUF', label: 'Protobuf' }];
const EXAMPLE = '{"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}]}';

/** @param {string} type */
export const typeLabel = type => TYPES.find(each => each.value === type)?.label ?? type;

/**
 * Asks for the subject's objections to a schema when the typing pauses. The data is null for an incomplete form.
 * @param {string} subject
 * @param {Candidate} candidate
 * @returns {import('../../lib/poll.js').Poll<{conflicts: string[]} | null>}
 */
function useCheck(subject, candidate) {
  return usePoll(async signal => {
    if (!subject || !candidate.schema.trim()) return null;
    await new Promise(resolve => { setTimeout(resolve, TYPING_PAUSE_MS); });
    return api.post('schemas/check', candidate, { query: { subject }, signal });
  }, [subject, candidate.type, candidate.schema], { intervalMs: 0, keep: true });
}

/** @param {{check: ReturnType<typeof useCheck>}} props */
function Verdict({ check: { data, error } }) {
  if (error) return html`<${Notice} tone="warn">The schema is not checked: ${messageOf(error)}<//>`;
  if (!data) return null;
  return data.conflicts.length === 0 ? html`<p class="toned good" role="status">The subject accepts this schema.</p>`
    : html`<${Notice} tone="bad"><strong>The subject refuses this schema.</strong>${data.conflicts.map(text => html`<p>${text}</p>`)}<//>`;
}

/** @type {(subject: string, candidate: Candidate) => string} */
function registerCommand(subject, { type, schema, references }) {
  const options = {
    type: type === 'AVRO' ? null : type.toLowerCase(),
    reference: references.map(to => `${to.name}=${to.subject}:${to.version}`),
  };
  // The line breaks of JSON mean nothing, but those of Protobuf end its comments.
  const text = type === 'PROTOBUF' ? schema : schema.replace(/\s*\n\s*/g, ' ');
  return withRegistry('schemas register', [subject || 'SUBJECT', '/dev/stdin'], options, 'none', text.trim() || 'SCHEMA');
}

/** @param {Props & {onClose: () => void}} props */
function RegisterDialog({ subject: proposed = '', basis, onDone, onClose }) {
  const [typed, setTyped] = useState(proposed);
  const [candidate, setCandidate] = useState({ type: basis?.type ?? 'AVRO', schema: basis?.schema ?? '', references: basis?.references ?? [] });
  const subject = basis ? proposed : typed.trim();
  const check = useCheck(subject, candidate);
  // The registry checks again, so a check that has failed to run blocks nothing.
  const blocked = check.loading || (!check.error && check.data?.conflicts.length !== 0);
  async function run() {
    const registered = await api.post('schemas/subject', candidate, { query: { subject } });
    onDone?.(registered);
    return registered;
  }
  /** @param {Registered} registered */
  const done = ({ created, version, id }) => `${created ? 'Registered as' : 'Unchanged: the schema is'} version ${version} with id ${id}`;
  return html`
    <${ActionDialog} title=${basis ? `New version of ${subject}` : 'Register a schema'} size="wide" confirm="Register" disabled=${blocked}
        command=${registerCommand(subject, candidate)} run=${run} done=${done} onClose=${onClose}>
      ${!basis && html`
        <${TextField} label="Subject" mono hint="TOPIC-value or TOPIC-key for the records of a topic" value=${typed} onChange=${setTyped} />
        <${SelectField} label="Type" options=${TYPES} value=${candidate.type}
          onChange=${(/** @type {string} */ type) => setCandidate({ ...candidate, type })} />`}
      <${TextField} label="Schema" mono rows=${12} placeholder=${candidate.type === 'AVRO' ? EXAMPLE : ''} value=${candidate.schema}
        onChange=${(/** @type {string} */ schema) => setCandidate({ ...candidate, schema })} />
      <${Verdict} check=${check} />
    <//>`;
}

/**
 * Registers a schema after a check of its compatibility.
 * @param {Props} props
 */
export function RegisterButton(props) {
  const [open, setOpen] = useState(false);
  return html`
    <${Button} icon="plus" kind=${props.basis ? undefined : 'primary'} needs="operate" onClick=${() => setOpen(true)}>
      ${props.basis ? 'New version' : 'Register a schema'}
    <//>
    ${open && html`<${RegisterDialog} ...${props} onClose=${() => setOpen(false)} />`}`;
}
