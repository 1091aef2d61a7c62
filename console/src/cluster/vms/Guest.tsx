import { send } from '../../api';
import { Action, formatBytes, KeyValues, Section } from '../../ui';
import { useDiskImport } from './diskImport';
import { obstacle, type Vm } from './lifecycle';

export const USER_DATA_FIELD = {
  label: 'User data',
  type: 'textarea',
  rows: 6,
  mono: true,
  placeholder: '#cloud-config',
  hint: 'For cloud-init. It is stored encrypted and not shown again; the command reads it from user-data.yaml.',
} as const;

const AGENT_STATES: Record<NonNullable<Vm['guest_agent']>, string> = {
  responding: 'Responding',
  not_responding: 'Not responding; snapshots are crash-consistent',
  not_running: 'Not running; install qemu-guest-agent in the guest for consistent snapshots',
  restart_required: 'Available after the next start of the VM',
  unknown: 'Not reported yet',
};

const update = ({ id }: Vm, body: { user_data: string | null } | { iso: string | null }, key: string) =>
  send('patch', '/v1/vms/{vm_id}', { vm_id: id }, { body, key });

/** The user data, CD-ROM and guest agent of a VM that boots by firmware. */
export function Guest({ vm }: { vm: Vm }) {
  if (!vm.image.firmware) return null;
  return (
    <Section
      title="Guest"
      actions={
        <>
          <SetUserData vm={vm} />
          {vm.user_data && <RemoveUserData vm={vm} />}
          {vm.iso ? <EjectIso vm={vm} /> : <InsertIso vm={vm} />}
        </>
      }
    >
      <KeyValues
        items={{
          'User data': vm.user_data
            ? `${formatBytes(vm.user_data.size_bytes)}, revision ${vm.user_data.revision}`
            : 'None',
          'CD-ROM': vm.iso ? <span class="mono">{vm.iso.ref}</span> : 'Empty',
          'Guest agent': vm.guest_agent && AGENT_STATES[vm.guest_agent],
        }}
      />
    </Section>
  );
}

function SetUserData({ vm }: { vm: Vm }) {
  return (
    <Action
      label="Set user data"
      description="At the next start, cloud-init runs as on a first boot, and generates new SSH host keys."
      disabled={obstacle(vm, 'change_guest')}
      fields={{ user_data: { ...USER_DATA_FIELD, required: true } }}
      command={() => ['vt', 'vms', 'update', vm.name, '--user-data', 'user-data.yaml']}
      run={({ user_data }, key) => update(vm, { user_data }, key)}
    />
  );
}

function RemoveUserData({ vm }: { vm: Vm }) {
  return (
    <Action
      label="Remove user data"
      description="Deletes the stored copy. What cloud-init has already applied stays."
      disabled={obstacle(vm, 'change_guest')}
      command={() => ['vt', 'vms', 'update', vm.name, '--no-user-data']}
      run={(_, key) => update(vm, { user_data: null }, key)}
    />
  );
}

function InsertIso({ vm }: { vm: Vm }) {
  const iso = useDiskImport('iso');
  return (
    <Action
      label="Insert ISO"
      description="The VM boots the ISO if its disk is not bootable."
      disabled={obstacle(vm, 'change_guest')}
      aside={() => iso.input}
      command={() => ['vt', 'vms', 'update', vm.name, '--iso', iso.words]}
      run={async (_, key) => update(vm, { iso: (await iso.run()).image }, key)}
    />
  );
}

function EjectIso({ vm }: { vm: Vm }) {
  return (
    <Action
      label="Eject ISO"
      description="Removes the ISO immediately, even if the guest is using it."
      disabled={vm.operation ? `Wait for the ${vm.operation.kind} operation to finish` : undefined}
      command={() => ['vt', 'vms', 'update', vm.name, '--eject']}
      run={(_, key) => update(vm, { iso: null }, key)}
    />
  );
}
