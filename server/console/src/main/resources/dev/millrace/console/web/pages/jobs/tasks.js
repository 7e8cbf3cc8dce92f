import { ApiError, Empty, format, href, html, Loaded, Loading, LocalTable, Notice, useApi } from '../../ui/index.js';

/**
 * @typedef {object} Task
 * @property {string | null} id
 * @property {number} partition
 * @property {string[]} topics
 * @property {number | null} instance
 * @property {string | null} worker
 * @property {import('./shared.js').Numeric | null} lag
 */

/** An older answer means that the brokers don't answer. */
const AGE_MS_MAX = 10_000;

/** @type {import('../../ui/table.js').Column<Task>[]} */
const COLUMNS = [
  { key: 'id', label: 'Task', sortable: true, class: 'mono nowrap' },
  {
    key: 'topicNames', label: 'Topics', sortable: true,
    render: task => html`<span class="topic-links">${task.topics.map(topic => html`<a href=${href(['topics', topic])}>${topic}</a>`)}</span>`,
  },
  { key: 'partition', label: 'Partition', numeric: true, sortable: true, secondary: true },
  { key: 'instance', label: 'Instance', numeric: true, sortable: true, secondary: true },
  { key: 'worker', label: 'Worker', sortable: true, secondary: true },
  { key: 'lag', label: 'Lag', numeric: true, sortable: true, render: task => format.number(task.lag) },
];

const NONE = html`<${Empty} icon="job" title="No tasks yet">They appear when an instance has joined the job's group.<//>`;

/** @param {{name: string, inside: import('./shared.js').Inside}} props */
export function Tasks({ name, inside: { applicationId: group } }) {
  const poll = useApi('jobs/tasks', { name });
  if (poll.error instanceof ApiError && poll.error.status === 404) return NONE;
  /** @param {{value: Task[], ageMs: number} | null} answer */
  const draw = answer => answer === null ? html`<${Loading} />` : html`
    ${answer.ageMs > AGE_MS_MAX && html`<${Notice} tone="warn">These figures are ${format.duration(answer.ageMs)} old.<//>`}
    <${LocalTable} label="Tasks" columns=${COLUMNS} empty=${NONE}
      rows=${answer.value.map(task => ({ ...task, topicNames: task.topics.join(' ') }))}
      toolbar=${html`<span class="muted">Lag behind the last commit of group <a href=${href(['groups', group])}>${group}</a></span>`} />`;
  return html`<${Loaded} poll=${poll}>${draw}<//>`;
}
