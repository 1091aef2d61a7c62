import { useList } from '../../api';
import { Empty, Page } from '../../ui';
import { CreateVm } from './CreateVm';
import { VmTable } from './VmTable';

export default function Vms() {
  return (
    <Page
      title="VMs"
      description="Standalone virtual machines with a persistent disk."
      actions={
        <>
          <CreateVm file="disk" />
          <CreateVm file="iso" />
          <CreateVm />
        </>
      }
    >
      <VmTable
        rows={useList('/v1/vms', {})}
        empty={
          <Empty icon="vm" title="No VMs" command={['vt', 'vms', 'create', 'NAME', '--image', 'IMAGE', '--start']}>
            Create a VM from any OCI image, or import a disk.
          </Empty>
        }
      />
    </Page>
  );
}
