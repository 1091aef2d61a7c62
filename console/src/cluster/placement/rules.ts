// Converts placement rules to and from the one-line form of `vt placement policies create --rule`.
import type { Schema } from '../../api';
import { invalidField } from '../../api/problem';

export type Rule = Schema<'PlacementPolicy'>['rules'][number];

export const RULE_FORM = 'require|prefer|avoid|forbid [node|zone] node_labels|vm_labels SELECTOR [weight=N]';

const EFFECTS = ['require', 'prefer', 'avoid', 'forbid'] as const;
const SUBJECTS = ['node_labels', 'vm_labels'] as const;
const RULE = /^(\w+) (?:(node|zone) )?(\w+) (\S+)(?: weight=(\d{1,9}))?$/;

export function ruleText({ effect, scope, on, selector, weight }: Rule): string {
  return [effect, scope === 'zone' && scope, on, selector.join(','), weight && `weight=${weight}`]
    .filter(Boolean)
    .join(' ');
}

/** The server validates the selector and the weight. */
export function parseRule(line: string): Rule {
  const words = RULE.exec(line.replace(/\s+/g, ' ').replace(/ ?, ?/g, ',')) ?? [];
  const [, effectWord, scope, subjectWord, selector, weight] = words;
  const effect = EFFECTS.find((word) => word === effectWord);
  const on = SUBJECTS.find((word) => word === subjectWord);
  if (!effect || !on || !selector) {
    throw invalidField('/rules', `"${line}" is not a rule; an example is "forbid vm_labels role=db,tier=prod"`);
  }
  return {
    effect,
    scope: scope === 'zone' ? 'zone' : 'node',
    on,
    selector: selector.split(','),
    weight: weight ? Number(weight) : undefined,
  };
}
