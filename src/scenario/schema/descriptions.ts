/** Describes YAML nodes and fields in words, for messages and the reference. */

import { unitWords } from '../../../spec/units/index.ts';
import type { DocumentNode } from '../syntax/document.ts';
import type { SourceSpan } from '../syntax/problem.ts';
import type { Field } from './field.ts';

/** Describes a YAML node for error messages. */
export function describeNode(node: DocumentNode): string {
  if (node.kind === 'list') return 'a list';
  if (node.kind === 'map') return 'a mapping';
  return node.isNull ? 'nothing' : node.quoted ? JSON.stringify(node.text) : node.text;
}

const TARGET =
  'a target: etcd/0, etcd/leader, kube-apiserver/1, kube-scheduler/leader, a host, ' +
  'node/NAME, nodes/GROUP, zone/NAME (see docs/models/faults.md)';

/** The words that a field accepts in place of a number. */
export function numberWords({ infinite, presets = {} }: Field): string[] {
  return [...(infinite === undefined ? [] : [infinite]), ...Object.keys(presets)];
}

/** Describes the values that a field accepts, for error messages and the reference page. */
export function typeWords(field: Field): string {
  const infinite = field.infinite === undefined ? '' : `, or ${field.infinite}`;
  switch (field.type) {
    case 'string':
      return field.names === 'target' ? TARGET : 'text';
    case 'boolean':
      return 'true or false';
    case 'enum':
      return (field.values ?? []).length === 1
        ? (field.values ?? [])[0]
        : `one of ${(field.values ?? []).join(', ')}${field.or ? `, or ${field.or}` : ''}`;
    case 'integer':
      return `a whole number${infinite}`;
    case 'distribution':
      return `${unitWords[field.unit ?? 'duration']}, or a distribution`;
    case 'pair':
      return 'a list of two names';
    case 'names':
      return 'a name, or a list of names';
    case 'groups':
      return 'lists of names, such as [[etcd/0], [etcd/1, etcd/2]], or one name';
    case 'flags':
      return 'a mapping of flags to their values';
    case 'constants':
      return 'a mapping of constants to their values';
    case 'overrides':
      return 'a mapping of paths to values';
    case 'any':
      return 'a value';
    case 'group':
    case 'map':
      return 'a mapping';
    case 'list':
      return 'a list';
    default:
      if (field.presets === undefined) return unitWords[field.type] + infinite;
      return `${unitWords[field.type]}, or one of ${numberWords(field).join(', ')}`;
  }
}

/** Where to point for a mapping as a whole: its first key, or its opening brace. */
export function headSpan(node: DocumentNode): SourceSpan {
  if (node.kind === 'map' && node.entries.length > 0) {
    const { start, source } = node.span;
    if (source.text[start] !== '{') return node.entries[0].keySpan;
    return { source, start, end: start + 1 };
  }
  return node.span;
}
