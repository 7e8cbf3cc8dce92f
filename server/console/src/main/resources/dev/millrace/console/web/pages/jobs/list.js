import { Command, command, Empty, html, PageHeader } from '../../ui/index.js';
import { ConnectorTable } from '../connectors/table.js';

export default function Jobs() {
  const empty = html`
    <${Empty} icon="job" title="No jobs">
      Deploy a pipeline that has <code>jobs:</code>.<${Command} text=${command('apply', ['pipeline.yaml'])} />
    <//>`;
  return html`<${PageHeader} title="Jobs" /><${ConnectorTable} type="job" empty=${empty} />`;
}
