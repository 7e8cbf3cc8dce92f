import { ActionButton, api, format, href, html, navigate, Notice, TextField, useState } from '../../ui/index.js';
import { brokerCommand } from '../cluster/shared.js';

/** @typedef {{topic: import('./summary.js').Topic}} Props */

/** @param {Props} props */
function AddPartitions({ topic: { name, partitions } }) {
  const [typed, setTyped] = useState(/** @type {string | null} */ (null));
  const total = typed?.trim() ?? String(partitions + 1);
  const valid = /^\d{1,9}$/.test(total) && Number(total) > partitions;
  async function run() {
    await api.post('topics/partitions', { partitions: Number(total) }, { query: { name } });
    setTyped(null);
  }
  return html`
    <${ActionButton} label="Add partitions" icon="plus" title="Add partitions to ${name}" confirm="Add" run=${run} disabled=${!valid}
        done="${name} has ${format.count(Number(total), 'partition')}" command=${brokerCommand('topics grow', [name], { partitions: total })}>
      <${TextField} label="Partitions in all" inputmode="numeric" value=${typed ?? total} onChange=${setTyped}
        error=${!valid && `Expected a number above ${partitions}`} />
      <p>
        Partitions can't be removed again. New records may go to another partition than earlier ones with the same key,
        which breaks their order and the joins of jobs.
      </p>
    <//>`;
}

/** @param {Props} props */
export function TopicActions({ topic }) {
  const { name, records, internal } = topic;
  const contents = records === null ? 'all records' : format.count(records, 'record');
  const warning = internal && html`<${Notice} tone="warn">This topic holds the state of a worker, a registry or a job, which is lost with it.<//>`;
  async function remove() {
    await api.delete('topics', { query: { name } });
    navigate(href(['topics']), { replace: true });
  }
  return html`
    <${AddPartitions} topic=${topic} />
    <${ActionButton} label="Empty" icon="close" title="Empty ${name}?" confirm="Empty the topic" danger typeToConfirm=${name} done="${name} is empty"
        command=${brokerCommand('topics empty', [name])} run=${() => api.post('topics/empty', {}, { query: { name } })}>
      <p>This deletes ${contents} for good. The topic and its settings stay, and its offsets continue.</p>${warning}
    <//>
    <${ActionButton} label="Delete" icon="trash" title="Delete ${name}?" confirm="Delete the topic" danger typeToConfirm=${name}
        done="Topic ${name} is deleted" command=${brokerCommand('topics delete', [name])} run=${remove}>
      <p>This deletes the topic with ${contents} for good, and the groups' offsets in it.</p>${warning}
    <//>`;
}
