import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { Store, useStore } from '../lib/store';
import { Button } from './Button';
import { Icon } from './Icon';

/** Opens the referenced `<dialog>` as a modal while the component is mounted. The browser traps and restores the focus. */
export function useModal() {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    dialog?.querySelector<HTMLElement>('input, select, textarea')?.focus();
    return () => dialog?.close();
  }, []);
  return ref;
}

interface Props {
  title: string;
  wide?: boolean;
  onClose: () => void;
  children: ComponentChildren;
}

export function Dialog({ title, wide, onClose, children }: Props) {
  const ref = useModal();
  const titleId = useId();
  return (
    <dialog ref={ref} class={wide ? 'dialog wide' : 'dialog'} aria-labelledby={titleId} onClose={onClose}>
      <div class="dialog-header">
        <h2 id={titleId}>{title}</h2>
        <Button variant="quiet" small icon="close" label="Close" onClick={onClose} />
      </div>
      <div class="stack">{children}</div>
    </dialog>
  );
}

interface Overlay {
  id: number;
  content: ComponentChildren;
}

const TOAST_MS = 8000;
const MAX_TOASTS = 3;

const dialogs = new Store<Overlay[]>([]);
const toasts = new Store<Overlay[]>([]);
let nextId = 0;

const remove = (store: Store<Overlay[]>, id: number) => store.set(store.get().filter((overlay) => overlay.id !== id));

/** Shows a dialog that outlives the calling component. */
export function showDialog(render: (close: () => void) => ComponentChildren) {
  const id = nextId++;
  dialogs.set([...dialogs.get(), { id, content: render(() => remove(dialogs, id)) }]);
}

/** Briefly reports a success. */
export function toast(content: ComponentChildren) {
  const id = nextId++;
  toasts.set([...toasts.get(), { id, content }].slice(-MAX_TOASTS));
  setTimeout(() => remove(toasts, id), TOAST_MS);
}

/** Renders what {@link showDialog} and {@link toast} were given. */
export function Overlays() {
  return (
    <>
      {useStore(dialogs).map(({ id, content }) => (
        <div key={id}>{content}</div>
      ))}
      <div class="toasts" role="status">
        {useStore(toasts).map(({ id, content }) => (
          <div key={id} class="toast">
            <Icon name="check" />
            <div>{content}</div>
            <Button variant="quiet" small icon="close" label="Dismiss" onClick={() => remove(toasts, id)} />
          </div>
        ))}
      </div>
    </>
  );
}
