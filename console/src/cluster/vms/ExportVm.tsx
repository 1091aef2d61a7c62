import { useEffect, useRef, useState } from 'preact/hooks';
import { apiUrl, get, send, useList, type Schema } from '../../api';
import { Action, Copyable, formatBytes, Icon, Meter } from '../../ui';
import { obstacle, type Vm } from './lifecycle';
import { poll, throwFailure } from './transfer';

type DiskExport = Schema<'DiskExport'>;

interface Step {
  label: string;
  percent: number;
}

/** Runs `work` with a snapshot that is deleted afterwards. */
async function withSnapshot<T>(vm_id: string, work: (snapshot_id: string) => Promise<T>): Promise<T> {
  const options = { body: { note: 'temporary, for an export' }, key: crypto.randomUUID() };
  const { receipt } = await send('post', '/v1/vms/{vm_id}/snapshots', { vm_id }, options);
  const { snapshot: snapshot_id = '', operation: operation_id = '' } = receipt.ids;
  const read = () => get('/v1/operations/{operation_id}', { operation_id });
  const operation = await poll(read, ({ status }) => status !== 'running');
  if (operation.status !== 'succeeded') throw new Error(`the snapshot failed: ${operation.reason_code}`);
  try {
    return await work(snapshot_id);
  } finally {
    // A snapshot that remains is listed with its note.
    await send('delete', '/v1/vms/{vm_id}/snapshots/{snapshot_id}', { vm_id, snapshot_id }).catch(() => undefined);
  }
}

/** Exports the current disk or, as the action of a snapshot's row, that snapshot. */
export function ExportVm({ vm, snapshotId }: { vm: Vm; snapshotId?: string }) {
  const [step, setStep] = useState<Step>();
  const controller = useRef<AbortController>();
  const disks = (useList('/v1/disks', {}).data ?? []).filter(({ vm_id }) => vm_id === vm.id);

  async function convert(body: { snapshot_id?: string; disk_id?: string; compress: boolean }, signal: AbortSignal) {
    signal.throwIfAborted();
    const { id } = await send('post', '/v1/vms/{vm_id}/exports', { vm_id: vm.id }, { body, key: crypto.randomUUID() });
    const path = { export_id: id };
    const isReady = (state: DiskExport) => {
      throwFailure(state);
      setStep({ label: 'Converting', percent: state.percent });
      return state.status === 'ready';
    };
    return poll(() => get('/v1/disk-exports/{export_id}', path), isReady, signal).catch(async (error: unknown) => {
      await send('delete', '/v1/disk-exports/{export_id}', path).catch(() => undefined);
      throw error;
    });
  }

  return (
    <Action
      label="Export"
      title={`Export ${vm.name}`}
      description={`Converts ${snapshotId ? 'this snapshot' : 'the current disk'} to a qcow2 file that you can download.`}
      small={snapshotId !== undefined}
      disabled={!snapshotId && vm.status !== 'error' && obstacle(vm, 'snapshot')}
      fields={{
        disk_id: {
          label: 'Disk',
          type: 'select',
          hidden: disks.length === 0,
          options: [{ value: '', label: 'Root disk' }, ...disks.map(({ id, name }) => ({ value: id, label: name }))],
        },
        compress: { label: 'Compress the file', type: 'checkbox', hint: 'The conversion takes longer.' },
      }}
      preview={() => <Progress step={step} onClose={() => controller.current?.abort()} />}
      command={({ disk_id, compress }) => [
        ['vt', 'vms', 'export', vm.name],
        snapshotId && ['--snapshot', snapshotId],
        disk_id && ['--data-disk', disk_id],
        compress && '--compress',
      ]}
      run={({ disk_id, compress }) => {
        const { signal } = (controller.current = new AbortController());
        const from = (snapshot_id?: string) =>
          convert({ snapshot_id, disk_id: disk_id || undefined, compress }, signal);
        const active = !snapshotId && (vm.status === 'running' || vm.status === 'paused');
        setStep({ label: active ? 'Taking a temporary snapshot' : 'Converting', percent: 0 });
        return (active ? withSnapshot(vm.id, from) : from(snapshotId)).finally(() => setStep(undefined));
      }}
      result={(ready) => <Download ready={ready} />}
    />
  );
}

function Progress({ step, onClose }: { step: Step | undefined; onClose: () => void }) {
  const close = useRef(onClose);
  useEffect(() => () => close.current(), []);
  return step ? (
    <Meter label="Export progress" value={step.percent} max={100} progress>
      {step.label}
    </Meter>
  ) : null;
}

function Download({ ready: { id, file_name, size_bytes, sha256 } }: { ready: DiskExport }) {
  return (
    <>
      <p>The file is ready for one download, which must start within 15 minutes.</p>
      <div class="row">
        <a class="button" href={apiUrl('/v1/disk-exports/{export_id}/file', { export_id: id })} download>
          <Icon name="download" />
          {`Download ${file_name} (${formatBytes(size_bytes ?? 0)})`}
        </a>
      </div>
      <p>Its SHA-256 checksum:</p>
      <Copyable text={sha256 ?? ''} />
    </>
  );
}
