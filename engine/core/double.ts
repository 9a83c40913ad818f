/** Initial values for fields that will hold fractions, or integers beyond 31 bits. */

/**
 * Equals 0, but V8 stores it as a double, because it results from arithmetic on doubles. A field
 * that starts as the literal 0 is an integer field. Its first double changes the object's hidden
 * class, and V8 must then optimize every function that uses the class again.
 */
export const DOUBLE_ZERO: number = Number.EPSILON - Number.EPSILON;
