import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Link } from 'wouter-preact';
import { useDenial, type Requirement } from '../api';
import { Icon, type IconName } from './Icon';

export interface ButtonStyle {
  variant?: 'primary' | 'danger' | 'quiet';
  small?: boolean;
  icon?: IconName;
  /** Disables the button for users who lack the role, and names the role. */
  needs?: Requirement;
  /** A string disables the button and is shown as the reason. */
  disabled?: boolean | string;
}

interface Props extends ButtonStyle {
  children?: ComponentChildren;
  /** The accessible name of a button that shows only an icon. */
  label?: string;
  /** Makes the button a link to a page of the console. */
  href?: string;
  submit?: boolean;
  onClick?: () => void;
}

export function Button({ variant, small, icon, needs, disabled, children, label, href, submit, onClick }: Props) {
  const blocked = useDenial(needs) ?? disabled;
  const reason = typeof blocked === 'string' && blocked ? blocked : undefined;
  const classes = ['button', variant, small && 'small', !children && 'square'].filter(Boolean).join(' ');
  const content = (
    <>
      {icon && <Icon name={icon} />}
      {children}
    </>
  );
  if (href && !blocked) {
    return (
      <Link class={classes} href={href} aria-label={label}>
        {content}
      </Link>
    );
  }
  // Unlike a disabled button, one with aria-disabled can be focused, so keyboard and touch users see the reason.
  return (
    <button
      type={submit ? 'submit' : 'button'}
      class={classes}
      aria-label={label}
      title={reason ? undefined : label}
      aria-disabled={Boolean(blocked)}
      aria-description={reason}
      onClick={(event) => (blocked ? event.preventDefault() : onClick?.())}
    >
      {content}
      {reason && (
        <span class="tooltip" aria-hidden="true">
          {reason}
        </span>
      )}
    </button>
  );
}

export function CopyButton({ text, label = 'Copy' }: { text: string; label?: string }) {
  const [outcome, setOutcome] = useState<'Copied' | 'Copy failed'>();
  useEffect(() => {
    const timer = outcome && setTimeout(() => setOutcome(undefined), 1500);
    return () => clearTimeout(timer);
  }, [outcome]);
  const copy = () =>
    void navigator.clipboard.writeText(text).then(
      () => setOutcome('Copied'),
      () => setOutcome('Copy failed'),
    );
  const icon = !outcome ? 'copy' : outcome === 'Copied' ? 'check' : 'alert';
  return <Button variant="quiet" small icon={icon} label={outcome ?? label} onClick={copy} />;
}
