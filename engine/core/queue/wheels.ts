/** Sizes of the timing wheels. `engine/core/event-record.ts` explains why this has no imports. */

/** In place of a slot: there is none. */
export const NO_SLOT = -1;

/** Buckets of the near wheel: 0 to 1023 are those of 1 ns, 1024 to 3071 those of 1,024 ns. */
export const NEAR_BUCKETS = 3072;
/** Behind them, one bit for each that is not empty, the highest for the first of 32. */
export const WORDS = NEAR_BUCKETS;
/** Behind these, one bit for each word that is not 0, likewise. */
export const SUMMARY = WORDS + NEAR_BUCKETS / 32;
export const NEAR_LENGTH = SUMMARY + NEAR_BUCKETS / 1024;

/** Buckets of the fine wheel; a power of 2. */
export const BUCKET_COUNT = 32768;
/** Width of one, ns. */
export const BUCKET_NS = 2097152;
/** Width of a bucket of the coarse wheel: one turn of the fine one, ns. */
export const TURN_NS = BUCKET_NS * BUCKET_COUNT;

/** Integers of a chunk of a list: a link to the next chunk, an unused one, entries. */
export const CHUNK = 16;
/** Masks the place within a chunk. */
export const IN_CHUNK = 15;
