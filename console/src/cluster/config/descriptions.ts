import reference from '../../../../docs/reference/configuration.md?raw';
import { capitalize } from '../../lib/format';

export interface KeyDescription {
  text: string;
  /** The allowed values, such as "1 to 7"; may be empty. */
  values: string;
}

const plain = (markdown: string) =>
  markdown
    .replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .replaceAll('`', '')
    .replaceAll('\\|', '|')
    .trim();

/** The descriptions by SECTION.KEY. They come from the reference, which is generated from the server's definition of the keys. */
export const DESCRIPTIONS = new Map(
  reference
    .split('\n')
    .filter((line) => /^\| `\w+\.\w+` \|/.test(line))
    .map((line): [string, KeyDescription] => {
      const [, key = '', second = '', values = '', text] = line.split(/(?<!\\)\|/).map(plain);
      // The table of keys without an effect has only a reason.
      return [key, { text: capitalize(text ?? `has no effect: ${second}`), values }];
    }),
);
