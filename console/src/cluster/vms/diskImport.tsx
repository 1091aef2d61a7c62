import { useEffect, useId, useRef, useState } from 'preact/hooks';
import { apiUrl, get, send, transport, type Schema } from '../../api';
import { formatBytes, Meter, type Words } from '../../ui';
import { FieldInput } from '../../ui/FieldInput';
import { poll, retried, throwFailure } from './transfer';

type DiskImport = Schema<'DiskImport'>;
export type Imported = NonNullable<DiskImport['result']>;

interface Source {
  file?: File;
  url: string;
  sha256: string;
}

/** A request must finish within a minute, also on a slow link. */
const PART_BYTES = 4 << 20;
/** Runs of zeros are not sent. This bounds one request's share of them, so that the progress stays current. */
const MAX_ZEROS = 256 << 20;
const NO_SOURCE: Source = { url: '', sha256: '' };

function isZero(part: ArrayBuffer): boolean {
  if (part.byteLength !== PART_BYTES) return false;
  const words = new Int32Array(part);
  for (let index = 0; index < words.length; index++) if (words[index] !== 0) return false;
  return true;
}

async function sendPart(file: File, { id, received_bytes: offset }: DiskImport, signal: AbortSignal) {
  const read = (start: number) => file.slice(start, start + PART_BYTES).arrayBuffer();
  let zeros = 0;
  let body = await read(offset);
  while (zeros < MAX_ZEROS && isZero(body)) body = await read(offset + (zeros += PART_BYTES));
  const url = apiUrl('/v1/disk-imports/{import_id}/parts', { import_id: id }, { offset, zeros });
  const init = { method: 'POST', headers: { 'Content-Type': 'application/octet-stream' }, body, signal };
  return retried(async () => (await (await transport(new Request(url, init))).json()) as DiskImport);
}

async function importFrom(
  kind: DiskImport['kind'],
  { file, url, sha256 }: Source,
  signal: AbortSignal,
  show: (state: DiskImport) => void,
): Promise<Imported> {
  if (file?.size === 0) throw new Error(`the file ${file.name} is empty`);
  const origin = file ? { file_name: file.name, size_bytes: file.size } : { url: url.trim() };
  const body = { kind, ...origin, sha256: sha256.trim().replace(/^sha256:/, '') || undefined };
  let state = await send('post', '/v1/disk-imports', {}, { body, key: crypto.randomUUID() });
  const path = { import_id: state.id };
  const update = (next: DiskImport) => {
    throwFailure(next);
    show(next);
    return next;
  };
  try {
    while (file && state.received_bytes < file.size) state = update(await sendPart(file, state, signal));
    const read = () => get('/v1/disk-imports/{import_id}', path);
    const { result } = await poll(read, (next) => update(next).status === 'succeeded', signal);
    signal.throwIfAborted();
    if (!result) throw new Error('the import has no result');
    return result;
  } catch (error) {
    // If this fails too, the server ends the import after a timeout.
    await send('delete', '/v1/disk-imports/{import_id}', path).catch(() => undefined);
    throw error;
  }
}

/**
 * Returns the inputs and the progress of an import for a dialog, and a function that runs it. Closing the dialog cancels
 * the import. The function reuses its result until the inputs change.
 */
export function useDiskImport(kind: DiskImport['kind'], { required = true } = {}) {
  const [source, setSource] = useState(NO_SOURCE);
  const [state, setState] = useState<DiskImport>();
  const controller = useRef<AbortController>();

  function choose(next: Source) {
    controller.current?.abort(new Error('the import was cancelled, because its source changed'));
    setSource(next);
    setState(undefined);
  }

  async function run(): Promise<Imported> {
    if (state?.result) return state.result;
    const { signal } = (controller.current = new AbortController());
    return importFrom(kind, source, signal, (next) => signal.aborted || setState(next)).catch((error: unknown) => {
      setState(undefined);
      throw error;
    });
  }

  const input = (
    <>
      <SourceInputs {...{ kind, source, required }} onChange={choose} />
      {state && <Progress state={state} uploads={source.file !== undefined} />}
    </>
  );
  // The rest of a URL may be a secret.
  const words: Words = [source.file?.name ?? (source.url.trim().split('?')[0] || 'FILE')];
  const checksum: Words = [source.sha256.trim() && ['--sha256', source.sha256.trim()]];
  return { input, run, chosen: source.file !== undefined || source.url.trim() !== '', words: [words, checksum] };
}

function SourceInputs(props: {
  kind: DiskImport['kind'];
  source: Source;
  required: boolean;
  onChange: (source: Source) => void;
}) {
  const { kind, source, required, onChange } = props;
  const id = useId();
  const reset = useRef(onChange);
  useEffect(() => () => reset.current(NO_SOURCE), []);
  return (
    <>
      <div class="field">
        <label for={id}>{kind === 'iso' ? 'ISO file' : 'Disk file'}</label>
        <input
          id={id}
          type="file"
          required={required && source.url.trim() === ''}
          onChange={(event) => onChange({ ...source, file: event.currentTarget.files?.[0] })}
        />
      </div>
      {!source.file && (
        <FieldInput
          name="url"
          field={{ label: 'Or a URL', mono: true, placeholder: 'https://…', hint: 'The server downloads the file.' }}
          value={source.url}
          error={undefined}
          onChange={(url) => onChange({ ...source, url: String(url) })}
        />
      )}
      <FieldInput
        name="sha256"
        field={{ label: 'SHA-256', mono: true, hint: 'The import fails unless the file has this checksum.' }}
        value={source.sha256}
        error={undefined}
        onChange={(sha256) => onChange({ ...source, sha256: String(sha256) })}
      />
    </>
  );
}

function Progress({ state, uploads }: { state: DiskImport; uploads: boolean }) {
  const { status, received_bytes, size_bytes, percent } = state;
  const total = size_bytes ? ` of ${formatBytes(size_bytes)}` : '';
  return status === 'receiving' ? (
    <Meter label="Import progress" value={received_bytes} max={size_bytes ?? 0} progress>
      {`${uploads ? 'Uploaded' : 'Downloaded'} ${formatBytes(received_bytes)}${total}`}
    </Meter>
  ) : (
    <Meter label="Import progress" value={percent} max={100} progress>
      {status === 'converting' ? 'Converting' : status === 'storing' ? 'Storing' : 'Imported'}
    </Meter>
  );
}
