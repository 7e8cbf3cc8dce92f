import { Empty, html, PageHeader } from '../../ui/index.js';
import { GroupTable } from './table.js';

const NO_GROUPS = html`<${Empty} icon="group" title="No groups yet">A group appears when a sink, a job or another consumer starts to read.<//>`;

export default function Groups() {
  return html`<${PageHeader} title="Groups" /><${GroupTable} empty=${NO_GROUPS} />`;
}
