/**
 * Estimates the bytes that etcd stores for a dumped object. Custom resources are stored as JSON.
 * Built-in objects are protobuf, without field names, except in their managedFields.
 */
import { at, isMap, type Json, type JsonMap, jsonBytes } from './json.ts';
import { groupOf, isBuiltInGroup } from './kinds.ts';

/** A tag and a length, and a share of the empty fields, which Kubernetes also encodes. */
const FIELD_BYTES = 4;
/** Fields whose keys are data. */
const MAPS = /^(labels|annotations|data|binaryData|fieldsV1)$/;
/** The manager, operation, time and version of one managedFields entry. */
const ENTRY_BYTES = 130;

function protobufBytes(value: Json | undefined): number {
  let bytes = FIELD_BYTES;
  if (typeof value === 'string') return bytes + value.length;
  if (typeof value !== 'object' || value === null) return bytes;
  for (const [key, inner] of Object.entries(value)) {
    bytes += MAPS.test(key) ? jsonBytes(inner ?? null) : protobufBytes(inner);
  }
  return bytes;
}

/** managedFields repeat each key as `"f:KEY":{},`. Lists count as one field. */
function fieldSetBytes(value: Json | undefined): number {
  if (!isMap(value)) return 0;
  return Object.entries(value).reduce(
    (sum, [key, inner]) => sum + key.length + 8 + fieldSetBytes(inner),
    0,
  );
}

/**
 * kubectl hides managedFields unless it gets --show-managed-fields. Without them, the JSON of a
 * built-in object is about as large as the stored form with them.
 */
export function storedBytes(object: JsonMap): number {
  const hasManagedFields = at(object, 'metadata', 'managedFields') !== undefined;
  if (isBuiltInGroup(groupOf(object)))
    return hasManagedFields ? protobufBytes(object) : jsonBytes(object);
  const { apiVersion: _, kind: __, metadata: ___, ...content } = object;
  return jsonBytes(object) + (hasManagedFields ? 0 : ENTRY_BYTES + fieldSetBytes(content));
}
