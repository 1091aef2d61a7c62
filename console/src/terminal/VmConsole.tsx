import { useParams } from 'wouter-preact';
import { useGet } from '../api';
import { Command, Loaded, Page, Status } from '../ui';
import { vmGrant } from './grants';
import { TerminalView } from './TerminalView';

/** The serial console of a VM that boots its own operating system, or a shell in any other VM. */
export default function VmConsole() {
  const vm_id = useParams<{ vm: string }>().vm;
  const { data, error } = useGet('/v1/vms/{vm_id}', { vm_id });
  return (
    <Page
      title={data ? `Console of ${data.name}` : 'Console'}
      badge={data && <Status value={data.status} />}
      crumbs={[{ label: 'VMs', href: '/cluster/vms' }]}
    >
      {/* A failed reload of the VM must not close an open terminal. */}
      <Loaded query={{ data, error: data ? null : error }}>
        {(vm) => (
          <>
            <TerminalView key={vm.id} requestGrant={(size) => vmGrant(vm.id, size)}>
              {vm.image.firmware && 'Serial console. Press Enter if the screen is empty.'}
            </TerminalView>
            <Command words={['vt', 'vms', 'console', vm.name]} />
          </>
        )}
      </Loaded>
    </Page>
  );
}
