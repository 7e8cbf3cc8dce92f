import { Badge, html } from '../../ui/index.js';
import { nodeLink, Replicas } from './shared.js';

/**
 * The columns that say where a partition is.
 * @type {import('../../ui/table.js').Column<{leader: number | null, replicas: number[], inSync: number[]}>[]}
 */
export const PLACEMENT = [
  { key: 'leader', label: 'Leader', render: row => row.leader === null ? html`<${Badge} tone="bad">Offline<//>` : nodeLink(row.leader) },
  { key: 'replicas', label: 'Replicas', secondary: true, render: row => html`<${Replicas} ...${row} />` },
  { key: 'inSync', label: 'In sync', render: ({ inSync, replicas }) => html`
    <span class="nowrap ${inSync.length < replicas.length ? 'toned warn' : 'muted'}">${inSync.length} of ${replicas.length}</span>` },
];
