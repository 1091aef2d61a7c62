import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { queryClient } from '../api';
import { humanize } from '../lib/format';
import { isRecord } from '../lib/guards';
import { Button, type ButtonStyle } from './Button';
import { Dialog, showDialog, toast } from './Dialog';
import type { Fields, Values } from './fields';
import { Form, type FormProps } from './Form';

interface DialogProps<F extends Fields, R> extends Omit<FormProps<F>, 'onSubmit' | 'onCancel' | 'submitLabel'> {
  title: string;
  /** What the action does and what it affects. */
  description?: ComponentChildren;
  submitLabel?: string;
  wide?: boolean;
  /** Sends the request. Pass `key` to `send`; for several requests, add a suffix for each. */
  run: (values: Values<F>, key: string) => Promise<R>;
  /** Content that stays open after success, such as a secret that is shown once. */
  result?: (result: R, values: Values<F>) => ComponentChildren;
  /** Called after success, for example to navigate to the new resource. */
  onDone?: (result: R, values: Values<F>) => void;
}

export interface ActionProps<F extends Fields, R> extends ButtonStyle, Omit<DialogProps<F, R>, 'title'> {
  label: string;
  title?: string;
}

/** A button that opens an {@link ActionDialog}. */
export function Action<const F extends Fields, R>(props: ActionProps<F, R>) {
  const { label, variant, small, icon, needs, disabled, ...dialog } = props;
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button {...{ variant, small, icon, needs, disabled }} onClick={() => setOpen(true)}>
        {label}
      </Button>
      {open && (
        <ActionDialog<F, R>
          submitLabel={label}
          {...dialog}
          title={dialog.title ?? label}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}

/** A dialog that performs one mutation and then shows its receipt. */
export function ActionDialog<const F extends Fields, R>(props: DialogProps<F, R> & { onClose: () => void }) {
  const { title, description, submitLabel = title, wide, run, result, onDone, onClose, ...form } = props;

  async function submit(values: Values<F>, key: string) {
    const response = await run(values, key);
    void queryClient.invalidateQueries();
    onClose();
    const receipt = <Receipt title={title} response={response} />;
    if (result) {
      // The reload may remove this component, for example with an empty state, so the result gets its own dialog.
      showDialog((close) => (
        <Dialog title={title} wide={wide} onClose={close}>
          {result(response, values)}
          <div class="row end">
            <Button variant="primary" onClick={close}>
              Done
            </Button>
          </div>
        </Dialog>
      ));
    } else {
      toast(receipt);
    }
    onDone?.(response, values);
  }

  return (
    <Dialog title={title} wide={wide} onClose={onClose}>
      {description && <div class="muted">{description}</div>}
      <Form<F> {...form} submitLabel={submitLabel} onSubmit={submit} onCancel={onClose} />
    </Dialog>
  );
}

const MAX_RECEIPT_LINES = 8;

/** Summarizes the receipt of a response, if it has one. */
export function Receipt({ title, response }: { title: string; response: unknown }) {
  const receipt = isRecord(response) && isRecord(response.receipt) ? response.receipt : {};
  const changes = Array.isArray(receipt.changes) ? receipt.changes.filter(isRecord) : [];
  const lines = changes.flatMap(({ op, kind, name, summary }) =>
    (op !== 'same' || summary) && typeof kind === 'string' && typeof name === 'string' && typeof summary === 'string'
      ? [`${humanize(kind)} ${name}${summary && `: ${summary}`}`]
      : [],
  );
  return (
    <>
      <strong>{`${title}: ${receipt.status === 'unchanged' ? 'nothing to change' : receipt.wait ? 'started' : 'done'}`}</strong>
      {lines.slice(0, MAX_RECEIPT_LINES).map((line, index) => (
        <p key={index}>{line}</p>
      ))}
      {lines.length > MAX_RECEIPT_LINES && <p>{`and ${lines.length - MAX_RECEIPT_LINES} more`}</p>}
      {typeof receipt.request_id === 'string' && <p class="muted mono">{receipt.request_id}</p>}
    </>
  );
}
