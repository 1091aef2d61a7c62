import { useLocation } from 'wouter-preact';
import { send } from '../../api';
import { Action } from '../../ui';
import { obstacle, type Vm } from './lifecycle';

/** Creates a template from one of `vms`. */
export function CreateTemplate({ vms, primary }: { vms: Vm[]; primary?: boolean }) {
  const [, navigate] = useLocation();
  const sources = vms.filter((vm) => !obstacle(vm, 'clone'));
  const reason = vms.length === 1 && vms[0] ? obstacle(vms[0], 'clone') : 'No VM has a disk that can be copied now';
  return (
    <Action
      label="Create template"
      description="Copies the current disk of a VM. The copy is immutable."
      variant={primary ? 'primary' : undefined}
      icon={primary ? 'plus' : undefined}
      disabled={sources.length === 0 && reason}
      fields={{
        name: { label: 'Name', required: true, codes: ['name_taken'] },
        vm_id: { label: 'VM', type: 'select', options: sources.map(({ id, name }) => ({ value: id, label: name })) },
      }}
      command={({ name, vm_id }) => [
        'vt',
        'vms',
        'templates',
        'create',
        name || 'NAME',
        '--from',
        vms.find(({ id }) => id === vm_id)?.name ?? vm_id,
      ]}
      run={(body, key) => send('post', '/v1/templates', {}, { body, key })}
      onDone={() => navigate('/cluster/templates')}
    />
  );
}
