import { useGet } from '../../api';
import { Command } from '../../ui';
import { UsageCharts, useUsagePeriod } from '../UsageCharts';
import type { Vm } from './lifecycle';

export function VmUsage({ vm }: { vm: Vm }) {
  return (
    <>
      <UsageCharts history={useGet('/v1/vms/{vm_id}/metrics', { vm_id: vm.id }, useUsagePeriod())} />
      <Command words={['vt', 'top', '--vms']} />
    </>
  );
}
