import { useGet, type Schema } from '../../api';
import { UsageCharts, useUsagePeriod } from '../UsageCharts';

export function NodeUsage({ node }: { node: Schema<'Node'> }) {
  return <UsageCharts history={useGet('/v1/nodes/{node_id}/metrics', { node_id: node.id }, useUsagePeriod())} />;
}
