import { useParams } from 'wouter-preact';
import { useGet } from '../api';
import { Button, Command, Loaded, Page, Status } from '../ui';
import { DisplayView } from './DisplayView';

/** The graphical console of a VM that boots by firmware. */
export default function VmDisplay() {
  const vm_id = useParams<{ vm: string }>().vm;
  const { data, error } = useGet('/v1/vms/{vm_id}', { vm_id });
  return (
    <Page
      title={data ? `Screen of ${data.name}` : 'Screen'}
      badge={data && <Status value={data.status} />}
      crumbs={[{ label: 'VMs', href: '/cluster/vms' }]}
      actions={
        <Button icon="terminal" href={`/terminal/vm/${vm_id}`}>
          Serial console
        </Button>
      }
    >
      {/* A failed reload of the VM must not close an open session. */}
      <Loaded query={{ data, error: data ? null : error }}>
        {(vm) => (
          <>
            <DisplayView vmId={vm.id} />
            <Command words={['vt', 'vms', 'console', vm.name, '--graphical']} />
          </>
        )}
      </Loaded>
    </Page>
  );
}
