import { send } from '../../api';
import { Action, capitalize } from '../../ui';
import { obstacle, statusAllows, type Vm } from './lifecycle';

const EFFECTS = {
  start: 'Boots the VM from its disk.',
  resume: 'The VM continues where it was paused.',
  pause: 'Suspends the CPUs of the VM. It retains its memory.',
  reboot: 'Stops the VM and starts it again on the same node.',
};

/** The changes of run state that the VM's status allows. */
export function PowerActions({ vm }: { vm: Vm }) {
  const path = { vm_id: vm.id };
  return (
    <>
      {(['start', 'resume', 'pause', 'reboot'] as const)
        .filter((verb) => statusAllows(vm, verb))
        .map((verb) => (
          <Action
            key={verb}
            label={capitalize(verb)}
            title={`${capitalize(verb)} ${vm.name}`}
            description={EFFECTS[verb]}
            variant={verb === 'start' || verb === 'resume' ? 'primary' : undefined}
            disabled={obstacle(vm, verb)}
            command={() => ['vt', 'vms', verb, vm.name]}
            run={(_, key) => send('post', `/v1/vms/{vm_id}/${verb}`, path, { key })}
          />
        ))}
      {statusAllows(vm, 'stop') && (
        <Action
          label="Stop"
          title={`Stop ${vm.name}`}
          description="Shuts the VM down. Its disk and address are retained."
          disabled={obstacle(vm, 'stop')}
          fields={{
            grace_seconds: {
              label: 'Grace period in seconds',
              hint: 'The VM is killed if it has not shut down by then.',
              type: 'number',
              initial: '30',
              required: true,
              min: 1,
              max: 3600,
            },
          }}
          command={({ grace_seconds }) => ['vt', 'vms', 'stop', vm.name, '--grace', `${grace_seconds}s`]}
          run={({ grace_seconds }, key) =>
            send('post', '/v1/vms/{vm_id}/stop', path, { body: { grace_seconds: Number(grace_seconds) }, key })
          }
        />
      )}
    </>
  );
}
