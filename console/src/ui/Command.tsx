import { shellLine, type Words } from '../lib/shell';
import { CopyButton } from './Button';

/** A shell-quoted command line with a copy button. */
export function Command({ words }: { words: Words }) {
  const line = shellLine(words);
  return (
    <div class="copyable command">
      <code>
        {line.split(/(?<= )/).map((word, index) => (
          <span key={index}>{word}</span>
        ))}
      </code>
      <CopyButton text={line} label="Copy command" />
    </div>
  );
}

/** Text to be copied, such as a token, a link or a script. */
export function Copyable({ text, label }: { text: string; label?: string }) {
  return (
    <div class="copyable">
      <code>{text}</code>
      <CopyButton text={text} label={label} />
    </div>
  );
}
